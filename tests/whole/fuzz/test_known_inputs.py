"""Small files that once crashed a reader, ended its process or kept it for minutes."""

from __future__ import annotations

from collections.abc import Callable
from decimal import Decimal
from functools import cache

import pytest

from generator.importer.documents.reading.text_source import read_source
from generator.importer.workbooks.open_file import open_workbook
from generator.read.formats.cells.grid import Merge
from generator.read.formats.cells.number_format import shown_in, shown_number
from tests.support.importer.making import xlsx, zipped
from tests.support.importer.making_ods import ods
from tests.support.importer.word_files import run, table, word_file
from tests.whole.fuzz.seeds import seeds_of
from tests.whole.fuzz.targets import TARGETS, archive_of, members_of

SHEET, SECOND, TEXTS = "xl/worksheets/sheet1.xml", "xl/worksheets/sheet2.xml", "xl/sharedStrings.xml"
DAMAGED, LARGE, BOMB = "sheet-damaged", "sheet-too-large", "sheet-bomb"
ONE = '<c r="A1"><v>1</v></c>'
WORD = "<table:table-cell><text:p>甲</text:p></table:table-cell>"
NEXT_SHEET = "</table:table><table:table>"


@cache
def _two_sheets() -> dict[str, bytes]:
    def with_format(workbook) -> None:
        workbook.active["A1"].number_format = '0"元"'

    return members_of(xlsx([[1, "甲"]], more={"乙": [[2]]}, after=with_format))


def sheet(rows: str, before: str = "", after: str = "") -> bytes:
    return f"<worksheet>{before}<sheetData>{rows}</sheetData>{after}</worksheet>".encode()


def book(parts: dict[str, bytes], old: str = "", new: str = "") -> bytes:
    members = {name: xml.replace(old.encode(), new.encode()) for name, xml in _two_sheets().items()}
    return zipped(members | parts)


def row(cells: str, repeat: int = 1) -> str:
    return f'<table:table-row table:number-rows-repeated="{repeat}">{cells}</table:table-row>'


def repeated(count: int, text: str = "") -> str:
    return WORD.replace("甲", text).replace(">", f' table:number-columns-repeated="{count}">', 1)


def nested(inside: str, depth: int, more_rows: str) -> str:
    for _level in range(depth):
        inside = f"<w:tbl><w:tr><w:tc>{inside}</w:tc></w:tr>{more_rows}</w:tbl>"
    return inside


def chain_of_notes() -> bytes:
    def mark(number: int) -> str:
        return f'<w:p><w:r><w:footnoteReference w:id="{number}"/></w:r></w:p>'

    notes = "".join(f'<w:footnote w:id="{number}">{mark(number + 1)}</w:footnote>' for number in range(500))
    return word_file(table("甲|乙"), mark(0), footnotes=notes)


