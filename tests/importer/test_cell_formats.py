"""What a cell shows is what is read: red ink, rounded products, months as numbers, results of formulas."""

from __future__ import annotations

import re
from typing import Any

import pytest
import xlwt
from openpyxl.formatting.rule import FormulaRule
from openpyxl.styles import Font

from tests.support.importer.making import repacked, text, xls, xlsx, zipped
from tests.support.importer.making_ods import MIME, ods_document
from tests.support.importer.reading import Read, read

TITLE = ["石桥村村集体2026年10月银行存款日记账"]
HEADING = ["日期", "摘要", "收入", "支出", "余额"]
SUBSIDY = [
    ["石桥村2026年第四季度耕地地力保护补贴公示表"],
    ["组别", "姓名", "补贴面积（亩）", "补贴标准", "金额"],
]
WELFARE = [["石桥村2026年10月农村低保对象公示"], ["组", "户主姓名", "保障人数", "金额", "起始年月"]]
SIGNS = ("sheet-red-negative", "sheet-reversal-positive")
ODS_STYLES = """<office:automatic-styles xmlns:number="urn:oasis:names:tc:opendocument:xmlns:datastyle:1.0">
<style:style style:name="font" style:family="table-cell">
<style:text-properties fo:color="#c9211e"/></style:style>
<style:style style:name="Red_20_ink" style:display-name="Red ink" style:family="table-cell">
<style:text-properties fo:color="#cc0000"/></style:style>
<number:number-style style:name="N1P0"><number:number/></number:number-style>
<number:number-style style:name="N1"><style:text-properties fo:color="#ff0000"/>
<style:map style:condition="value()&gt;=0" style:apply-style-name="N1P0"/></number:number-style>
<style:style style:name="minus" style:family="table-cell" style:data-style-name="N1"/>"""


def values(reading: Read, name: str) -> list[str]:
    return [record.cells[name] for record in reading.understanding.drafts[0].records]


def signs(reading: Read) -> list[str]:
    """Return the findings about signs, and the rows whose red amount is left in doubt."""
    records = reading.understanding.drafts[0].records
    doubts = [f"{record.row + 1}:in doubt" for record in records if record.red_column]
    return [remark for remark in reading.findings if remark.endswith(SIGNS)] + doubts


def ledger(summary: str, balances: tuple[Any, Any] = (None, None)) -> list[list[Any]]:
    return [
        TITLE,
        HEADING,
        ["2026-10-20", "付水泥款", None, 1600, balances[0]],
        ["2026-10-21", summary, None, 200, balances[1]],
    ]


def styled(rows: list[list[Any]], *cells: str, **style: Any) -> bytes:
    def after(book: Any) -> None:
        for cell in cells:
            for name, value in style.items():
                setattr(book.active[cell], name, value)

    return xlsx(rows, after=after)


def red(rows: list[list[Any]], *cells: str) -> bytes:
    return styled(rows, *cells, font=Font(color="FFFF0000"))


def old_red(rows: list[list[Any]], style: Any) -> bytes:
    rows = [*rows[:3], rows[3][:3]]
    return xls(rows, after=lambda book: book.get_sheet(0).write(3, 3, 200, style))


def open_red(rows: list[list[Any]], marks: dict[int, str], more: str = "") -> bytes:
    document = ods_document(rows, marks=marks, more=more)
    content = document.replace(b"<office:automatic-styles>", ODS_STYLES.encode())
    return zipped({"mimetype": MIME, "content.xml": content})


@pytest.mark.parametrize(
    "book",
    [
        lambda rows: old_red(rows, xlwt.easyxf("font: colour red")),
        lambda rows: old_red(rows, xlwt.easyxf(num_format_str="[Red]0.00")),
        lambda rows: open_red(rows, {3: "font"}),
    ],
    ids=["xls font", "xls format", "ods font"],
)
def test_a_red_figure_with_words_of_reversal_is_negative(book):
    reading = read(book(ledger("红字冲销多记水泥款")))

    assert (values(reading, "支出"), signs(reading)) == (["1600.00", "-200.00"], ["D4:sheet-red-negative"])


def test_a_negative_number_that_libreoffice_shows_red_without_its_minus_is_negative():
    rows = ledger("冲销")
    rows[3][3] = (-200, "200.00")

    reading = read(open_red(rows, {2: "minus", 3: "minus"}))

    assert (values(reading, "支出"), signs(reading)) == (["1600.00", "-200.00"], [])


@pytest.mark.parametrize(
    ("rows", "cells", "amount", "expected_signs"),
    [
        (ledger("付砂石款"), ["D3", "D4"], "200.00", []),
        (ledger("冲销多记水泥款"), ["D3", "D4"], "200.00", ["D4:sheet-reversal-positive"]),
        (ledger("冲销多记水泥款", (5000, 4800)), ["D4"], "200.00", ["D4:sheet-reversal-positive"]),
        (ledger("水泥款", (5000, 5200)), ["D4"], "-200.00", ["D4:sheet-red-negative"]),
        ([*ledger("水泥款"), ["合计", None, None, 1400]], ["D4"], "-200.00", ["D4:sheet-red-negative"]),
        ([*ledger("水泥款"), ["合计", None, None, 1800]], ["D4", "D5"], "200.00", ["4:in doubt"]),
    ],
)
def test_the_sheets_arithmetic_settles_red_ink_or_the_doubt_is_reported(rows, cells, amount, expected_signs):
    reading = read(red(rows, *cells))

    assert (values(reading, "支出")[-1], signs(reading)) == (amount, expected_signs)


