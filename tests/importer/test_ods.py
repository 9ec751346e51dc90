"""OpenDocument workbooks are read as the .xlsx with the same cells would be."""

from __future__ import annotations

import pytest

from generator.importer.workbooks.open_file import open_workbook
from tests.support.importer.making import ENTRIES, HEADING, LEDGER, TITLE, changed, zipped
from tests.support.importer.making_ods import MIME, ods, ods_cell, ods_document
from tests.support.importer.reading import read

TABLE = [TITLE, HEADING, *ENTRIES]
PLACE = "qingshi/finance/2026-03"


def test_a_flat_document_is_read_too():
    mark = b'<office:document office:mimetype="application/vnd.oasis.opendocument.spreadsheet"'
    flat = ods_document(TABLE).replace(b"<office:document-content", mark)
    flat = flat.replace(b"</office:document-content", b"</office:document")

    assert read(flat, "账.fods").tables == {PLACE: list(LEDGER)}


@pytest.mark.parametrize(
    ("number", "shown", "amount"),
    [
        (30, "30.00万元", "300000.00"),
        (3, "3.0千元", "3000.00"),
        (300000, "30.0万元", "300000.00"),
        (312345, "31.2万元", "312345.00"),
        (1234.5, "¥1,234.50", "1234.50"),
        (-5, "(5.00)", "-5.00"),
        (0, "-", "0.00"),
        (0, "", "0.00"),
        (234, "贰佰叁拾肆元整", "234.00"),
    ],
)
def test_an_amount_is_worth_what_its_cell_shows(number: float, shown: str, amount: str):
    reading = read(ods(changed(TABLE, 3, 7, (number, shown))))

    assert reading.tables[PLACE][1].split(",")[7] == amount


@pytest.mark.parametrize(
    ("number", "shown", "code"),
    [
        (5, None, "sheet-shown-otherwise"),
        (35, "3角5分", "sheet-amount"),
        (380, "0.0万元", "sheet-shown-otherwise"),
    ],
)
def test_a_cell_that_shows_no_clear_amount_holds_the_table_back(number: float, shown: str | None, code: str):
    reading = read(ods(changed(TABLE, 3, 7, (number, shown))))

    assert f"H4:{code}" in reading.findings
    assert not reading.tables


def test_rows_that_are_struck_out_unseen_or_hidden_are_noticed():
    marks = {2: "struck", 3: "white", 4: 'table:visibility="collapse"'}

    [grid] = open_workbook(ods(TABLE, marks=marks), "账.ods")[0].grids

    assert ({row for row, _column in grid.struck}, {row for row, _column in grid.unseen}) == ({2}, {3})
    assert grid.hidden_rows == {4}


@pytest.mark.parametrize(
    ("cell", "code"),
    [
        ('<table:table-cell table:formula="of:=[.A1]"/>', "sheet-formula-uncounted"),
        (
            "<table:table-cell"
            ' xmlns:calcext="urn:org:documentfoundation:names:experimental:calc:xmlns:calcext:1.0"'
            ' office:value-type="string" calcext:value-type="error"><text:p>Err:502</text:p>'
            "</table:table-cell>",
            "sheet-cell-damaged",
        ),
    ],
)
def test_formulas_without_a_result_are_reported_at_their_cell(cell: str, code: str):
    row = "".join(map(ods_cell, [3, "2026-03-10", None, "买纸", "村集体", "银行", "办公费", None]))
    more = f"<table:table-row>{row}{cell}</table:table-row>"

    assert f"I6:{code}" in read(ods(TABLE, more=more)).findings


def test_a_conditional_format_that_strikes_out_is_noticed_with_its_range():
    space = 'xmlns:calcext="urn:org:documentfoundation:names:experimental:calc:xmlns:calcext:1.0"'
    more = (
        f'<calcext:conditional-format {space} calcext:target-range-address="Sheet1.A3:Sheet1.K5">'
        '<calcext:condition calcext:apply-style-name="struck"/></calcext:conditional-format>'
    )

    [grid] = open_workbook(ods(TABLE, more=more), "账.ods")[0].grids

    assert grid.struck_by_rule == ("A3:K5",)


def test_a_note_is_no_part_of_a_cell():
    noted = ods_document(TABLE).replace(
        "<text:p>修水渠".encode(),
        "<office:annotation><text:p>先问会计</text:p></office:annotation><text:p>修水渠".encode(),
    )
    reading = read(zipped({"mimetype": MIME, "content.xml": noted}), "账.ods")

    assert reading.tables == {PLACE: list(LEDGER)}
    assert reading.findings == [":sheet-notes"]


def test_a_cell_repeated_without_end_is_refused_at_once():
    bomb = (
        '<table:table-row table:number-rows-repeated="1000000"><table:table-cell '
        'table:number-columns-repeated="16000" office:value-type="float" office:value="1"/></table:table-row>'
    )

    assert read(ods(TABLE, more=bomb)).findings == [":sheet-too-large"]


def test_a_document_with_a_password_is_named():
    locked = b"<manifest><encryption-data/> opendocument.spreadsheet</manifest>"
    content = zipped({"mimetype": MIME, "META-INF/manifest.xml": locked, "content.xml": b"\x01\x02"})

    assert read(content).findings == [":sheet-password"]
