"""Keeps the opening balance of a replaced ledger in the place where its file has it.

An opening balance is read either as a row of the ledger, or as a figure apart from the rows, such as one in
the title. If a new sheet differed from the stored file in this, the corrections page would list an added or a
removed row.
"""

from __future__ import annotations

from dataclasses import replace

from generator.core.config.county_config import CountyConfig
from generator.importer.recognise.opening_rows import with_balance, with_records
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.staging.import_target import saved_table_of
from generator.read.grids.row_data.book_balances import by_account
from generator.read.grids.row_data.row_records import Record
from generator.read.grids.schema_roles import is_ledger


def with_opening_as_stored(draft: ParsedTable, config: CountyConfig) -> ParsedTable:
    """Return the ``draft`` of one book with an opening row only if the file that it replaces has one."""
    if not is_ledger(draft.item.schema) or not draft.is_sound or len(by_account(draft.records)) != 1:
        return draft
    stored = saved_table_of(draft, config)
    if stored is None or len(by_account(stored.records)) != 1:
        return draft
    first_stored = stored.records[0]
    if first_stored.is_opening and not stored.states_opening:
        return _with_opening_row(draft, first_stored)
    if stored.states_opening and not first_stored.is_opening:
        return _without_opening_row(draft)
    return draft


def _with_opening_row(draft: ParsedTable, stored_row: Record) -> ParsedTable:
    """Put an opening balance that the sheet states apart from its rows into a copy of ``stored_row``."""
    first = draft.records[0]
    if first.is_opening or draft.opening is None:
        return draft
    book = dict(zip(first.ledger_columns.book, first.book, strict=True))
    cells = dict.fromkeys(first.cells, "") | stored_row.cells | book
    row = replace(
        stored_row, cells=cells, row=first.row, block=first.block, file=first.file, sheet=first.sheet
    )
    return with_records(draft, [with_balance(row, draft.opening, draft.item.schema), *draft.records])


def _without_opening_row(draft: ParsedTable) -> ParsedTable:
    """Turn the sheet's opening row into a figure apart from the rows, unless it is the only row."""
    first, *entries = draft.records
    if not first.is_opening or first.balance is None or not entries:
        return draft
    return replace(with_records(draft, entries), opening=first.balance)
