"""The texts of a workbook are extracted in linear time."""

from __future__ import annotations

import io
import time
import zipfile

import openpyxl

from generator.read.formats.office.xlsx_text import read_workbook
from generator.read.formats.office.zip_reader import ZipMembers
from generator.read.formats.text_piece import ReadingLimits

SHEET = "xl/worksheets/sheet1.xml"


def test_a_sheet_with_much_text_outside_its_cells_is_read_quickly():
    workbook, saved, padded = openpyxl.Workbook(), io.BytesIO(), io.BytesIO()
    workbook.active["A1"] = 4321
    workbook.save(saved)
    with zipfile.ZipFile(saved) as source, zipfile.ZipFile(padded, "w") as target:
        for name in source.namelist():
            content = source.read(name)
            if name == SHEET:
                content = content.replace(b"<sheetData>", b"<x>a</x>" * 60_000 + b"<sheetData>")
            target.writestr(name, content)

    started = time.process_time()
    pieces = list(read_workbook(ZipMembers(padded.getvalue(), ReadingLimits()), set()))

    assert time.process_time() - started < 2
    assert [piece.text for piece in pieces[-1].pieces] == ["4321"]
