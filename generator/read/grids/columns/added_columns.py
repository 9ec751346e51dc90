"""Appends virtual columns for fields that a sheet lacks, so every value has a cell address."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace
from typing import NamedTuple

from generator.core.values.item import Field, TableSchema
from generator.core.values.names import Names, names_in
from generator.read.formats.cells.grid import BLANK, Cell, Grid, Workbook, text_cell
from generator.read.grids.row_data.row_records import Record


class AddedColumns(NamedTuple):
    """The columns added to one table, by index, and the number of its header row. Both count from 0."""

    file: str
    sheet: str
    heading: int
    columns: Mapping[int, Field]


def widened(grid: Grid, added: Mapping[int, Field]) -> Grid:
    """Return a copy of ``grid`` with the ``added`` columns, holding what the clerk typed into them."""
    if not added:
        return grid
    width = max(added) + 1
    rows: list[list[Cell]] = []
    padding = [BLANK] * (width - grid.width)
    typed_rows = {row for row, _column in grid.beyond}
    for number, row in enumerate(grid.rows):
        rows.append([*row, *padding])
        if number in typed_rows:
            for column in range(grid.width, width):
                rows[-1][column] = text_cell(grid.beyond.get((number, column), ""))
    return replace(grid, rows=rows)


def completed(
    workbook: Workbook, added: Iterable[AddedColumns], records: Iterable[Record], language: str = ""
) -> Workbook:
    """Return a copy of ``workbook`` with the columns that its sheets lack, filled from ``records``.

    Their headings and choices are in ``language``.
    """
    fields: dict[str, Field] = {}
    texts: dict[str, dict[tuple[int, int], str]] = {}
    enums: dict[str, dict[int, tuple[str, ...]]] = {}
    for missing in added:
        if missing.file == workbook.file:
            sheet_texts = texts.setdefault(missing.sheet, {})
            sheet_enums = enums.setdefault(missing.sheet, {})
            for index, column in missing.columns.items():
                fields[column.name] = column
                sheet_texts[missing.heading, index] = names_in(language).column(column.name)
                sheet_enums[index] = tuple(map(names_in(language).choice, column.constraints.get("enum", ())))
    names = names_in(language, TableSchema(tuple(fields.values())))
    for record in records:
        if record.file == workbook.file and record.sheet in texts:
            for index, name in record.added.items():
                texts[record.sheet][record.row, index] = _named(record.cells[name], fields.get(name), names)
    grids = tuple(
        _with_texts(grid, texts[grid.name], enums[grid.name]) if grid.name in texts else grid
        for grid in workbook.grids
    )
    return workbook._replace(grids=grids)


def _named(cell: str, field: Field | None, names: Names) -> str:
    if field is None or not names.is_english:
        return cell
    # A default has no English spelling, and an empty cell means the same.
    return "" if cell == field.default else names.stored_cell(field, cell)


def _with_texts(
    grid: Grid, texts: Mapping[tuple[int, int], str], enums: Mapping[int, tuple[str, ...]]
) -> Grid:
    width = max(column for _row, column in texts) + 1
    rows = [[*row, *([BLANK] * (width - len(row)))] for row in grid.rows]
    for (row, column), text in texts.items():
        if row < len(rows):
            rows[row][column] = text_cell(text)
    return replace(grid, rows=rows, added=enums)
