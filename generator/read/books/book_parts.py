"""Puts in order the files that hold parts of the same book in one period.

For example, 2026-03.csv may hold the first half of March's cash book, and 2026-03--2.csv the rest. The
``books`` package defines *series* and *slug*.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import Any, NamedTuple

from generator.core.values.resource import Resource
from generator.core.values.table import ZERO
from generator.read.books.closing_balances import opening_of, rows_by_key

_Series = tuple[Any, ...]


class BookRows(NamedTuple):
    """The rows of one book in one file."""

    opening: Decimal | None  # the balance that the rows state or imply
    has_opening_row: bool
    start: date  # the date of the first row
    entries: list[tuple[date, Decimal]]  # the date and the net amount of each row with money

    @property
    def days(self) -> list[date]:
        """Return the sorted dates of the entries, or else the date of the first row."""
        return sorted(day for day, _amount in self.entries) or [self.start]

    def closing(self, carried: Decimal | None) -> Decimal | None:
        """Return the balance after the rows, which open with ``carried`` unless they state an opening."""
        opening = carried if self.opening is None else self.opening
        if opening is None:
            return None
        return opening + sum((amount for _day, amount in self.entries), ZERO)

    def is_copy_of(self, other: BookRows) -> bool:
        """Return whether most entries of the shorter of two lists are also in the other.

        Two books without entries are copies if they state the same balance.
        """
        if not self.entries and not other.entries:
            return bool(self.opening) and self.opening == other.opening
        shared = (Counter(self.entries) & Counter(other.entries)).total()
        return 2 * shared > min(len(self.entries), len(other.entries))


class BookFile(NamedTuple):
    """A ledger that has rows, with the rows of each of its books."""

    ledger: Resource
    books: dict[_Series, BookRows]

    @property
    def span(self) -> tuple[date, date]:
        """Return the dates of the first and the last entry."""
        days = [day for rows in self.books.values() for day, _amount in rows.entries]
        days = days or [rows.start for rows in self.books.values()]
        return min(days), max(days)

    @property
    def states_opening(self) -> bool:
        """Return whether the file gives the opening balance of any book."""
        return any(rows.opening is not None for rows in self.books.values())


class BookEnd(NamedTuple):
    """The last file that has a book so far, and the book's balance at the end of that file."""

    file: BookFile
    closing: Decimal | None
    # Whether the balance was carried across a period without a ledger, which may have had entries.
    spans_gap: bool = False


class BookJoint(NamedTuple):
    """The place where the book ``series`` passes from one file to the next."""

    series: _Series
    earlier: BookEnd
    later: BookFile


def read_books(ledger: Resource) -> BookFile:
    """Return ``ledger`` with its rows divided among its books."""
    table = ledger.table
    columns = table.schema.ledger_columns
    incomes = table.amounts(columns.income)
    expenses = table.amounts(columns.expense)
    dates = table.values.get(table.schema.name_of("date") or "", [None] * len(table))
    days = [day or ledger.period.start for day in dates]
    books = {}
    for series, rows in rows_by_key(table.keys(columns.book)).items():
        entries = [(days[row], incomes[row] - expenses[row]) for row in rows if incomes[row] or expenses[row]]
        first = rows[0]
        books[series] = BookRows(
            opening=opening_of(table, rows),
            has_opening_row=not (incomes[first] or expenses[first]),
            start=days[first],
            entries=entries,
        )
    return BookFile(ledger, books)


def follow_books(files: Sequence[BookFile], ends: dict[_Series, BookEnd]) -> list[BookJoint]:
    """Advance ``ends`` through ``files``, and return each place where a book continues."""
    joints = []
    for file in files:
        for series, rows in file.books.items():
            end = ends.get(series)
            if end is None:
                ends[series] = BookEnd(file, rows.closing(None))
                continue
            previous = end.file.ledger.period
            if previous != file.ledger.period and not previous.leads_to(file.ledger.period):
                end = end._replace(spans_gap=True)
            joints.append(BookJoint(series, end, file))
            ends[series] = BookEnd(file, rows.closing(end.closing), end.spans_gap and rows.opening is None)
    return joints


def in_book_order(parts: Sequence[BookFile], ends: Mapping[_Series, BookEnd]) -> list[BookFile]:
    """Return ``parts``, which come sorted by slug, in the order in which most opening balances connect.

    ``ends`` are the books as the earlier periods left them.
    """

    def faults(order: list[BookFile]) -> tuple[int, bool]:
        broken = [joint.later for joint in follow_books(order, dict(ends)) if _is_broken(joint)]
        # If no order connects, the error belongs to a further file rather than to the period's first.
        return len(broken), any(not file.ledger.slug for file in broken)

    return min(_orders(parts), key=faults)


def _orders(parts: Sequence[BookFile]) -> Iterator[list[BookFile]]:
    by_date = sorted(parts, key=lambda file: (file.span, not file.states_opening))
    yield by_date
    # If the files' dates overlap, the opening balance need not be in the file with the first entry.
    yield sorted(by_date, key=lambda file: not file.states_opening)
    yield sorted(parts, key=lambda file: not file.states_opening)


def _is_broken(joint: BookJoint) -> bool:
    """Return whether a file states an opening balance that cannot follow the file before it."""
    series, end, file = joint
    later = file.books[series]
    if later.opening is None or later.opening == end.closing:
        return False
    if end.closing is not None and not end.spans_gap:
        return True
    # The balance before is unknown, so only the dates can contradict this order.
    return later.start < end.file.books[series].days[-1]
