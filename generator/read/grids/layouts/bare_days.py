"""Asks for the months of a ledger that covers several, but dates its entries only by the day."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.grid import day_cell
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.title_dates import find_dates
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.schema_roles import is_ledger
from generator.read.grids.table_reading import TableReading

MONTHS_MISSING = "months-missing"
_BARE_DAY = lazy_regex("(?:0?[1-9]|[12][0-9]|3[01])[日号]?")
# ``find_dates`` knows a range of months only if it has a year.
_MONTH_RANGE = lazy_regex("(?<![0-9])[0-9]{1,2}月?[-—~至到、][0-9]{1,2}月")
_ANY_DAY = date(2000, 1, 1)


def ask_for_months(reading: TableReading) -> Iterator[CellFinding]:
    """Yield one error for the whole column. A temporary date spares each cell an error of its own."""
    if not is_ledger(reading.schema):
        return
    columns = [column for column in reading.plan.columns if column.field.role == "date"]
    rows = reading.filled.rows
    bare = [
        (row, column.index)
        for row in reading.table.rows
        for column in columns
        if _BARE_DAY.fullmatch(rows[row][column.index].text.strip())
    ]
    # A single day without its month is a typo, which is reported at its cell.
    if len(bare) <= 1:
        return
    span = reading.span
    if span is None or _has_several_months(*span):
        temporary = day_cell(span[0] if span else _ANY_DAY)
        reading.filled = reading.filled.with_cells(dict.fromkeys(bare, temporary))
    elif not any(map(_names_several_months, reading.titles[:1])):
        return
    yield reading.reporter.finding(MONTHS_MISSING, *bare[0], under=columns[0].field.name)


def _names_several_months(title: str) -> bool:
    """Return whether a title names several months. Its file may be named after only the last of them."""
    label = normalise_label(title)
    spans = find_dates(label).spans
    return any(_has_several_months(*span) for span in spans) or _MONTH_RANGE.search(label) is not None


def _has_several_months(first: date, last: date) -> bool:
    return (first.year, first.month) != (last.year, last.month)
