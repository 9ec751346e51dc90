"""Keeps a bank's statement from being added to the ledger that records the same payments.

A draft (``ParsedTable``) is an imported table that is not saved yet. A statement that comes alone, or with a
cash book, is the village's bank book and is imported as usual.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from decimal import Decimal
from itertools import product, starmap

from generator.core.values.finding import Finding, Place
from generator.importer.recognise.last_balances import series_columns
from generator.importer.recognise.parsed_table import ParsedTable
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.columns.bank_exports import is_bank_export
from generator.read.grids.row_data.book_balances import by_account
from generator.read.grids.schema_roles import ledger_sides
from generator.subjects.finance.books import Book, book_in, book_named
from generator.subjects.finance.repeated_books import BookFigures, may_be_one_book, repeats


def without_statements(
    drafts: Sequence[tuple[str, ParsedTable]],
) -> tuple[list[tuple[str, ParsedTable]], list[tuple[str, CellFinding]]]:
    """Return the drafts other than statements that came with their ledger, and a warning for each of those.

    Each draft and warning is paired with its file's name. A statement of several months is left out whole.
    """
    statements = [(file, draft) for file, draft in drafts if _is_statement(draft)]
    ledgers = [draft for _file, draft in drafts if draft.item.is_ledger and not _is_statement(draft)]
    left_out = {
        (file, draft.sheet, draft.names): CellFinding(
            Finding.of("sheet-bank-statement", Place(file)), draft.sheet
        )
        for file, draft in statements
        if any(_is_statement_of(draft, ledger) for ledger in ledgers)
    }
    kept = [(file, draft) for file, draft in drafts if (file, draft.sheet, draft.names) not in left_out]
    return kept, [(file, warning) for (file, _sheet, _names), warning in left_out.items()]


def may_count_twice(first: ParsedTable, other: ParsedTable) -> bool:
    """Return whether two ledgers of one period, whose accounts are named differently, may be one book."""
    if not first.item.is_ledger:
        return False
    pairs = list(product(_books(first), _books(other)))
    if any(starmap(repeats, pairs)):
        return True
    if _is_statement(first) != _is_statement(other):
        # The bank and the village may have different names for one account.
        return any(may_be_one_book(_by_kind(left.book), right.book) for left, right in pairs)
    has_common_book = any(may_be_one_book(left.book, right.book) for left, right in pairs)
    return has_common_book and share_most_payments(first, other)


def _by_kind(book: Book) -> Book:
    return book_named(book.owner.name, book.account.kind.value)


def _books(draft: ParsedTable) -> list[BookFigures]:
    schema = draft.item.schema
    fields = [schema.field_named(name) for name in series_columns(draft.item)]
    income, expense = ledger_sides(schema) or ("", "")
    day, balance = (schema.name_of(role) or "" for role in ("date", "balance"))
    books = []
    for series, records in by_account(draft.records).items():
        flows = [
            (record.cells.get(day), record.amount(income) - record.amount(expense)) for record in records
        ]
        opening = records[0].amount(balance) - flows[0][1] if records[0].cells[balance] else None
        books.append(
            BookFigures(book_in(fields, series), opening, Counter(flow for flow in flows if flow[1]))
        )
    return books


def _is_statement(draft: ParsedTable) -> bool:
    return draft.item.is_ledger and is_bank_export((*draft.names, *draft.headings))


def _is_statement_of(statement: ParsedTable, ledger: ParsedTable) -> bool:
    """Return whether ``statement`` lists payments that ``ledger`` already records."""
    if (statement.village, statement.item.name) != (ledger.village, ledger.item.name):
        return False
    if not statement.period.overlaps(ledger.period):
        return False
    payments = _payments(statement)
    # More than half of the statement's amounts are in the ledger.
    return 2 * (payments & _payments(ledger)).total() > payments.total()


def share_most_payments(first: ParsedTable, other: ParsedTable) -> bool:
    """Return whether more than half of the shorter table's payments are in the longer one too."""
    shorter, longer = sorted(map(_payments, (first, other)), key=Counter.total)
    return 2 * (shorter & longer).total() > shorter.total()


def _payments(draft: ParsedTable) -> Counter[Decimal]:
    """Count a ledger's signed amounts. Dates are ignored, because clerks often book a payment days later."""
    income, expense = ledger_sides(draft.item.schema) or ("", "")
    entries = (record for record in draft.records if not record.is_opening)
    amounts = (record.amount(income) - record.amount(expense) for record in entries)
    return Counter(filter(None, amounts))


def may_share_account(first: ParsedTable, other: ParsedTable) -> bool:
    """Return whether two tables may have an account in common. An unnamed owner or account may be any."""
    return any(
        may_be_one_book(left.book, right.book) for left, right in product(_books(first), _books(other))
    )
