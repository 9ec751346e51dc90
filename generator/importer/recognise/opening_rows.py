"""Adds to an imported ledger the opening rows that its sheet does not have as rows.

An *opening row* holds only the balance brought forward (上月结转) of one account.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from decimal import Decimal

from generator.core.language.languages import ENGLISH
from generator.core.values.english_names import english_word
from generator.core.values.item import TableSchema
from generator.core.values.resource import Package
from generator.importer.recognise.last_balances import series_columns
from generator.importer.recognise.number_records import renumbered
from generator.importer.recognise.parsed_table import ParsedTable
from generator.read.formats.cells.amounts import written
from generator.read.formats.cells.header_names import is_serial
from generator.read.formats.cells.row_words import Role
from generator.read.grids.row_data.row_records import Record

_BROUGHT_FORWARD = "上月结转"


def with_opening_rows(draft: ParsedTable, sources: Iterable[Record]) -> ParsedTable:
    """Return ``draft`` with an opening row for the account and balance of each of ``sources``."""
    return with_records(draft, [*(_brought_forward(source, draft) for source in sources), *draft.records])


def with_records(draft: ParsedTable, records: Sequence[Record]) -> ParsedTable:
    """Return ``draft`` with ``records`` in place of its own, numbered from 1."""
    serial = next(filter(is_serial, draft.item.schema.fields), None)
    return replace(draft, records=tuple(renumbered(records, serial) if serial else records))


def with_opening_of_title(draft: ParsedTable, stored: Package) -> ParsedTable:
    """Give a ledger of one entry a row for the opening balance in its title.

    A longer ledger keeps that figure as the balance after its first entry. Here that would be the closing
    balance, which pages would call stated.
    """
    schema = draft.item.schema
    balance = schema.name_of("balance")
    if draft.opening is None or balance is None or len(draft.records) != 1 or not draft.is_sound:
        return draft
    (entry,) = draft.records
    if entry.is_opening or entry.has_balance or any(claim.role is Role.CLOSING for claim in draft.claims):
        return draft
    # Importing a sheet again must not add a row to its record.
    if any(
        resource.stem == draft.stem and len(resource.table) == 1
        for resource in stored.of_item(draft.item.name)
    ):
        return draft
    return with_opening_rows(draft, [with_balance(entry, draft.opening, schema)])


def with_openings_worded(draft: ParsedTable, language: str) -> ParsedTable:
    """Return ``draft`` with the description of each added opening row in the county's ``language``."""
    lead = draft.item.schema.name_of("lead")
    if language != ENGLISH or lead is None:
        return draft
    description = {lead: english_word(_BROUGHT_FORWARD)}
    records = (
        replace(record, cells=record.cells | description) if record.is_generated else record
        for record in draft.records
    )
    return replace(draft, records=tuple(records))


def with_balance(row: Record, balance: Decimal, schema: TableSchema) -> Record:
    """Return a copy of ``row`` that states ``balance``."""
    column = schema.field_named(row.ledger_columns.balance)
    cells = row.cells | {column.name: written(balance, column) or ""}
    return replace(row, cells=cells, has_balance=True)


def _brought_forward(source: Record, draft: ParsedTable) -> Record:
    """Return an account's opening row. Findings on that row point to ``source`` in the sheet."""
    by_role = {"date": draft.period.start.isoformat(), "lead": _BROUGHT_FORWARD, "category": _BROUGHT_FORWARD}
    kept = series_columns(draft.item)
    cells = dict.fromkeys(source.cells, "")
    for column in draft.item.schema.fields:
        is_kept = column.name in kept or column.role == "balance"
        cells[column.name] = source.cells[column.name] if is_kept else by_role.get(column.role, "")
    return Record(
        cells=cells,
        row=source.row,
        block=source.block,
        village=source.village,
        file=source.file,
        sheet=source.sheet,
        is_opening=True,
        is_generated=True,
        has_balance=source.has_balance,
        ledger_columns=source.ledger_columns,
    )
