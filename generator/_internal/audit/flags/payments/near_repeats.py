"""Finds the payments that repeat another but for a few yuan, or in nothing but their odd amount."""

from __future__ import annotations

from collections.abc import Container, Iterator, Sequence
from itertools import pairwise

from generator._internal.audit.flags.income.linked import linked_entries
from generator._internal.audit.flags.payments.likeness import is_routine, marked_apart, payee_groups
from generator._internal.audit.flags.payments.nearby import in_order
from generator._internal.audit.flags.red_flag import RedFlag
from generator._internal.checks.books.parties import parties_of
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import are_alike, are_apart
from generator._internal.checks.figures import money
from generator._internal.messages import _
from generator._internal.model.flag import Flag, NotCompared

_LEAST, _WEEK, _MOST_DAYS = 1000, 7, 60


def near_repeats(
    red_flag: RedFlag, books: Books, equals: Sequence[Sequence[LedgerEntry]], told: Container[Row]
) -> Iterator[Flag | NotCompared]:
    """Yield flags and notes on rows not ``told`` of; ``equals`` are the sets of payments of one amount."""
    unlike = []
    for earlier, later in (pair for pair in _nearly_equal(books) if pair[1].row not in told):
        if (later.day - earlier.day).days > _WEEK and not are_alike(earlier.summary, later.summary):
            unlike.append((later.row, later.amount))
            continue
        message = _(
            "{day} 付了 {amount} 元，{earlier} 已经付过 {before} 元。金额相近，可能是同一件事，不能肯定。"
        ).format(day=later.day, amount=money(later.amount), earlier=earlier.day, before=money(earlier.amount))
        yield red_flag.flag([later.row, earlier.row], later.amount, message, is_likely=True)
    yield from red_flag.unproved(
        books, _("有的支出和前一笔收款方相同、金额相近，摘要不一样，无法核对。"), unlike
    )
    reason = _("有的支出和一周内的另一笔金额相同、又不是整百的数，摘要却不一样，无法核对。")
    yield from red_flag.unproved(
        books, reason, [(e.row, e.amount) for e in _twins(equals) if e.row not in told]
    )


def _nearly_equal(books: Books) -> Iterator[tuple[LedgerEntry, LedgerEntry]]:
    """Yield each two payments to one payee that differ by over a yuan, and by less than a hundredth."""
    by_payee: dict[str, list[LedgerEntry]] = {}
    for entry in books.payments if books.package.parties else ():
        payee = parties_of(books, entry).payee if entry.amount >= _LEAST else ""
        if payee and not is_routine(entry) and entry not in books.once(linked_entries):
            by_payee.setdefault(books.once(payee_groups).get(payee, payee), []).append(entry)
    for own in by_payee.values():
        for less, more in pairwise(sorted(own, key=lambda entry: entry.amount)):
            if (
                1 < more.amount - less.amount < less.amount / 100
                and abs((more.day - less.day).days) <= _MOST_DAYS
                and not (marked_apart(less.summary, more.summary) or are_apart(less.summary, more.summary))
            ):
                yield min(less, more, key=in_order), max(less, more, key=in_order)


def _twins(equals: Sequence[Sequence[LedgerEntry]]) -> Iterator[LedgerEntry]:
    """Yield the second of the only two payments of an odd sum, if within a week and in unlike words."""
    for earlier, later in (equal for equal in equals if len(equal) == 2):
        is_odd = earlier.amount == later.amount >= _LEAST and later.amount % 100
        if (
            is_odd
            and (later.day - earlier.day).days <= _WEEK
            and not are_alike(earlier.summary, later.summary)
        ):
            yield later
