"""Finds costs that are paid for a month which an earlier payment names too."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from datetime import date
from decimal import Decimal
from statistics import median_high
from typing import NamedTuple

from generator._internal.audit.flags.payments.likeness import (
    NEIGHBOURS,
    REGULAR_MONTHS,
    is_routine,
    marked_apart,
    marks_of,
    overlap,
    same_payee,
)
from generator._internal.audit.flags.payments.nearby import in_order
from generator._internal.checks.books.phrases.named_months import (
    months_named,
    months_paid_for,
    without_meetings,
)
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import are_alike, are_apart, names_matter
from generator._internal.system.lazy_regex import lazy_regex

_LATE = lazy_regex("补[发付交缴]")
_PERIOD = lazy_regex("[月季年]")
_WHOLE = lazy_regex(r"[全整]年|(?<![一二三四五六七八九十第])一年|[\d二]月")
_SHARE = lazy_regex("半|分.?[期次批]|部分|[%％]")
_YEAR = 12
_Test = Callable[[LedgerEntry, LedgerEntry], bool]


class Repeat(NamedTuple):
    """``later`` pays ``amount`` 元 for months that the ``earlier`` ones paid.

    It ``is_surplus`` if all pay as much a month for one cost, and the other months have fewer such payments.
    Of payments that each name a year, there must be just two, and their words must rule out halves.
    """

    later: LedgerEntry
    earlier: Sequence[LedgerEntry]
    amount: Decimal
    is_surplus: bool


def repeats_of(books: Books, may_be_one: _Test) -> Iterator[Repeat]:
    """Yield each payment for a month that was paid before, however long ago."""
    named = {
        entry: months
        for entry in books.payments
        if _PERIOD.search(entry.summary)
        and "day" not in marks_of(entry.summary)
        and (months := _months_of(entry))
    }
    by_month: dict[date, list[LedgerEntry]] = {}
    for entry, months in named.items():
        for month in months:
            if len(own := by_month.setdefault(month, [])) < 4 * NEIGHBOURS:
                own.append(entry)
    rates = {entry: entry.amount / len(months) for entry, months in named.items()}

    def are_yearly(*entries: LedgerEntry) -> bool:
        return all(len(named[one]) >= _YEAR for one in entries)

    def is_as_much(first: LedgerEntry, second: LedgerEntry) -> bool:
        # A year may only say in which year a payment falls, so it takes more to make two such payments one.
        return abs(rates[first] - rates[second]) <= 1 and (
            not are_yearly(first, second)
            or (marked_apart(first.summary, second.summary) <= {"part"} and may_be_one(first, second))
        )

    def is_same(first: LedgerEntry, second: LedgerEntry) -> bool:
        return (
            is_as_much(first, second)
            and (
                _is_same_cost(first, second)
                or (are_alike(first.summary, second.summary) and bool(same_payee(books, first, second)))
            )
            and may_be_one(first, second)
        )

    def is_near(first: LedgerEntry, second: LedgerEntry) -> bool:
        return (
            is_as_much(first, second)
            and not are_apart(first.summary, second.summary)
            and (names_matter(first.summary, second.summary) or bool(same_payee(books, first, second)))
        )

    def is_other_sum(first: LedgerEntry, second: LedgerEntry) -> bool:
        return (
            max(len(named[first]), len(named[second])) < _YEAR
            and _is_same_cost(first, second)
            and all(is_routine(one) for one in (first, second))
            and may_be_one(first, second)
        )

    def repeat(later: LedgerEntry, before: Sequence[LedgerEntry], test: _Test) -> Repeat | None:
        paid = {
            month: one for one in before if test(one, later) for month in named[one] if month in named[later]
        }
        if not paid:
            return None
        counts = {month: sum(test(one, later) for one in own) for month, own in by_month.items()}
        usual = median_high([count for month, count in counts.items() if count and month not in paid] or [1])
        amount = (rates[later] * len(paid)).quantize(Decimal("0.01"))
        earlier = sorted(set(paid.values()), key=in_order)
        most = max(counts[month] for month in paid)
        if not are_yearly(later, *earlier):
            return Repeat(later, earlier, amount, most > usual)
        if max(most, usual) >= REGULAR_MONTHS:
            return None
        is_doubted = test is is_same and not (most == 2 and _are_whole(earlier[-1], later))
        return Repeat(later, earlier, amount, most > usual and not is_doubted)

    for later, months in named.items():
        start = later.day.replace(day=1)
        before = [
            one
            for month in months
            for one in by_month[month]
            if one.day < start or (named[one] != months and in_order(one) < in_order(later))
        ]
        if not before:
            continue
        if found := repeat(later, before, is_same):
            yield found
        elif (found := repeat(later, before, is_other_sum)) or (
            (found := repeat(later, before, is_near)) and found.is_surplus
        ):
            yield found._replace(is_surplus=False)


def repeats_for_a_year(books: Books, equal: Sequence[LedgerEntry]) -> Iterator[LedgerEntry]:
    """Yield those of ``equal`` payments that give a payee the sum again for one year, in any words."""
    for at, later in enumerate(equal):
        near = equal[max(at - NEIGHBOURS, 0) : at + NEIGHBOURS]
        own = [one for one in near if one is later or same_payee(books, one, later)]
        if len(own) < REGULAR_MONTHS and any(_are_of_one_year(one, later) for one in own[: own.index(later)]):
            yield later


def _are_of_one_year(first: LedgerEntry, second: LedgerEntry) -> bool:
    """Return whether one names a whole year, and the other the same or, being paid in it, no time."""
    ours, theirs = (_months_of(one) or months_paid_for(one) for one in (first, second))
    year = ours or theirs
    if len(year) < _YEAR or are_apart(first.summary, second.summary):
        return False
    if marked_apart(first.summary, second.summary) - {"part"}:
        return False
    return ours == theirs if ours and theirs else (second if ours else first).day.replace(day=1) in year


def _months_of(entry: LedgerEntry) -> tuple[date, ...]:
    """Return the months that the summary names; 全年 is the year of the payment unless it names another."""
    text = entry.summary
    return months_named(text, entry.day) or months_named(text.replace("全年", "本年"), entry.day)


def _are_whole(*entries: LedgerEntry) -> bool:
    """Return whether one of the payments says that it is for the whole year, and none for less or another."""
    return any(_WHOLE.search(one.summary) for one in entries) and not any(
        "part" in marks_of(one.summary + one.remark)
        or _SHARE.search(one.summary + one.remark)
        or months_named(without_meetings(one.remark), one.day) not in ((), _months_of(one))
        for one in entries
    )


def _is_same_cost(first: LedgerEntry, second: LedgerEntry) -> bool:
    ours, theirs = (_LATE.sub("", one.summary) for one in (first, second))
    return overlap(ours, theirs) == 1 and not are_apart(ours, theirs)
