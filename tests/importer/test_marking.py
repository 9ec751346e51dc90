"""Marked copies: the clerk's own sheet comes back with every cell to mend coloured and explained."""

from __future__ import annotations

import io
import zipfile
from typing import Any

import openpyxl
from openpyxl.comments import Comment
from openpyxl.styles import Font

from generator.importer.excel_output.annotated_workbook import marked_copy
from generator.importer.workbooks.open_file import open_workbook
from generator.read.grids.cell_findings import CellFinding
from tests.support.importer.making import (
    ENTRIES,
    HEADING,
    TITLE,
    changed,
    identity,
    repacked,
    text,
    xlsx,
)
from tests.support.importer.reading import county, read

SHEET = [TITLE, HEADING, *ENTRIES]
WRONG = changed(changed(SHEET, 3, 7, "二百"), 4, 8, "一百多")
RED, YELLOW = "FFFFC7CE", "FFFFEB9C"


def remarks_of(content: bytes, file: str) -> list[CellFinding]:
    reading = read(content, file)
    drafts = reading.understanding.drafts
    _workbook, problems = open_workbook(content, file)
    return [*problems, *reading.understanding.findings, *(r for draft in drafts for r in draft.findings)]


def marked(content: bytes, file: str = "账.xlsx") -> bytes:
    return marked_copy(content, open_workbook(content, file)[0], remarks_of(content, file))


def opened(content: bytes) -> Any:
    return openpyxl.load_workbook(io.BytesIO(content))


def test_each_cell_to_fix_is_red_and_says_what_to_write_instead():
    book = opened(marked(xlsx(WRONG, sheet="3月")))
    sheet = book["3月"]

    assert {
        cell.coordinate: cell.fill.fgColor.rgb for row in sheet for cell in row if cell.comment is not None
    } == {"H4": RED, "I5": RED}
    assert "「二百」不是数" in sheet["H4"].comment.text
    assert "请只写数字" in sheet["H4"].comment.text
    assert "「一百多」不是数" in sheet["I5"].comment.text
    assert sheet["H3"].fill.fill_type is None


def test_the_clerk_s_formatting_stays():
    def dress(book: Any) -> None:
        sheet = book.active
        sheet.column_dimensions["D"].width = 33
        sheet["A1"].font = Font(bold=True, size=20)
        sheet["H4"].comment = Comment("问会计", "张三")
        sheet["J3"] = "=1000"
        sheet.merge_cells("A1:K1")

    book = opened(marked(xlsx(WRONG, sheet="3月", after=dress)))
    sheet = book["3月"]

    assert sheet.column_dimensions["D"].width == 33
    assert (sheet["A1"].font.size, [str(r) for r in sheet.merged_cells.ranges]) == (20, ["A1:K1"])
    assert sheet["H4"].comment.text.startswith("问会计")
    assert "不是数" in sheet["H4"].comment.text
    assert sheet["J3"].value == "=1000"


def test_the_next_copy_marks_only_what_is_still_to_be_fixed():
    book = opened(marked(xlsx(WRONG, sheet="3月")))
    book["3月"]["H4"] = 234.5
    buffer = io.BytesIO()
    book.save(buffer)

    again = opened(marked(buffer.getvalue(), "待修改-账.xlsx"))

    assert again.sheetnames == ["要改的地方", "3月"]
    assert (again["3月"]["H4"].fill.fill_type, again["3月"]["H4"].comment) == (None, None)
    assert again["3月"]["I5"].fill.fgColor.rgb == RED


def test_a_personal_value_is_not_repeated():
    number = identity()
    name = "修".join(["", number])
    content = xlsx(changed(WRONG, 4, 6, name), sheet="3月")
    hides = remarks_hiding(content)

    copy = marked_copy(content, open_workbook(content, "账.xlsx")[0], hides)

    with zipfile.ZipFile(io.BytesIO(copy)) as archive:
        texts = b"".join(archive.read(part) for part in archive.namelist())
    assert texts.count(number.encode()) == 1


def remarks_hiding(content: bytes) -> list[CellFinding]:
    """Return the remarks that the importer makes, which knows what is personal."""
    from generator.importer.recognise.import_context import ImportContext
    from generator.importer.recognise.recognise_tables import recognise_tables
    from generator.importer.recognise.table_identity import CountyIndex, GivenIdentity
    from generator.privacy.detectors.detect_personal_data import detect

    config, walked = county()
    knowledge = ImportContext(
        CountyIndex(config.catalogue.versions, walked.villages),
        hides=lambda value: bool(detect(value, offices=frozenset())),
    )
    understanding = recognise_tables(open_workbook(content, "账.xlsx")[0], GivenIdentity(), knowledge)
    return [
        *understanding.findings,
        *(finding for draft in understanding.drafts for finding in draft.findings),
    ]


def test_a_text_that_looks_like_a_formula_stays_a_text():
    content = text(changed(WRONG, 3, 3, "=HYPERLINK(1)"))

    book = opened(marked(content, "账.csv"))

    assert book.worksheets[1]["D4"].data_type == "s"
    assert not any(cell.data_type == "f" for row in book.worksheets[0] for cell in row)


def test_a_remark_on_a_row_a_column_or_a_merged_cell_finds_its_place():
    rows = [["青石村2026年3月财务收支"], HEADING, *ENTRIES, [None, "不知是什么"]]
    content = xlsx(rows, sheet="3月", merges=["A1:K1", "B6:D6"])
    findings = remarks_of(content, "账.xlsx")
    moved = [
        CellFinding(r.finding, r.sheet, cell) for r in findings[:1] for cell in ("6", "C", "C6", "B1", "")
    ]

    book = opened(marked_copy(content, open_workbook(content, "账.xlsx")[0], moved))

    noted = [cell.coordinate for row in book["3月"] for cell in row if getattr(cell, "comment", None)]
    assert noted == ["A1", "C2", "B6"]
    assert [row[2].value for row in book.worksheets[0].iter_rows(min_row=4)] == ["6", "C", "C6", "B1", None]


def test_a_workbook_that_cannot_be_edited_is_built_anew():
    def spoil(name: str, part: bytes) -> bytes:
        return part.replace(b"<fonts", b"<odd><fonts") if name == "xl/styles.xml" else part

    content = repacked(xlsx(WRONG, sheet="3月"), spoil)
    whole = xlsx(WRONG, sheet="3月")

    copy = marked_copy(content, open_workbook(whole, "账.xlsx")[0], remarks_of(whole, "账.xlsx"))

    assert opened(copy)["3月"]["H4"].fill.fgColor.rgb == RED
