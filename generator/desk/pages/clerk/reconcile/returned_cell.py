"""Finds the cell of a sheet that a reviewer's reason for returning it is about."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from decimal import Decimal

from generator.core.language import with_label
from generator.desk.pages.views.table_rows import row_cards
from generator.importer.import_results import ImportedTable
from generator.read.formats.cells.grid import cell_name
from generator.read.grids.row_data.row_records import Record
from generator.read.tables.csv_file import read_csv
from generator.read.tables.table_reader import TableReader

# A figure that is not part of a date or of a voucher's number.
_FIGURE = re.compile(r"(?<![0-9./-])[0-9]+(?:,[0-9]{3})*(?:\.[0-9]+)?(?![0-9/-])")
_AMOUNT_ROLES = ("income", "expense", "amount")


def returned_cell(reason: str, tables: Sequence[ImportedTable], sheet: tuple[str, str]) -> str:
    """Return the name of a cell in ``sheet`` (its file and name), or "" unless the reason points to a row.

    A ticked reason has its row's key. A typed one points to a row if it quotes only that row's description
    or amount.
    """
    ticked = []
    quoted = []
    for table in tables:
        ticked += [(table, record) for record in _ticked_records(reason, table)]
        quoted += [(table, record) for record in table.draft.records if _is_quoted(reason, table, record)]
    candidates = ticked or (quoted if len(quoted) == 1 else [])
    for table, record in candidates:
        if (record.file, record.sheet) == sheet:
            return _main_cell(table, record)
    return ""


def _ticked_records(reason: str, table: ImportedTable) -> Iterator[Record]:
    records = table.draft.records
    cards = row_cards(read_csv(table.target.content, "", TableReader(table.draft.item.schema))[0])
    if len(cards) != len(records):
        return
    for card, record in zip(cards, records, strict=True):
        if with_label(card.key, "") in reason:
            yield record


def _is_quoted(reason: str, table: ImportedTable, record: Record) -> bool:
    description = record.cells.get(table.draft.item.schema.name_of("lead") or "", "")
    if description and description.casefold() in reason.casefold():
        return True
    amounts = " ".join(record.cells[name] for name in _amount_columns(table, record))
    return not _figures(amounts).isdisjoint(_figures(reason))


def _figures(text: str) -> set[Decimal]:
    return {Decimal(figure.replace(",", "")) for figure in _FIGURE.findall(text)}


def _amount_columns(table: ImportedTable, record: Record) -> list[str]:
    """Return the names of the columns in which a record has an amount."""
    fields = table.draft.item.schema.fields
    return [field.name for field in fields if field.role in _AMOUNT_ROLES and record.cells.get(field.name)]


def _main_cell(table: ImportedTable, record: Record) -> str:
    """Return the name of the cell with a record's amount, or else of its first cell."""
    columns = table.draft.columns[record.block]
    amounts = (columns[name] for name in _amount_columns(table, record) if name in columns)
    return cell_name(record.row, next(amounts, min(columns.values(), default=0)))
