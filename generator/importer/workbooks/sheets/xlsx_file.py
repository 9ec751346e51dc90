"""Reads the values of XML workbooks (.xlsx, .xlsm, and .et in that format); wraps calamine."""

from __future__ import annotations

import io
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime, time, timedelta

from python_calamine import CalamineError, CalamineWorkbook

from generator.importer.workbooks.sheets.stale_formulas import without_stale_results
from generator.importer.workbooks.sheets.xlsx_details import SheetStructure, WorkbookStructure
from generator.importer.workbooks.sheets.xlsx_package import packed
from generator.read.formats.cells.grid import (
    BLANK,
    NOT_CALCULATED,
    TRUNCATED,
    Cell,
    Grid,
    Kind,
    day_cell,
    formatted_cell,
    number_cell,
    text_cell,
    time_cell,
    unseen_zero,
)
from generator.read.formats.office.zip_reader import UnpackError
from generator.read.formats.text_piece import DAMAGED


def read_grids(parts: Mapping[str, bytes], structure: WorkbookStructure) -> tuple[Grid, ...]:
    """Return the sheets of a workbook whose ``structure`` has passed the size limits.

    Raises UnpackError.
    """
    try:
        workbook = CalamineWorkbook.from_filelike(io.BytesIO(packed(parts)))
        # Calamine finds a sheet by its name.
        if len(set(workbook.sheet_names)) < len(workbook.sheet_names):
            raise UnpackError(DAMAGED)
        tables = [_values(workbook, index) for index in range(len(workbook.sheet_names))]
    except (CalamineError, ValueError, OSError, OverflowError) as error:
        raise UnpackError(DAMAGED) from error
    except BaseException as error:
        # A panic in Rust is no Exception, and its class cannot be imported.
        if type(error).__name__ != "PanicException":
            raise
        raise UnpackError(DAMAGED) from error
    if len(tables) != len(structure.sheets):
        raise UnpackError(DAMAGED)
    grids = tuple(_grid(rows, sheet, structure) for rows, sheet in zip(tables, structure.sheets, strict=True))
    return without_stale_results(grids, awaits_computing=structure.awaits_computing)


def _values(workbook: CalamineWorkbook, index: int) -> Sequence[Sequence[object]]:
    if str(workbook.sheets_metadata[index].typ) not in ("SheetTypeEnum.WorkSheet", "WorkSheet"):
        return []
    return workbook.get_sheet_by_index(index).to_python(skip_empty_area=False)


def _grid(values: Sequence[Sequence[object]], sheet: SheetStructure, structure: WorkbookStructure) -> Grid:
    rows = [list(map(_cell, row)) for row in values]
    special_cells: dict[tuple[int, int], Cell] = dict.fromkeys(sheet.uncounted, NOT_CALCULATED)
    special_cells |= dict.fromkeys(sheet.long_numbers, TRUNCATED)
    special_cells |= {position: Cell(Kind.ERROR, text) for position, text in sheet.errors.items()}
    width = max([len(row) for row in rows[:1]] + [column + 1 for _row, column in special_cells], default=0)
    height = max([len(rows)] + [row + 1 for row, _column in special_cells])
    rows.extend([] for _missing in range(height - len(rows)))
    for row in rows:
        row.extend([BLANK] * (width - len(row)))
    for (line, column), cell in special_cells.items():
        rows[line][column] = cell
    for (line, column), code in sheet.formats.items():
        if line < height and column < width:
            rows[line][column] = formatted_cell(rows[line][column], code)
    if sheet.hides_zeros:
        rows = [[unseen_zero(cell) for cell in row] for row in rows]
    grid = sheet.grid(rows, structure.noted_rows, counts_from_1904=structure.counts_from_1904)
    return replace(
        grid, formulas=sheet.formulas, red=frozenset(sheet.red), indented=frozenset(sheet.indented)
    )


def _cell(value: object) -> Cell:
    if isinstance(value, str):
        return text_cell(value)
    if isinstance(value, bool):
        return text_cell("是" if value else "否")
    if isinstance(value, float | int):
        return number_cell(value)
    if isinstance(value, datetime):
        return day_cell(value.date())
    if isinstance(value, date):
        return day_cell(value)
    if isinstance(value, time):
        return time_cell(value.hour * 3600 + value.minute * 60 + value.second)
    if isinstance(value, timedelta):
        return time_cell(value.total_seconds())
    return text_cell(str(value))
