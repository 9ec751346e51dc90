"""Tells where a ledger's entry names another party or place than the table's row that it is held against."""

from __future__ import annotations

from generator._internal.checks.books import stated_sums as kinds
from generator._internal.checks.books.named_party import is_another, is_firm, is_go_between, payees_named
from generator._internal.checks.books.newest_rows import NO_PARTY
from generator._internal.checks.books.phrases.party_cells import holds_more
from generator._internal.checks.books.sameness import Sameness, sameness
from generator._internal.checks.books.stated_sums import StatedSum
from generator._internal.checks.books.wording import (
    TRADE,
    is_description,
    pairs_of,
    party_of,
    plain,
)
from generator._internal.model.surnames import SURNAMES
from generator._internal.system.lazy_regex import lazy_regex

_TO_OR_FROM = lazy_regex(r"(?:^[支预拨]?付给?|^收[到取回]?|^[归偿]?还给?|^向|给)(\w+)")
_MONEY = lazy_regex("交来|[借贷欠捐]款|承包|租金|本金")
_FIRM = lazy_regex(rf"\w{{2,}}?(?:公司|合作社|(?:{TRADE}|工)队)")
_ONLY_TRADE = lazy_regex(f"(?:{TRADE}|中[标选]|公司|工)+")
# Words for a share or a time begin with surnames too: 余下的, 高标准.
_PERSON = lazy_regex(
    f"(?!余[下款额]|高标准|[陈全][欠部额]|季度)[{SURNAMES}](?:\\w(?![村组社路的年期沟湾坝])\\w|[^村组社路的年期沟湾坝])"
)
_ONLY_SURNAME = lazy_regex(f"[{SURNAMES}](?:[某*]+\\w?|大户|老板)")
_COLLECTED = lazy_regex(r"([^\W由托]+)代为?[领收]")


def begins_otherwise(name: str, text: str) -> bool:
    """Return whether ``text`` has other words in place of the start of ``name``: 王家湾 for 李家湾."""
    starts = (text.find(name[at : at + 2]) for at in range(1, len(name) - 1))
    return name[:2] not in text and next((at for at in starts if at >= 0), 0) > 0


def has_party(stated: StatedSum) -> bool:
    """Return whether the row names its party, and does not only describe it."""
    return not NO_PARTY.fullmatch(party_of(stated.party)) and not is_description(stated.party)


def party_in(summary: str, *matters: str) -> str:
    """Return the firm or person that a summary on ``matters`` says was paid, or paid; "" if it names none."""
    for words in _TO_OR_FROM.findall(plain(summary).replace("给", ",给")):
        starts = [at for name in matters if (at := words.find(plain(name)[:3])) >= 0]
        starts += [money.start()] if (money := _MONEY.search(words)) else []
        before: str = words[: min(starts, default=len(words))]
        if firm := _FIRM.match(before):
            before = firm[0]
        is_person = _PERSON.fullmatch(before) and pairs_of(before).isdisjoint(pairs_of("".join(matters)))
        if (firm or (starts and (is_firm(before) or is_person))) and not _ONLY_TRADE.fullmatch(before):
            return before
    return ""


def collector_in(text: str) -> str:
    """Return the person or firm that ``text`` says collected the money for another; "" if it names none."""
    names: list[str] = _COLLECTED.findall(plain(text))
    return next((name for name in names if _PERSON.fullmatch(name) or _FIRM.fullmatch(name)), "")


def other_party(stated: StatedSum, summary: str, payee: str) -> str:
    """Return the entry's party if nothing shows it to be the row's, and else "". No message may print it."""
    masked = _ONLY_SURNAME.fullmatch(plain(stated.party))
    if not (masked or has_party(stated)):
        return ""
    own, named = party_of(stated.party), payee or party_in(summary, stated.name)
    names = payees_named(named)
    if masked:
        return named if names and all(one[0] != own[0] and not is_firm(one) for one in names) else ""
    if stated.kind is not kinds.GRANT and holds_more(payee, stated.party):
        return payee
    if not names or own in plain(named if payee else summary):
        return ""
    # Whichever office grants the money, a treasury or a government hands it on.
    if stated.kind is kinds.GRANT and (not payee or is_go_between(named) or "政府" in named):
        return ""
    is_own = any(sameness(one, stated.party) >= Sameness.LIKELY or party_of(one) in own for one in names)
    return "" if is_own else named


def is_plainly_other(stated: StatedSum, named: str) -> bool:
    """Return whether ``named`` is no other spelling of the row's party, and is not in the row's remark."""
    return (
        sameness(named, stated.party) is Sameness.OTHER
        and is_another(stated.party, named)
        and party_of(named) not in plain(kinds.note_of(stated.row))
    )
