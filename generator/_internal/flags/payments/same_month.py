"""Finds running costs that are paid for a month which an earlier payment names too."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from datetime import date
from decimal import Decimal
from statistics import median_high
from typing import NamedTuple

from generator._internal.checks.books.phrases.named_months import months_named
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import are_apart
from generator._internal.flags.payments.likeness import (
    NEIGHBOURS,
    PAY,
    is_running_cost,
    marks_of,
    overlap,
)
from generator._internal.system.lazy_regex import lazy_regex

_LATE = lazy_regex("补[发付交缴]")


class Repeat(NamedTuple):
    """``later`` pays ``amount`` 元 for months that ``earlier`` paid.

    It ``is_surplus`` if both pay as much a month, and the other months have fewer such payments.
    """

    later: LedgerEntry
    earlier: LedgerEntry
    amount: Decimal
    is_surplus: bool


def repeats_of(books: Books, may_be_one: Callable[[LedgerEntry, LedgerEntry], bool]) -> Iterator[Repeat]:
    """Yield each payment for a month that was paid in an earlier one, however long ago."""
    named = {
        entry: months
        for entry in books.payments
        if ("月" in entry.summary or "季" in entry.summary)
        and (entry.category in PAY or is_running_cost(entry))
        and "day" not in marks_of(entry.summary)
        and (months := months_named(entry.summary, entry.day))
    }
    by_month: dict[date, list[LedgerEntry]] = {}
    for entry, months in named.items():
        for month in months:
            by_month.setdefault(month, []).append(entry)

    def is_as_much(first: LedgerEntry, second: LedgerEntry) -> bool:
        return abs(first.amount / len(named[first]) - second.amount / len(named[second])) <= 1

    def like(entry: LedgerEntry, others: Sequence[LedgerEntry]) -> list[LedgerEntry]:
        return [
            one for one in others[: 4 * NEIGHBOURS] if _is_same_cost(one, entry) and may_be_one(one, entry)
        ]

    for later, months in named.items():
        start = later.day.replace(day=1)
        before = (one for month in months for one in by_month[month][: 4 * NEIGHBOURS] if one.day < start)
        if not (paid := like(later, list(before))):
            continue
        same = [one for one in paid if is_as_much(one, later)]
        twice = {month for one in same or paid for month in named[one]} & set(months)
        counts = {
            month: sum(is_as_much(one, later) for one in like(later, own)) for month, own in by_month.items()
        }
        usual = median_high([count for month, count in counts.items() if count and month not in twice] or [1])
        amount = (later.amount * len(twice) / len(months)).quantize(Decimal("0.01"))
        yield Repeat(
            later, (same or paid)[-1], amount, bool(same) and any(counts[one] > usual for one in twice)
        )


def _is_same_cost(first: LedgerEntry, second: LedgerEntry) -> bool:
    ours, theirs = (_LATE.sub("", one.summary) for one in (first, second))
    return overlap(ours, theirs) == 1 and not are_apart(ours, theirs)