FAR = sheet(f'<row>{ONE}<c r="XFD1048576"><v>1</v></c></row>')
# Each file with the finding that refuses it; "" if it is read.
FILES: dict[str, tuple[Callable[[], bytes], str]] = {
    "an endless row number.xlsx": (
        lambda: book({SHEET: sheet(f'<row>{ONE}<c r="F{"3" * 70}"><v>1</v></c></row>')}),
        DAMAGED,
    ),
    "a far cell in small letters.xlsx": (lambda: book({SHEET: FAR.replace(b"XFD", b"xfd")}), LARGE),
    "a cell that takes its place from a far row.xlsx": (
        lambda: book({SHEET: sheet(f'<row r="4000000000">{ONE}<c><v>1</v></c></row>')}),
        LARGE,
    ),
    "a row inside a row.xlsx": (
        lambda: book({SHEET: sheet(f'<row>{ONE}<c r="XFD1"/><row r="999999"><c><v>1</v></c></row></row>')}),
        DAMAGED,
    ),
    "a far cell in a sheet under another name.xlsx": (
        lambda: book({"xl/worksheets/other.xml": FAR}, "sheet1.xml", "OTHER.xml"),
        LARGE,
    ),
    "two sheets of one name.xlsx": (
        lambda: book(
            {SECOND: sheet('<row><c r="C9" s="1"><v>1</v></c></row>')}, 'name="乙"', 'name="Sheet1"'
        ),
        DAMAGED,
    ),
    "one sheet listed twice.xlsx": (lambda: book({}, "sheet2.xml", "sheet1.xml"), DAMAGED),
    "a format on a cell without a value.xlsx": (
        lambda: book({SHEET: sheet(f'<row>{ONE}<c r="C9" s="1"><v/></c></row>')}),
        "",
    ),
    "a count of texts that no memory holds.xlsx": (
        lambda: book({TEXTS: b'<sst uniqueCount="99999999999999"><si><t>a</t></si></sst>'}),
        DAMAGED,
    ),
    "a long text in every cell.xlsx": (
        lambda: book(
            {
                TEXTS: b"<sst><si><t>%s</t></si></sst>" % (b"a" * 1_000_000),
                SHEET: sheet('<row><c t="s"><v>0</v></c></row>' * 5000),
            }
        ),
        BOMB,
    ),
    "all columns hidden again and again.xlsx": (
        lambda: book({SHEET: sheet(f"<row>{ONE}</row>", '<col min="1" max="16384" hidden="1"/>' * 50_000)}),
        DAMAGED,
    ),
    "a link on an endless row number.xlsx": (
        lambda: book({SHEET: sheet(f"<row>{ONE}</row>", after=f'<hyperlink ref="A{"9" * 5000}"/>')}),
        "",
    ),
    "a wide row and a far row.ods": (
        lambda: ods([], more=row(repeated(16_000) + WORD) + row("", 1_000_000) + row(WORD)),
        LARGE,
    ),
    "a row that is there no times.ods": (lambda: ods([], more=row(repeated(10**10, "甲"), 0)), DAMAGED),
    "a cell outside all rows.ods": (
        lambda: ods([[1]], more='<table:table-cell office:value-type="float" office:value="1"/>'),
        DAMAGED,
    ),
    "columns without an end.ods": (
        lambda: ods([[1]], more='<table:table-column table:number-columns-repeated="16384"/>' * 50_000),
        "",
    ),
    "many sheets that are each just small enough.ods": (
        lambda: ods([], more=(row(repeated(1000, "甲"), 400) + NEXT_SHEET) * 500),
        LARGE,
    ),
    "a long text in every cell.ods": (lambda: ods([], more=row(repeated(1000, "a" * 500_000), 400)), BOMB),
    "notes on notes.docx": (chain_of_notes, DAMAGED),
}


@pytest.mark.parametrize("name", FILES)
def test_a_file_is_read_or_refused_by_every_reader(name: str):
    make, code = FILES[name]
    content = make()

    workbook, findings = open_workbook(content, name)

    assert [cell_finding.finding.code for cell_finding in findings] == ([code] if code else [])
    assert bool(workbook.grids) != bool(code)
    TARGETS[name.rpartition(".")[2]](content)


def test_a_merge_ends_at_the_edge_of_what_the_sheet_holds():
    merge = '<mergeCells><mergeCell ref="XFD1048576:A1"/></mergeCells>'

    workbook, _findings = open_workbook(book({SHEET: sheet(f"<row>{ONE}</row>", after=merge)}), "表.xlsx")

    assert workbook.grids[0].merges == (Merge(0, 0, 1, 1),)


def test_a_merged_cell_of_an_inner_table_is_read_once():
    below = "<w:tr><w:tc><w:tcPr><w:vMerge/></w:tcPr><w:p/></w:tc></w:tr>"

    (outer,) = read_source("表.docx", word_file(nested(f"<w:p>{run('修渠')}</w:p>", 4, below * 9)))

    assert outer.rows == (("修渠",),) * 10


@pytest.mark.parametrize(
    ("code", "shown"),
    [("0." + "0" * 30, "234.5" + "0" * 29), ("[>.]0.0", "234.5"), ("0" + "," * 50_000, "")],
    ids=["thirty decimals", "a condition without a number", "longer than any"],
)
def test_a_number_has_a_look_in_any_format(code: str, shown: str):
    assert shown_number(Decimal("234.5"), code).text == shown


def test_an_endless_display_is_no_number():
    assert shown_in("1" * 50_000 + "-1", Decimal(1)).digits == ""


@pytest.mark.parametrize("target", TARGETS)
def test_fuzzing_starts_from_inputs_that_are_read(target: str):
    for seed in seeds_of(target):
        TARGETS[target](seed)
        assert target == "formats" or open_workbook(archive_of(seed), f"表.{target}")[0].grids
