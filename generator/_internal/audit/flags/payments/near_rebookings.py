"""Finds the payments that may book again, in other words and for a little more or less, a reversed one."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import timedelta
from decimal import Decimal

from generator._internal.audit.flags.payments.nearby import between
from generator._internal.checks.books.parties import parties_of
from generator._internal.checks.books.rows import LedgerEntry, Reversal, Row
from generator._internal.checks.books.sameness import same_party
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import subject_of

_WITHIN, _NEARLY, _MOST_READ = timedelta(7), Decimal("0.05"), 1000


def near_rebookings(books: Books) -> Iterator[tuple[Row, Decimal | None]]:
    """Yield each reversed payment's row, and with their money those that may stand for it."""
    seen: set[LedgerEntry] = set()
    for first in (one for one in books.net_entries if one.row.reversals and not one.is_income):
        for reversal in (one for one in first.row.reversals if one.amount and not one.is_refund):
            near = between(books.payments, max(first.day, reversal.day - _WITHIN), reversal.day + _WITHIN)
            if again := [e for e in near[:_MOST_READ] if e not in seen and _fits(books, first, reversal, e)]:
                seen.update(again)
                yield first.row, None
                yield from ((one.row, one.amount) for one in again)


def _fits(books: Books, first: LedgerEntry, reversal: Reversal, entry: LedgerEntry) -> bool:
    """Return whether sum, words and payee fit; where a payee is unknown, only the reversal's day does."""
    if not 0 < abs(entry.amount - reversal.amount) <= _NEARLY * reversal.amount:
        return False
    ours, theirs = (parties_of(books, one).payee for one in (first, entry))
    is_same = same_party(ours, theirs) if ours and theirs else entry.day == reversal.day
    return is_same and subject_of(entry.summary) != subject_of(first.summary)
