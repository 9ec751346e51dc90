"""Finds the closing balances that a ledger's file writes. They are what proves the file's entries."""

from __future__ import annotations

from decimal import Decimal
from typing import NamedTuple

from generator.editing.edit_table import sheet_of
from generator.editing.layout import read_layout
from generator.editing.ledger_figures import Book, LedgerFigures
from generator.editing.own_notation import number_in
from generator.read.formats.cells.row_words import Role
from generator.read.tables.table_reader import TableReader


class WrittenClosings(NamedTuple):
    """A ledger's closing balances, by where they are written."""

    # The balances in rows, titles or notes of their own.
    apart: list[Decimal]
    # The last balance beside an entry, of each book in which some entries have no balance.
    lone: dict[Book, Decimal]
    # The last balance of each book in which all entries have one.
    running: dict[Book, Decimal]


def written_closings(stored: bytes, file: str, reader: TableReader) -> WrittenClosings:
    """Return a ledger's closing balances. An opening row only repeats an earlier one, and is left out."""
    closings = WrittenClosings([], {}, {})
    sheet = sheet_of(stored, file, reader)
    if sheet is None:
        return closings
    layout = read_layout(sheet, file, reader)
    for _row, _column, claim in layout.claims:
        if claim.role in (Role.CLOSING, Role.BALANCE) and not claim.is_aside:
            closings.apart.append(claim.amount)
    ledger = LedgerFigures(reader.schema, [entry.cells for entry in layout.entries])
    last_balances = {}
    books_with_gaps = set()
    for entry, book in zip(layout.entries, ledger.books, strict=True):
        if not ledger.sides_of(entry.cells):
            continue
        balance = number_in(entry.cell(ledger.column))
        if balance is not None and entry.row.cell(entry.entry_list.columns.get(ledger.column)):
            last_balances[book] = balance
        else:
            books_with_gaps.add(book)
    for book, balance in last_balances.items():
        by_book = closings.lone if book in books_with_gaps else closings.running
        by_book[book] = balance
    return closings
