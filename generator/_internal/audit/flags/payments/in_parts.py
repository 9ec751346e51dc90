"""Finds a sum that is paid once as a whole, and once in parts; also where the whole was taken back."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import timedelta
from decimal import Decimal
from itertools import accumulate

from generator._internal.audit.flags.payments.likeness import NEIGHBOURS, marked_apart, same_payee, total_of
from generator._internal.audit.flags.payments.nearby import between
from generator._internal.checks.books.parties import parties_of
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import names_matter, subject_of

_MOST_PARTS, _PARTS_WITHIN = 3, 14
_AGAIN_WITHIN, _LEAST_UNDONE, _MOST_READ = timedelta(365), 1000, 1000


def wholes_with_parts(
    books: Books, payments: Sequence[LedgerEntry], days: int
) -> Iterator[tuple[LedgerEntry, list[LedgerEntry]]]:
    """Yield each of ``payments`` with others on its matter, within ``days``, that add up to it.

    The parts follow each other among those of one payee, or those whose subjects begin alike.
    """
    by_amount: dict[Decimal, list[LedgerEntry]] = {}
    series: dict[str, list[LedgerEntry]] = {}
    for entry in payments:
        by_amount.setdefault(entry.amount, []).append(entry)
        for key in dict.fromkeys(
            filter(None, (parties_of(books, entry).payee, subject_of(entry.summary)[:2]))
        ):
            series.setdefault(key, []).append(entry)
    taken: set[LedgerEntry] = set()
    for parts, total in (run for own in series.values() for run in _runs(own)):
        for whole in by_amount.get(total, ())[:NEIGHBOURS]:
            if (
                abs((parts[0].day - whole.day).days) <= days
                and all(_is_part(one, whole) for one in parts)
                and taken.isdisjoint((whole, *parts))
            ):
                taken.update((whole, *parts))
                yield whole, parts


def undone_with_parts(books: Books, line: Decimal) -> Iterator[tuple[LedgerEntry, list[LedgerEntry]]]:
    """Yield each payment that was taken back, with smaller later ones to its payee or on its matter.

    These add up to what was taken back, or that and they are both above ``line``.
    """
    undone = {one: one.booked - one.amount for one in books.net_entries if one.row.reversals}
    largest = sorted((one for one in undone if not one.is_income), key=lambda one: -undone[one])
    for whole in (one for one in largest[: 4 * NEIGHBOURS] if undone[one] >= _LEAST_UNDONE):
        parts = [
            one
            for one in between(books.payments, whole.day, whole.day + _AGAIN_WITHIN)[:_MOST_READ]
            if one is not whole
            and one.amount < undone[whole]
            and marked_apart(one.summary, whole.summary) <= {"part", "day"}
            and (same_payee(books, whole, one) or names_matter(one.summary, whole.summary))
        ]
        totals = list(accumulate(one.amount for one in parts))
        if undone[whole] in totals:
            yield whole, parts[: totals.index(undone[whole]) + 1]
        elif len(parts) > 1 and min(undone[whole], total_of(parts)) > line:
            yield whole, parts


def _runs(entries: list[LedgerEntry]) -> Iterator[tuple[list[LedgerEntry], Decimal]]:
    for start, first in enumerate(entries[:-1]):
        total = first.amount
        for end in range(start + 1, min(start + _MOST_PARTS, len(entries))):
            if (entries[end].day - first.day).days > _PARTS_WITHIN:
                break
            total += entries[end].amount
            yield entries[start : end + 1], total


def _is_part(part: LedgerEntry, whole: LedgerEntry) -> bool:
    return names_matter(part.summary, whole.summary) and marked_apart(part.summary, whole.summary) <= {"part"}
