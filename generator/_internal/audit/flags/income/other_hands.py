"""Tells where an entry's own words say that somebody else collected or keeps the money."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from generator._internal.audit.flags.red_flag import RedFlag
from generator._internal.checks.books import stated_sums as kinds
from generator._internal.checks.books.linking.links import Link
from generator._internal.checks.books.other_money import is_remarked_as_other
from generator._internal.checks.books.parties import parties_of
from generator._internal.checks.books.phrases.other_names import collector_in, has_party, other_party
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.sameness import same_party
from generator._internal.checks.books.village_books import Books
from generator._internal.messages import _
from generator._internal.model.flag import NotCompared
from generator._internal.system.lazy_regex import lazy_regex

_OTHER_HANDS = lazy_regex(
    "暂存|寄存|代为?(?:[管领收存]|保管)|[个私]人(?:银行)?(?:账[户号]|卡|存折|微信|支付宝)"
    "|[未没]有?(?:到(?!期)|收到|入[账帐])|挂[账帐]|[欠白]条"
)


def receiver_of(books: Books, entry: LedgerEntry, sums: Sequence[kinds.StatedSum]) -> str:
    """Return the recorded payee if that is not the rows' party, else whom the words name as collector."""
    payee = parties_of(books, entry).payee
    if payee and not any(same_party(payee, one.party) for one in sums):
        return payee
    return collector_in(f"{entry.summary}，{entry.remark}") or payee


def is_recorded(books: Books, entry: LedgerEntry, sums: Sequence[kinds.StatedSum]) -> bool:
    """Return whether the receiver is the recorded payee, and not read from the entry's words."""
    return receiver_of(books, entry, sums) == parties_of(books, entry).payee != ""


def names_other_hands(entry: LedgerEntry) -> bool:
    """Return whether an entry's words say that another has the money."""
    return _OTHER_HANDS.search(f"{entry.summary}，{entry.remark}") is not None


def in_other_hands(red_flag: RedFlag, books: Books, entries: Iterable[LedgerEntry]) -> Iterator[NotCompared]:
    """Yield a note on those of the counted ``entries`` whose words say that another has the money."""
    rows = [(one.row, one.amount) for one in entries if names_other_hands(one)]
    reason = _(
        "有的钱算作了表里的，账上却写着暂存、代管、代领、未到账或个人账户这类字，不知道到了该得的一方没有。"
    )
    yield from red_flag.unproved(books, reason, rows)


def linked_to_others(red_flag: RedFlag, books: Books, links: Iterable[Link]) -> Iterator[NotCompared]:
    """Yield notes on the entries of ``links`` whose words name other hands, or another than their payee."""
    counted: dict[LedgerEntry, None] = {}
    unlike: dict[LedgerEntry, None] = {}
    remarked: dict[LedgerEntry, None] = {}
    for link in links:
        for entry in link.all_entries:
            payee = parties_of(books, entry).payee
            # A collector's name is held against the party of a debt or a project, as a payee's is.
            is_compared = not entry.is_income and all(map(has_party, link.sums))
            if not is_compared or receiver_of(books, entry, link.sums) == payee:
                counted[entry] = None
            is_party = payee and any(same_party(payee, one.party) for one in link.sums)
            if is_party and all(other_party(one, entry.summary, "") for one in link.sums):
                unlike[entry] = None
            if entry.remark and is_remarked_as_other(link.stated.kind, entry, link.stated.name):
                remarked[entry] = None
    reason = _("有的钱按摘要算作了表里的，备注里却写着押金、借款这类别的钱。")
    yield from red_flag.unproved(books, reason, [(one.row, one.amount) for one in remarked])
    yield from in_other_hands(red_flag, books, counted)
    reason = _("有的钱记下的对方和表里的一样，摘要里写的却像是别人。")
    yield from red_flag.unproved(books, reason, [(one.row, one.amount) for one in unlike])
