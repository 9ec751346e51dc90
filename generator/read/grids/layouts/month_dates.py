"""Reads ledger entries that state a month but no day. Such an entry is filed in its month, without a date."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace
from datetime import date

from generator.core.values.period import Period
from generator.read.formats.cells.cell_parser import read_cell
from generator.read.formats.cells.date_parser import read_month
from generator.read.formats.cells.grid import Cell, Kind, day_cell
from generator.read.formats.cells.name_dates import period_in_name
from generator.read.grids.heading.split_tables import has_own_heading
from generator.read.grids.schema_roles import is_ledger
from generator.read.grids.table_reading import TableReading


def month_in(cell: Cell, years: Collection[int]) -> Period | None:
    """Return the month of a cell such as 2026-03, 03.2026 or Mar/26. A short year must be among ``years``."""
    text = cell.text.strip().lower()
    # A spreadsheet shows 2026.10 as 2026.1.
    if cell.kind is not Kind.TEXT or text.endswith(".1"):
        return None
    if stated_month := read_month(text):
        return Period.holding(date.fromisoformat(f"{stated_month}-01"), "month")
    # The reader of file names skips words that it does not know, so it gets only a month and a year.
    parts = "".join(letter if letter.isalnum() else " " for letter in text).split()
    if len(parts) != 2 or not text.isascii():
        return None
    month, year = parts
    if month.isalpha():
        year = next((str(known) for known in years if str(known)[2:] == year), year)
    period = period_in_name(f"{month} {year}") if year.isdecimal() and len(year) == len("2026") else None
    return period if period and period.kind == "month" else None


def mark_months(reading: TableReading) -> dict[int, Period]:
    """Return the month of each row that states no day.

    These rows get a temporary date in ``reading.filled``, so that they are not taken for undated totals.
    ``clear_days`` removes that date from their records.
    """
    blocks = reading.plan.blocks
    if len(blocks) != 1 or not is_ledger(reading.schema):
        return {}
    column = next((mapped for mapped in blocks[0].columns if mapped.field.role == "date"), None)
    if column is None:
        return {}
    cells = {row: reading.filled.rows[row][column.index] for row in reading.table.rows}
    known_days = reading.span or (cell.day for cell in cells.values())
    years = {day.year for day in known_days if day}
    months = {}
    for row, cell in cells.items():
        month = None if cell.day else month_in(cell, years)
        # Only the file's name keeps the month, so the file must be that month's.
        if month is None or reading.period not in (None, month):
            continue
        if not isinstance(read_cell(cell, column.field, reading.options), str):
            months[row] = month
    if column.field.is_required:
        # A single missing day is a typo, which is reported at its cell.
        if len(months) <= 1:
            return {}
        reading.plan.findings.append(
            reading.reporter.finding("days-missing", min(months), column.index, under=column.field.name)
        )
    days = {(row, column.index): day_cell(month.end) for row, month in months.items()}
    reading.filled = reading.filled.with_cells(days)
    return months


def clear_days(reading: TableReading, months: Mapping[int, Period]) -> None:
    """Replace the temporary dates of ``mark_months`` by the month. An opening balance begins its month."""
    schema = reading.schema
    day = schema.name_of("date")
    if day is None:
        return
    if not schema.field_named(day).is_required:
        # The importer stores these entries in the standard form, with an empty date.
        reading.rows.keeps_empty_dates = has_own_heading(reading.grid, reading.table, schema)
    for index, record in enumerate(reading.records if months else ()):
        if month := months.get(record.row):
            record.cells[day] = month.start.isoformat() if record.is_opening else ""
            reading.rows.records[index] = replace(record, month=month)
