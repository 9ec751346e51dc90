"""Keeps the opening balance of a replaced ledger in the place where its file has it.

An opening balance is read either as a row of the ledger, or as a figure apart from the rows, such as one in
the title. If a new sheet differed from the stored file in this, the corrections page would list an added or a
removed row.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from decimal import Decimal

from generator.core.config.county_config import CountyConfig
from generator.core.values.item import TableSchema
from generator.importer.recognise.join_tables import stated_opening
from generator.importer.recognise.opening_rows import with_balance, with_records
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.staging.import_target import saved_table_of
from generator.read.grids.answers import Series
from generator.read.grids.row_data.row_records import Record
from generator.read.grids.schema_roles import is_ledger


def with_opening_as_stored(draft: ParsedTable, config: CountyConfig) -> ParsedTable:
    """Return ``draft`` with its opening balances as rows only if the file that it replaces has them so."""
    if not is_ledger(draft.item.schema) or not draft.is_sound or not draft.records:
        return draft
    stored = saved_table_of(draft, config)
    if stored is None or not stored.records:
        return draft
    schema = draft.item.schema
    first_rows = _first_rows(draft.records, schema)
    stored_rows = _first_rows(stored.records, schema)
    is_one_book = len(first_rows) == len(stored_rows) == 1
    if is_one_book and stored.states_opening:
        return draft if stored.records[0].is_opening else _without_opening_row(draft)
    rows = []
    for book, first in first_rows.items():
        # A single book is the stored one under any name.
        stored_row = stored.records[0] if is_one_book else stored_rows.get(book)
        if first.is_opening or stored_row is None or not stored_row.is_opening:
            continue
        opening = draft.opening if is_one_book else stated_opening(draft, first)
        # A sheet with several books may state the sum of their openings.
        if opening is not None and (is_one_book or opening == first.balance_before):
            rows.append(_opening_row(draft, first, stored_row, opening))
    return with_records(draft, [*rows, *draft.records]) if rows else draft


def _first_rows(records: Sequence[Record], schema: TableSchema) -> dict[Series, Record]:
    """Return the first row of each book. An empty cell names the default owner or account."""
    rows: dict[Series, Record] = {}
    for record in records:
        book = tuple(record.cells[field.name] or field.default for field in schema.book_fields)
        rows.setdefault(book, record)
    return rows


def _opening_row(draft: ParsedTable, first: Record, stored_row: Record, opening: Decimal) -> Record:
    """Return a copy of ``stored_row`` that states ``opening`` for the book of the entry ``first``."""
    book = dict(zip(first.ledger_columns.book, first.book, strict=True))
    cells = dict.fromkeys(first.cells, "") | stored_row.cells | book
    row = replace(
        stored_row, cells=cells, row=first.row, block=first.block, file=first.file, sheet=first.sheet
    )
    return with_balance(row, opening, draft.item.schema)


def _without_opening_row(draft: ParsedTable) -> ParsedTable:
    """Turn the sheet's opening row into a figure apart from the rows, unless it is the only row."""
    first, *entries = draft.records
    if not first.is_opening or first.balance is None or not entries:
        return draft
    return replace(with_records(draft, entries), opening=first.balance)
