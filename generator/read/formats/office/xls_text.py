"""Extracts the cells, notes and names of an old workbook (.xls, .et); wraps xlrd."""

from __future__ import annotations

import io
from collections.abc import Iterator

import olefile
import xlrd
from xlrd.book import Book
from xlrd.sheet import Sheet as OldSheet

from generator.read.formats.office.xls_records import without_rules
from generator.read.formats.office.xlsx_text import XlsxSheet, number_text, sheet_pieces
from generator.read.formats.office.zip_reader import UnpackError
from generator.read.formats.text_piece import DAMAGED, ENCRYPTED, Extracted, Piece, unreadable


def open_xls(content: bytes) -> tuple[Book, bytes]:
    """Return the workbook in ``content``, its sheets still unread, and its records; raises UnpackError."""
    try:
        stream = _workbook_stream(content)
        # xlrd fails on a conditional format that sets a number format, an alignment or a protection.
        # Without formatting_info, xlrd leaves notes out; unless on_demand, it forgets the table of texts.
        workbook = xlrd.open_workbook(
            file_contents=without_rules(stream), formatting_info=True, on_demand=True, logfile=io.StringIO()
        )
    except Exception as error:  # xlrd asserts, and raises whatever its arithmetic runs into
        raise UnpackError(ENCRYPTED if "encrypted" in str(error).lower() else DAMAGED) from error
    return workbook, stream


def _workbook_stream(content: bytes) -> bytes:
    if not content.startswith(olefile.MAGIC):
        return content
    with olefile.OleFileIO(io.BytesIO(content)) as file:
        return file.openstream("Workbook" if file.exists("Workbook") else "Book").read()


def read_biff(content: bytes) -> Iterator[Extracted]:
    """Yield the texts of every sheet, hidden ones too, then the texts that no cell uses."""
    try:
        workbook, _stream = open_xls(content)
    except UnpackError as problem:
        yield unreadable(problem.reason)
        return
    used: set[str] = set()
    for xlrd_sheet in workbook.sheets():
        sheet = _sheet(xlrd_sheet)
        used.update(text for row in sheet.rows.values() for _cell, text in row)
        yield Piece(sheet.name, sheet=sheet.name, where="sheet-name")
        yield from sheet_pieces(sheet)
        for (row, column), note in sorted(xlrd_sheet.cell_note_map.items()):
            address = xlrd.cellname(row, column)
            for text in (note.text, note.author):
                if text:
                    yield Piece(text, row + 1, cell=address, sheet=sheet.name, where="comment")
        for (row, column), link in sorted(getattr(xlrd_sheet, "hyperlink_map", {}).items()):
            for text in (link.url_or_path, link.desc, link.textmark):
                if isinstance(text, str) and text:
                    yield Piece(
                        text, row + 1, cell=xlrd.cellname(row, column), sheet=sheet.name, where="link"
                    )
    for name in workbook.name_obj_list:
        formula = getattr(name.result, "text", None) or ""
        yield Piece(f"{name.name} {formula}", where="defined-name")
    if workbook.user_name:
        yield Piece(workbook.user_name, where="property:user_name")
    # xlrd has no public way to list the texts that no cell uses, and they may be personal.
    for text in getattr(workbook, "_sharedstrings", None) or ():
        if text and text not in used:
            yield Piece(text, where="deleted-text")


def _sheet(xlrd_sheet: OldSheet) -> XlsxSheet:
    sheet = XlsxSheet(xlrd_sheet.name)
    for row in range(xlrd_sheet.nrows):
        cells = []
        for column, value in enumerate(xlrd_sheet.row_values(row)):
            text = number_text(str(value))
            if text.strip():
                cells.append((xlrd.cellname(row, column), text))
        if cells:
            sheet.rows[row + 1] = cells
    return sheet
