"""Reads the sheets of binary workbooks (.xls, and .et in that format) through xlrd."""

from __future__ import annotations

from decimal import Decimal
from itertools import zip_longest
from math import isfinite
from typing import Any

import xlrd

from generator.importer.workbooks.sheets.xls_formulas import formula_texts
from generator.importer.workbooks.sheets.xls_rules import ruled_ranges
from generator.read.formats.cells.grid import (
    BLANK,
    CELL_LIMIT,
    NOT_CALCULATED,
    Cell,
    Grid,
    Kind,
    Merge,
    WorkbookTooLargeError,
    day_cell,
    formatted_cell,
    number_cell,
    text_cell,
    time_cell,
    unseen_zero,
)
from generator.read.formats.cells.number_format import BUILT_IN_FORMATS, is_red_colour, shows_red
from generator.read.formats.office.xls_records import referenced_sheets, sheet_starts
from generator.read.formats.office.xls_text import open_xls
from generator.read.formats.office.zip_reader import UnpackError
from generator.read.formats.text_piece import DAMAGED

# The indexes of white in the palette.
_WHITE = (1, 9)
_EXCEL_97 = 80
_SECONDS = 24 * 60 * 60


def read_old_grids(content: bytes) -> tuple[Grid, ...]:
    """Return the sheets of the BIFF workbook in ``content``; raises UnpackError or WorkbookTooLargeError."""
    workbook, stream = open_xls(content)
    try:
        starts = sheet_starts(stream)
        names: dict[int | None, str] = dict(zip(starts, workbook.sheet_names(), strict=False))
        referenced = None
        if workbook.biff_version >= _EXCEL_97:
            referenced = [names.get(position, "") for position in referenced_sheets(stream)]
        # A file older than Excel 5 does not list its sheets.
        sheets = zip_longest(range(workbook.nsheets), starts.values(), fillvalue=0)
        return tuple(_grid(workbook, index, stream, start, referenced) for index, start in sheets)
    except WorkbookTooLargeError:
        raise
    except Exception as error:  # what xlrd raises on a file cut short depends on where the cut is
        raise UnpackError(DAMAGED) from error


def _grid(workbook: Any, index: int, stream: bytes, start: int, referenced: list[str] | None) -> Grid:
    sheet = workbook.sheet_by_index(index)
    if sheet.nrows * sheet.ncols > CELL_LIMIT:
        raise WorkbookTooLargeError(sheet.name, CELL_LIMIT)
    rows = [[BLANK] * sheet.ncols for _row in range(sheet.nrows)]
    struck = set()
    white_on_white = set()
    red = set()
    indented = set()
    formulas = formula_texts(stream, start, referenced)
    red_colours = _red_colours(workbook)
    ruled = ruled_ranges(stream, start, red_colours)
    for row in range(sheet.nrows):
        for column, cell in enumerate(sheet.row(row)):
            # A formula whose result was never saved leaves an empty text.
            is_unsaved = cell.value == "" and (row, column) in formulas
            rows[row][column] = NOT_CALCULATED if is_unsaved else _cell(cell, workbook)
            if cell.ctype in (xlrd.XL_CELL_EMPTY, xlrd.XL_CELL_BLANK):
                continue
            style = workbook.xf_list[cell.xf_index]
            runs = sheet.rich_text_runlist_map.get((row, column), ())
            font = workbook.font_list[style.font_index]
            if font.struck_out or any(workbook.font_list[run_font].struck_out for _start, run_font in runs):
                struck.add((row, column))
            if font.colour_index in _WHITE and not style.background.fill_pattern:
                white_on_white.add((row, column))
            if font.colour_index in red_colours or _is_red_by_format(cell, workbook):
                red.add((row, column))
            if style.alignment.indent_level:
                indented.add((row, column))
    if not sheet.show_zero_values:
        rows = [[unseen_zero(cell) for cell in row] for row in rows]
    merges = tuple(Merge(top, left, bottom - 1, right - 1) for top, bottom, left, right in sheet.merged_cells)
    hidden_rows = {number for number, info in sheet.rowinfo_map.items() if info.hidden}
    columns = {number for number, info in sheet.colinfo_map.items() if info.hidden}
    return Grid(
        name=sheet.name,
        rows=rows,
        merges=merges,
        hidden_rows=frozenset(hidden_rows),
        hidden_columns=frozenset(columns),
        is_hidden=bool(sheet.visibility),
        struck=frozenset(struck),
        struck_by_rule=ruled.struck,
        unseen=frozenset(white_on_white),
        counts_from_1904=workbook.datemode == 1,
        noted_rows=frozenset(row for row, _column in sheet.cell_note_map),
        formulas=formulas,
        red=frozenset(red),
        red_by_rule=ruled.red,
        indented=frozenset(indented),
    )


def _cell(cell: Any, workbook: xlrd.Book) -> Cell:
    match cell.ctype:
        case xlrd.XL_CELL_TEXT:
            return formatted_cell(text_cell(cell.value), _format_of(cell, workbook)) if cell.value else BLANK
        case xlrd.XL_CELL_NUMBER:
            return formatted_cell(number_cell(cell.value), _format_of(cell, workbook))
        case xlrd.XL_CELL_DATE if 0 <= cell.value < 1:
            return time_cell(cell.value * _SECONDS)
        case xlrd.XL_CELL_DATE:
            try:
                day = day_cell(xlrd.xldate_as_datetime(cell.value, workbook.datemode).date())
                return formatted_cell(day, _format_of(cell, workbook))
            except (xlrd.xldate.XLDateError, OverflowError, ValueError):
                return number_cell(cell.value)
        case xlrd.XL_CELL_BOOLEAN:
            return text_cell("是" if cell.value else "否")
        case xlrd.XL_CELL_ERROR:
            return Cell(Kind.ERROR, xlrd.error_text_from_code.get(cell.value, "#"))
    return BLANK


def _red_colours(workbook: xlrd.Book) -> set[int]:
    """Return the indexes of the red colours in the workbook's palette."""
    palette = workbook.colour_map.items()
    return {index for index, colour in palette if colour and is_red_colour(bytes(colour).hex())}


def _is_red_by_format(cell: Any, workbook: xlrd.Book) -> bool:
    is_number = cell.ctype == xlrd.XL_CELL_NUMBER and isfinite(cell.value)
    return is_number and shows_red(Decimal(cell.value), _format_of(cell, workbook))


def _format_of(cell: Any, workbook: xlrd.Book) -> str:
    number = workbook.xf_list[cell.xf_index].format_key
    form = workbook.format_map.get(number)
    # xlrd has no text for the built-in formats that differ by country, such as the Chinese dates.
    if form is None or form.format_str is None:
        return BUILT_IN_FORMATS.get(str(number), "General")
    return form.format_str
