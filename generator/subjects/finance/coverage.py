"""Records which days a village's books cover, whether their files are monthly, quarterly or yearly.

Every file covers whole months, which are numbered from 1 within a year. A month is published, empty, held
back or missing. In an *empty* month no money moved, so its sums are zero and its balances are unchanged.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Container, Iterable, Sequence
from datetime import date, timedelta

from generator.core.values.period import Period
from generator.core.values.resource import Resource
from generator.subjects.finance.ledger_file import LedgerFile, ledger_file
from generator.subjects.finance.rows import LedgerEntry

_DAY = timedelta(days=1)


class Coverage:
    """The ``published`` files of one set of books, those ``held`` back, and its ``empty`` periods.

    All three are oldest first. ``declared`` has the period and slug of each declaration that there was
    nothing to report. A declaration with a slug concerns only the book in the files of that slug.
    """

    def __init__(
        self,
        published: Sequence[Resource],
        held: Sequence[Resource] = (),
        declared: Collection[tuple[Period, str]] = (),
    ) -> None:
        self.published = published
        self.held = held
        self._files: dict[int, dict[int, list[Resource]]] = {}
        for file in published:
            by_month = self._files.setdefault(file.period.end.year, {})
            for month in file.period.months:
                by_month.setdefault(month, []).append(file)
        self.empty = self._empty_periods(declared)

    def files(self, year: int, months: Iterable[int] = range(1, 13)) -> list[Resource]:
        """Return the published files that cover any of these months, oldest first."""
        by_month = self._files.get(year, {})
        files = {file.path: file for month in sorted(months) for file in by_month.get(month, ())}
        return list(files.values())

    def held_in(self, year: int) -> list[Resource]:
        """Return the files of a year that are held back."""
        return [file for file in self.held if file.period.end.year == year]

    def empty_in(self, year: int) -> list[Period]:
        """Return the empty periods of a year."""
        return [period for period in self.empty if period.end.year == year]

    @property
    def years(self) -> list[int]:
        """Return the years that have a file or an empty period, oldest first."""
        periods = (*self.empty, *(file.period for file in self.held))
        return sorted({*self._files, *(period.end.year for period in periods)})

    def empty_months(self, year: int) -> set[int]:
        """Return the months of a year in which no money moved, and which have no file."""
        return {month for period in self.empty_in(year) for month in period.months}

    def months(self, year: int) -> set[int]:
        """Return the months that a year's sums cover: those with a published file, and the empty ones."""
        return self.empty_months(year).union(self._files.get(year, ()))

    def complete_months(self, year: int) -> set[int]:
        """Return those of ``months`` of which no file is held back."""
        return self.months(year).difference(*(file.period.months for file in self.held_in(year)))

    def quiet_until(self, day: date) -> date:
        """Return the end of the empty periods that directly follow ``day``, or else ``day``."""
        for period in self.empty:
            if period.start - _DAY == day:
                day = period.end
        return day

    def quiet_since(self, day: date) -> date:
        """Return the start of the empty periods that directly precede ``day``, or else ``day``."""
        for period in reversed(self.empty):
            if period.end + _DAY == day:
                day = period.start
        return day

    def joins(self, earlier: Period, later: Period) -> bool:
        """Return whether nothing but empty periods lies between two periods."""
        return self.quiet_until(earlier.end) + _DAY == later.start

    def listing_files(self, year: int, month: int) -> list[Resource]:
        """Return the files that show which books the village kept in a month.

        A month without rows has the books of the last month with rows, or else those of the first.
        """
        month_files = self.files(year, [month])
        if any(file.table.lines for file in month_files):
            return month_files
        starts = [file.period.start for file in self.published if file.table.lines]
        if not starts:
            return month_files
        nearest = max((start for start in starts if start < date(year, month, 1)), default=starts[0])
        return self.files(nearest.year, [nearest.month])

    def summable_months(self, months: Iterable[int], years: Collection[int]) -> set[int]:
        """Return the largest part of ``months`` whose money can be added up in each of ``years``.

        A statement, or a ledger with an undated row, counts with all of its months or not at all.
        """
        kept = set(months)
        while cut := [
            file.period.months
            for year in years
            for file in self.files(year, kept)
            if not file.period.months <= kept and not is_dated(file)
        ]:
            kept.difference_update(*cut)
        return kept

    def _empty_periods(self, declared: Collection[tuple[Period, str]]) -> list[Period]:
        """Return the periods in which every book had nothing to report. No two of them overlap."""
        if not declared:
            return []
        # The periods that have a file or are empty, by year. No period crosses the end of a year.
        covered: defaultdict[int, set[Period]] = defaultdict(set)
        for file in (*self.published, *self.held):
            covered[file.period.end.year].add(file.period)
        empty: list[Period] = []
        declared_periods = {period for period, _slug in declared}
        # Longest first, so that an empty quarter includes its empty months.
        for period in sorted(declared_periods, key=lambda period: period.start - period.end):
            same_year = covered[period.end.year]
            if not any(map(period.overlaps, same_year)) and self._is_declared_for_all(period, declared):
                same_year.add(period)
                empty.append(period)
        return sorted(empty)

    def _is_declared_for_all(self, period: Period, declared: Collection[tuple[Period, str]]) -> bool:
        """Return whether every book of a period is declared to have nothing to report."""
        if (period, "") in declared:
            return True
        books = self.listing_files(period.start.year, period.start.month)
        return all((period, file.slug) in declared for file in books)


def month_of(entry: LedgerEntry) -> int:
    """Return the month in which an entry counts. A late voucher stays in the period that booked it."""
    period = entry.row.resource.period
    return min(max(entry.day, period.start), period.end).month


def entries_outside(file: LedgerFile, months: Container[int], *, with_passing: bool) -> list[LedgerEntry]:
    """Return the entries that the sums of a file include, but those of ``months`` do not."""
    if all(month in months for month in file.resource.period.months):
        return []
    return [entry for entry in file.counted(with_passing=with_passing) if month_of(entry) not in months]


def is_dated(resource: Resource) -> bool:
    """Return whether a table is a ledger with a date in every row, so that it can be divided into months."""
    return resource.item.is_ledger and all(ledger_file(resource).days)
