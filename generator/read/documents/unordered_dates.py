"""Reads a document's dates such as 20/09/2026, in which either the day or the month may come first."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from generator.core.values.item import TableSchema
from generator.read.documents.document_keys import KeyedRow
from generator.read.formats.cells.cell_parser import ParseOptions, read_cell
from generator.read.formats.cells.date_orders import date_readings
from generator.read.formats.cells.date_parser import UNORDERED_DAY
from generator.read.formats.cells.grid import text_cell
from generator.read.tables.saved_table import period_of


def settle_dates(
    top: KeyedRow,
    lists: Mapping[str, Sequence[KeyedRow]],
    head: TableSchema,
    parts: Mapping[str, TableSchema],
    file: str,
) -> None:
    """Rewrite the dates if only one order fits them all, or puts a vote in the period of the file's name."""
    rows = [(top, head), *((row, parts[name]) for name in lists for row in lists[name])]
    cells = []
    matches = []
    for row, schema in rows:
        for field in schema.fields:
            text = str(row.cells.get(field.name)) if field.type == "date" else ""
            if text.isdecimal():
                # A spreadsheet saves a date as its serial number if the cell has lost its format.
                answer = read_cell(text_cell(text), field, ParseOptions())
                row.cells[field.name] = answer if isinstance(answer, str) else text
            elif match := UNORDERED_DAY.fullmatch(text):
                cells.append((row, field))
                matches.append(match)
    period = period_of(file)
    span = (period.start, period.end) if period else None
    readings = date_readings(matches, span)
    if len(readings) > 1 and period:
        votes = [index for index, (_row, field) in enumerate(cells) if field.role == "date"]
        readings = {
            days for days in readings if any(period.start <= days[vote] <= period.end for vote in votes)
        }
    if len(readings) == 1:
        for (row, field), day in zip(cells, readings.pop(), strict=True):
            row.cells[field.name] = day.isoformat()
