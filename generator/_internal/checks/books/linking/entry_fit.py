"""Tells how well the words and the category of one entry fit a stated sum."""

from __future__ import annotations

import re
from functools import lru_cache

from generator._internal.checks.books import stated_sums as kinds
from generator._internal.checks.books.other_money import FEES, is_other_nature
from generator._internal.checks.books.phrases.entry_parts import AMONG, adds_interest
from generator._internal.checks.books.phrases.other_names import (
    begins_otherwise,
)
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.stated_sums import StatedSum
from generator._internal.checks.books.wording import (
    pairs_of,
    places_of,
    plain,
    share_named,
    subject_of,
)
from generator._internal.system.lazy_regex import lazy_regex

# Words that say what kind of money it is, and not for what.
_MONEY_WORDS = lazy_regex(
    r"承包金?|发包|租[金赁]?|流转|补[助贴偿]|奖补|转移支付|财政[所局]?|政府|上级|下?拨[付入来]?|[县镇乡]里?|捐[赠助]?|收[入回]"
    r"|(?:[交缴]|(?<!运)转)[来纳入]?|各[户组]|农户|部分|剩余|结算|[归偿]?还|[借贷]入?|本金|征地|土地|留用|工作|一次性|预收|处置"
)
# Words that the names of unrelated matters share.
_GENERIC = lazy_regex(
    "村?干部|产业|发展|高速|公路|[征占]地|农[村业]|乡村|振兴|经济|基本|人员|服务|运转|组织|保障"
)
_SIDE_COSTS = lazy_regex(f"{FEES}|误工|误餐|会议|验收费|维修|养护|清淤|电费")
_PRICE_AND_FEE = lazy_regex(rf"款.*(?:[及和与、+]|元,|{AMONG})(?:{FEES})")


@lru_cache(maxsize=8_192)
def core_of(text: str) -> str:
    """Return the subject of ``text`` without the words for kinds of money; "" if it has no other."""
    return _MONEY_WORDS.sub("", subject_of(text))


@lru_cache(maxsize=8_192)
def distinct_core(text: str) -> str:
    """Return the core of ``text`` without generic words: 培训 of 村干部培训经费."""
    return _GENERIC.sub("", core_of(text))


def share_a_word(first: str, second: str) -> bool:
    """Return whether two texts share more than generic words, or have the same core."""
    is_same = core_of(first) == core_of(second) != ""
    return is_same or not pairs_of(distinct_core(first)).isdisjoint(pairs_of(distinct_core(second)))


def is_of_kind(kind: kinds.Kind, entry: LedgerEntry) -> bool:
    """Return whether an entry has a category or a word of ``kind``."""
    return entry.category in kind.categories or kind.words.search(entry.summary) is not None


def is_filed_as(kind: kinds.Kind, entry: LedgerEntry) -> bool:
    """Return whether an entry has a category of ``kind``, or its words and no category of another."""
    is_taken = kind.categories or entry.category in (*kinds.RENT.categories, *kinds.GIFT.categories)
    is_free = entry.category.startswith("其他") or not entry.category or not is_taken
    return entry.category in kind.categories or (is_free and kind.words.search(entry.summary) is not None)


def has_name(stated: StatedSum, entry: LedgerEntry) -> bool:
    """Return whether an entry repeats what tells the row's matter from others. A dividend has no name."""
    said = distinct_core(entry.summary)
    names = map(distinct_core, (stated.name, stated.row.text("指定用途")))
    share = max((share_named(name, said) for name in names if not begins_otherwise(name, said)), default=0)
    return stated.kind is kinds.DIVIDEND or share > 0.7 or name_share(stated, entry) == 1


def may_be(stated: StatedSum, entry: LedgerEntry) -> bool:
    """Return False for an income of another kind that says so: 茶园保险赔款 is no rent for 茶园."""
    core = core_of(entry.summary)
    known = f"{stated.name}，{stated.party}，{stated.row.text('指定用途')}"
    return not stated.is_income or is_of_kind(stated.kind, entry) or len(set(core) - set(known)) < 2


def is_side_cost(stated: StatedSum, entry: LedgerEntry) -> bool:
    """Return whether an entry is only a loan's interest, or a cost beside a project's price."""
    if stated.kind is kinds.LOAN:
        return (entry.category == "利息" or "利息" in entry.summary) and not adds_interest(entry)
    if stated.kind is not kinds.WORKS:
        return False
    costs = [word for word in _SIDE_COSTS.findall(entry.summary) if word not in stated.name]
    if costs and _PRICE_AND_FEE.search(plain(entry.summary)) and not is_other_nature(stated.kind, entry):
        return not all(re.fullmatch(FEES, word) for word in costs)
    return bool(costs)


def is_entity(stated: StatedSum, entry: LedgerEntry) -> bool:
    """Return whether an entry is of the row's entity, or either names none."""
    return stated.row.role("entity") in ("", entry.entity) or not entry.entity


def name_share(stated: StatedSum, entry: LedgerEntry) -> float:
    """Return how much of the row's name the entry repeats; less than all if it leaves out the row's place."""
    share = share_named(core_of(stated.name), core_of(entry.summary))
    return share if places_of(stated.name) <= places_of(entry.summary) else share * 0.9


def has_own_name(stated: StatedSum, entry: LedgerEntry) -> bool:
    """Return whether an entry has a row's name: not just its purpose, and of a let thing also its end."""
    said = plain(entry.summary + entry.remark)
    if stated.kind is kinds.RENT and subject_of(stated.name)[-1:] not in said:
        return False
    if stated.kind is kinds.GRANT and name_share(stated, entry) < 1:
        return has_name(stated, entry) and share_named(distinct_core(stated.name), distinct_core(said)) > 0.7
    return has_name(stated, entry)
