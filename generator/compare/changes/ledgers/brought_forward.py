"""Finds the balance that a book's earlier rows give it, whichever files have those rows.

For example, if Group 3's cash closed February at 500 yuan, then 500 is brought forward into March. See
``book_rows`` for "book". A book is "idle" in a period whose files leave it out.
"""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from decimal import Decimal
from functools import cached_property

from generator.compare.changes.ledgers.book_rows import (
    BookName,
    BookRow,
    FiledBook,
    is_other_owner,
    read_books,
)
from generator.compare.changes.village_state import RecordVersion, VillageState
from generator.core.values.period import Period
from generator.core.values.resource import Resource
from generator.core.values.table import ZERO
from generator.read.books.unnamed_books import with_books
from generator.subjects.finance.coverage import Coverage
from generator.subjects.finance.ledger import Ledger
from generator.subjects.finance.ledger_file import ledger_file

_Books = Mapping[BookName, FiledBook]


class BroughtForward:
    """The ledgers of one ``item`` in one state. A period is read only when a balance depends on it."""

    def __init__(self, state: VillageState, item: str) -> None:
        self._state = state
        self._item = item
        self._files: dict[Period, dict[str, Resource] | None] = {}
        self._books: dict[Period, _Books] = {}

    @cached_property
    def _versions(self) -> dict[Period, list[RecordVersion]]:
        versions: dict[Period, list[RecordVersion]] = {}
        for version in self._state.of_item(self._item):
            versions.setdefault(version.period, []).append(version)
        return versions

    def periods_before(self, period: Period) -> list[Period]:
        """Return the earlier periods that have a file, newest first."""
        return sorted((other for other in self._versions if other.end < period.start), reverse=True)

    def books_in(self, version: RecordVersion) -> _Books:
        """Return the books as one file has them; none if a file of its period cannot be read."""
        files = self._files_of(version.period)
        return read_books({version.path: files[version.path]}) if files else {}

    def book_at(self, version: RecordVersion, line: int) -> FiledBook | None:
        """Return the book of the row at ``line``, as its file has it."""
        for book in self.books_in(version).values():
            rows: list[BookRow | None] = [book.opening_row, *book.entries]
            if any(row is not None and row.line == line for row in rows):
                return book
        return None

    def continues(self, period: Period, name: BookName) -> bool:
        """Return whether the period just before ``period`` has a book."""
        previous = (other for other in self._versions if other.leads_to(period))
        return any(name.identity in self._books_of(other) for other in previous)

    def only_repeats(self, version: RecordVersion, book: FiledBook, other: BroughtForward) -> bool:
        """Return whether a book's opening balance in ``version`` only repeats money that ``other`` knows."""
        period = version.period
        brought = self.into_file(version, book.name)
        if book.opening not in (None, brought):
            return False
        if book.name.identity in other._books_of(period):
            return True
        if other.into_period(period, book.name) is not None:
            return other._is_idle_in(period, book.name)
        # The book got its name in an earlier period, and that change has the amount.
        return brought is not None and self.periods_before(period) == other.periods_before(period)

    def into_file(self, version: RecordVersion, name: BookName) -> Decimal | None:
        """Return a book's balance before its rows in one file; None if no earlier row states a balance."""
        book = self._books_of(version.period).get(name.identity)
        if book is None or version.path not in book.files:
            return None
        earlier_parts = book.files[: book.files.index(version.path)]
        opening = book.opening if earlier_parts else None
        if opening is None:
            opening = self.into_period(version.period, name)
        if opening is None:
            return None
        return sum((row.net for row in book.entries if row.file in earlier_parts), opening)

    def into_period(self, period: Period, name: BookName) -> Decimal | None:
        """Return the balance that the earlier periods left a book; None if none of them states one."""
        moved = ZERO
        for earlier in self.periods_before(period):
            if self._files_of(earlier) is None:
                return None
            book = _same_book(self._books_of(earlier), name)
            if book is None:
                continue
            if book.closing is not None:
                return book.closing + moved
            moved += sum((row.net for row in book.entries), ZERO)
        return None

    def _is_idle_in(self, period: Period, name: BookName) -> bool:
        """Return whether the village's balance includes a book that the files of a period leave out."""
        balance = self.into_period(period, name)
        if not balance:
            return balance is not None
        # The checks are slow to import, and most comparisons meet no idle book.
        from generator.check.derived_cells import complete_as_shown

        periods = [*reversed(self.periods_before(period)), period]
        resources = [file for idle_period in periods for file in (self._files_of(idle_period) or {}).values()]
        resources.sort(key=lambda resource: (resource.period, resource.slug))
        # A state lacks publications.csv, which declares the empty months. So a month without a file counts as
        # one without entries.
        months = (Period.holding(day, "month") for day in _month_starts(periods[0], period))
        empty = {(month, "") for month in months if not any(map(month.overlaps, periods))}
        completed = [file for file, _amounts in complete_as_shown(with_books(resources), lambda _item: empty)]
        balances = Ledger(map(ledger_file, completed)).balances(Coverage(completed, declared=empty))
        return period in balances and any(account.closing == balance for account in balances[period].carried)

    def _files_of(self, period: Period) -> dict[str, Resource] | None:
        if period not in self._files:
            read = {version.path: self._state.resource(version) for version in self._versions.get(period, ())}
            files = {path: resource for path, resource in read.items() if resource is not None}
            self._files[period] = files if len(files) == len(read) else None
        return self._files[period]

    def _books_of(self, period: Period) -> _Books:
        if period not in self._books:
            self._books[period] = read_books(self._files_of(period) or {})
        return self._books[period]


def _month_starts(first: Period, last: Period) -> list[date]:
    years = range(first.start.year, last.start.year + 1)
    starts = (date(year, month, 1) for year in years for month in range(1, 13))
    return [start for start in starts if first.start <= start < last.start]


def _same_book(books: _Books, name: BookName) -> FiledBook | None:
    """Return the book with this name, or else the only one that differs just in what a file leaves out."""
    wanted = name.identity
    if wanted in books:
        return books[wanted]
    alike = []
    for identity, book in books.items():
        if is_other_owner(book.name.owner, name.owner):
            continue
        if identity.account == wanted.account or not identity.account or not wanted.account:
            alike.append(book)
    return alike[0] if len(alike) == 1 else None
