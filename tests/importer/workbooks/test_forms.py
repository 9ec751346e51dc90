"""Forms: the same ledger is read in whatever form a program saved it, and what is no table is named."""

from __future__ import annotations

import io
import re
import zipfile
from collections.abc import Callable
from datetime import date

import pytest
import xlwt
from xlwt import CompoundDoc

from generator.importer.workbooks.open_file import open_workbook
from tests.support.importer.making import ENTRIES, HEADING, LEDGER, TITLE, xls, xlsx, zipped
from tests.support.importer.reading import read

TABLE = [TITLE, HEADING, *ENTRIES]
PLACE = "qingshi/finance/2026-03"


def renamed(name_of: Callable[[str], str], words: dict[bytes, bytes] | None = None) -> bytes:
    """Return the ledger with its parts under other names, and with ``words`` exchanged in them."""
    with zipfile.ZipFile(io.BytesIO(xlsx(TABLE))) as archive:
        parts = {name: archive.read(name) for name in archive.namelist()}
    for old, new in (words or {}).items():
        parts = {name: part.replace(old, new) for name, part in parts.items()}
    return zipped({name_of(name): part for name, part in parts.items()})


def in_folder(folder: str) -> bytes:
    """Return the ledger with its parts in another folder than xl/."""
    return renamed(lambda name: name.replace("xl/", folder), {b"xl/": folder.encode()})


FORMS: dict[str, tuple[str, Callable[[], bytes]]] = {
    "backslashes in the names of its parts": ("账.xlsx", lambda: renamed(lambda n: n.replace("/", "\\"))),
    "parts in another folder": ("账.xlsx", lambda: in_folder("book/")),
}


@pytest.mark.parametrize("name", FORMS)
def test_the_ledger_is_read_whatever_the_form_of_its_file(name: str):
    file, make = FORMS[name]

    reading = read(make(), file)

    assert reading.tables == {PLACE: list(LEDGER)}
    assert reading.findings == []


def test_a_hidden_row_is_noticed_in_a_sheet_outside_the_folder_worksheets():
    words = {b"worksheets/": b"", b'<row r="4"': b'<row hidden="1" r="4"'}
    content = renamed(lambda name: name.replace("worksheets/", ""), words)

    workbook, _findings = open_workbook(content, "账.xlsx")

    assert workbook.grids[0].hidden_rows == {3}


@pytest.mark.parametrize(("number", "hides_year"), [(31, False), (58, True)])
def test_a_date_in_a_built_in_chinese_format_is_read_from_an_old_workbook(number: int, hides_year: bool):
    book = xlwt.Workbook()
    book.add_sheet("账").write(0, 0, date(2026, 3, 5), xlwt.easyxf(num_format_str="M/D/YY"))
    # The cell's style is the record XF, which has the numbers of its font and its format. M/D/YY is 14.
    stream, count = re.subn(
        rb"(\xe0\x00\x14\x00..)\x0e\x00", lambda style: style[1] + bytes((number, 0)), book.get_biff_data()
    )
    assert count == 1
    buffer = io.BytesIO()
    CompoundDoc.XlsDoc().save(buffer, stream)

    workbook, _findings = open_workbook(buffer.getvalue(), "账.xls")

    cell = workbook.grids[0].rows[0][0]
    assert (cell.day, cell.is_rounded) == (date(2026, 3, 5), hides_year)


def test_chinese_that_was_kept_as_western_letters_is_put_right_and_reported():
    scrambled = [
        [cell.encode("gbk").decode("latin-1") if isinstance(cell, str) else cell for cell in row]
        for row in TABLE
    ]

    reading = read(xls(scrambled), "账.xls")

    assert reading.tables == {PLACE: list(LEDGER)}
    assert reading.findings == [":sheet-unscrambled"]


NAMED: dict[str, tuple[str, bytes, str]] = {
    "the mark of an open workbook": ("~$账.xlsx", b"\x05Clerk" + b" " * 160, "记号"),
    "an XML table of 2003": (
        "账.xls",
        b'<?xml version="1.0"?><Workbook xmlns="urn:schemas-microsoft-com:office:spreadsheet"/>',
        "Excel 2003",
    ),
    "a web page in one file": (
        "账.xls",
        b"MIME-Version: 1.0\r\nContent-Type: multipart/related; boundary=x\r\n",
        "MHTML",
    ),
    "a workbook of before 1997": ("账.xls", b"\x09\x00\x04\x00\x02\x00\x10\x00", "Excel 97 以前"),
    "an OFD": ("账.ofd", zipped({"OFD.xml": b"<OFD/>"}), "OFD"),
    "a text document of LibreOffice": (
        "账.odt",
        zipped({"mimetype": b"application/vnd.oasis.opendocument.text", "content.xml": b"<a/>"}),
        "ODF",
    ),
}


@pytest.mark.parametrize("name", NAMED)
def test_a_file_that_is_no_table_is_called_by_its_name(name: str):
    file, content, word = NAMED[name]

    _workbook, [finding] = open_workbook(content, file)

    assert word in finding.finding.message


def test_the_mark_of_an_open_workbook_has_words_of_its_own():
    assert read(b"\x05Clerk", "~$账.xlsx").findings == [":sheet-open-mark"]