RED_IF_MARKED = FormulaRule(formula=['RIGHT($B3,1)="*"'], font=Font(color="FF9C0006"))


@pytest.mark.parametrize(
    ("rows", "cells", "rule", "expected_signs"),
    [
        (ledger("付砂石款*"), "A3:E99", RED_IF_MARKED, ["3:in doubt", "4:in doubt"]),
        (ledger("付砂石款*"), "E3:E99", RED_IF_MARKED, []),
    ],
    ids=["rows", "other column"],
)
def test_amounts_that_a_rule_may_show_red_are_left_in_doubt(rows, cells, rule, expected_signs):
    reading = read(xlsx(rows, after=lambda book: book.active.conditional_formatting.add(cells, rule)))

    assert (values(reading, "支出"), signs(reading)) == (["1600.00", "200.00"], expected_signs)


@pytest.mark.parametrize(
    ("condition", "expected_signs"), [("formula-is([.$F3]=1)", ["3:in doubt", "4:in doubt"]), ("&lt;0", [])]
)
def test_a_red_rule_of_libreoffice_is_treated_alike(condition, expected_signs):
    space = 'xmlns:calcext="urn:org:documentfoundation:names:experimental:calc:xmlns:calcext:1.0"'
    rule = (
        f'<calcext:conditional-format {space} calcext:target-range-address="Sheet1.D3:Sheet1.D9">'
        f'<calcext:condition calcext:apply-style-name="Red ink" calcext:value="{condition}"/>'
        "</calcext:conditional-format>"
    )

    assert signs(read(open_red(ledger("付砂石款"), {}, more=rule))) == expected_signs


def with_results(content: bytes, result: bytes, *, is_marked: bool) -> bytes:
    def change(_name: str, part: bytes) -> bytes:
        part = re.sub(rb"</f><v ?/>|</f><v></v>", b"</f><v>" + result + b"</v>", part)
        return part if is_marked else part.replace(b'fullCalcOnLoad="1"', b"")

    return repacked(content, change)


@pytest.mark.parametrize(
    ("formula", "result", "is_marked", "is_refused"),
    [
        ("=PRODUCT(C3:D3)", b"0", True, True),
        ("=C3*D3", b"550", True, True),
        ("=C3*D3", b"605", True, False),
        ("=C3*D3-605", b"0", True, False),
    ],
)
def test_a_result_that_was_never_computed_is_not_believed(formula, result, is_marked, is_refused):
    content = xlsx([*SUBSIDY, ["一组", "田某甲", 5.5, 110, formula]])

    reading = read(with_results(content, result, is_marked=is_marked))

    assert ("E3:sheet-formula-uncounted" in reading.findings) == is_refused


def test_a_product_finer_than_a_fen_is_read_as_shown():
    rows = [*SUBSIDY, ["一组", "田某甲", 5.55, 109.37, 607.0035], ["二组", "李某丙", 3.3, 109.37, 360.921]]

    reading = read(styled(rows, "E3", "E4", number_format="0.00"))

    assert values(reading, "金额") == ["607.00", "360.92"]
    assert reading.tables


def test_a_product_that_is_shown_in_whole_yuan_is_asked():
    reading = read(styled([*SUBSIDY, ["二组", "李某丙", 3.3, 109.37, 360.921]], "E3", number_format="0"))

    assert "E3:cell-step" in reading.findings


@pytest.mark.parametrize("book", [xlsx, text])
def test_a_number_that_may_be_january_or_october_is_asked(book):
    assert "E3:sheet-month-unsure" in read(book([*WELFARE, ["一组", "田某甲", 2, 820, 2024.1]])).findings


def test_radicals_from_a_pdf_become_the_characters_that_they_look_like():
    reading = read(xlsx([*SUBSIDY, ["\u2f00组", "\u2ee2某\u2f04", 3, 110, 330]]))

    assert "一组,马某乙" in reading.lines(0)[0]


@pytest.mark.parametrize("book", [xlsx, text])
def test_a_picture_in_a_cell_is_left_out_and_reported(book):
    rows = [TITLE, [*HEADING[:4], "备注"], ["2026-10-20", "付水泥款", None, 1600, '=DISPIMG("ID_0A1B",1)']]

    reading = read(book(rows))

    assert (values(reading, "备注"), bool(reading.tables)) == ([""], True)
    assert ":sheet-pictures" in reading.findings


@pytest.mark.parametrize(("name", "is_quoted"), [("石乔村", True), ("田某乙", False)])
def test_an_unknown_village_is_named_even_in_a_list_of_persons(name, is_quoted):
    title = ["2026年第四季度耕地地力保护补贴公示表"]
    rows = [
        title,
        ["村", *SUBSIDY[1]],
        *([village, "一组", "田某甲", 3, 110, 330] for village in ("石桥村", name)),
    ]

    findings = read(xlsx(rows)).understanding.drafts[0].findings

    (message,) = [r.finding.message for r in findings if r.finding.code == "sheet-village-unknown"]
    assert (name in message) == is_quoted
