"""Reads the files of a ledger into rows that know their books, so that they can be paired across files.

A "book" is the entries of one owner in one account, such as Group 3's cash. Its "opening row" is a first row
that has a balance and no income or expense.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from generator.compare.changes.rows.text_table import normalise_number
from generator.core.values.book_kinds import OwnerKind, owner_identity, owner_kind, standard_name
from generator.core.values.english_names import choice_in_english
from generator.core.values.period import Period
from generator.core.values.resource import Resource
from generator.core.values.table import ZERO
from generator.subjects.finance.ledger_file import LedgerFile


class BookName(NamedTuple):
    """The owner and the account of a book, as its file names them; "" if it does not."""

    owner: str
    account: str

    @property
    def label(self) -> str:
        """Return both names as one text."""
        return " ".join(filter(None, self))

    @property
    def identity(self) -> BookName:
        """Return what all spellings of the book's name have in common."""
        standard = standard_name("account", self.account)
        account = choice_in_english(self.account, [standard]) or self.account.casefold()
        return BookName(owner_identity(self.owner) if self.owner else "", account)


def is_other_owner(old: str, new: str) -> bool:
    """Return whether two names are those of different owners, and neither is only more specific."""
    if not (old and new):
        # A ledger without an owner is the whole village's.
        return owner_kind(old or new) is OwnerKind.GROUP
    if old == standard_name("entity", new):
        return False
    return owner_identity(old) != owner_identity(new)


class BookRow(NamedTuple):
    """A row of the file with the key ``file``. ``cells`` are by column. ``net`` is income less expense."""

    file: str
    line: int
    book: BookName
    day: date
    net: Decimal
    cells: Mapping[str, str]

    def stated(self, columns: Iterable[str]) -> tuple[str, ...]:
        """Return the values in ``columns``, with one spelling for each number."""
        values = (normalise_number(self.cells.get(column, "")) for column in columns)
        return tuple("" if value == "0" else value for value in values)


@dataclass(slots=True)
class FiledBook:
    """One book in the files of one state. ``opening`` is None unless the first of those files states it."""

    name: BookName
    period: Period
    opening: Decimal | None
    opening_row: BookRow | None
    files: list[str] = field(default_factory=list)
    entries: list[BookRow] = field(default_factory=list)

    @property
    def closing(self) -> Decimal | None:
        """Return the balance after all entries, if it is known."""
        return None if self.opening is None else sum((row.net for row in self.entries), self.opening)

    @property
    def worth(self) -> Decimal:
        """Return the closing balance, or the sum of the entries if that balance is zero or unknown."""
        return abs(self.closing or sum((abs(row.net) for row in self.entries), ZERO))


def read_books(files: Mapping[str, Resource]) -> dict[BookName, FiledBook]:
    """Return the books of ``files`` by identity."""
    books: dict[BookName, FiledBook] = {}
    rows_by_file = {key: _rows_of(key, resource) for key, resource in files.items()}

    def file_order(key: str) -> tuple[date, date, str]:
        # The parts of a period that is split by date may be named in any order.
        days = (row.day for row in rows_by_file[key] if row.net)
        return files[key].period.start, min(days, default=date.min), key

    for key in sorted(files, key=file_order):
        resource = files[key]
        by_book: dict[BookName, list[BookRow]] = {}
        for row in rows_by_file[key]:
            by_book.setdefault(row.book, []).append(row)
        for name, rows in by_book.items():
            if name.identity not in books:
                books[name.identity] = _opened_book(rows, resource)
            book = books[name.identity]
            book.files.append(key)
            # Only the first row of a book brings its balance forward. A later row without money is a note.
            book.entries += rows[1:] if _is_opening(rows[0], resource) else rows
    return books


def _rows_of(key: str, resource: Resource) -> list[BookRow]:
    ledger = LedgerFile(resource)
    table = resource.table
    columns = table.schema.ledger_columns
    incomes = table.amounts(columns.income)
    expenses = table.amounts(columns.expense)
    days = ledger.days
    defaults = {column.name: column.default for column in table.schema.fields}
    rows = []
    for index, book in enumerate(ledger.row_books):
        cells = {name: texts[index] for name, texts in table.texts.items() if texts[index] != defaults[name]}
        name = BookName(book.owner.name, book.account.name)
        day = days[index] or resource.period.start
        rows.append(BookRow(key, table.lines[index], name, day, incomes[index] - expenses[index], cells))
    return rows


def _is_opening(first: BookRow, resource: Resource) -> bool:
    return not first.net and bool(first.cells.get(resource.item.schema.ledger_columns.balance))


def _opened_book(rows: list[BookRow], resource: Resource) -> FiledBook:
    column = resource.item.schema.ledger_columns.balance
    opening = None
    moved = ZERO
    for row in rows:
        moved += row.net
        if row.cells.get(column):
            opening = Decimal(row.cells[column]) - moved
            break
    opening_row = rows[0] if _is_opening(rows[0], resource) else None
    return FiledBook(rows[0].book, resource.period, opening, opening_row)
