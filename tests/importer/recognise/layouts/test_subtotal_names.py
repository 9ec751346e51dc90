"""What a total's label, an indent or a remark says of the rows is heeded, or the clerk is told."""

from __future__ import annotations

import io

import openpyxl
import pytest
from openpyxl.styles import Alignment

from generator.importer.import_results import ImportReport
from generator.read.formats.cells.row_words import Role
from tests.support.importer.codes import codes
from tests.support.importer.debts import DEBTS
from tests.support.importer.outcomes import errors, put
from tests.support.importer.sheets import LEDGER, LIST, PLAIN, cell, column, sheet

OWED = "序号|单位或个人|事由|金额"
CLAIM, OWING = "1|绿源公司|承包费|9000", ("2|路桥公司|修路|6000", "3|文印店|印刷|3000")
PAID = "序号|姓名|金额"
FIRST, SECOND = ("1|甲某一|300", "2|甲某二|400"), ("3|甲某三|350", "4|甲某四|350")


def test_a_total_of_debts_ends_the_heading_of_claims():
    report = sheet(DEBTS, OWED, "一、债权", CLAIM, "债权合计|||9000", *OWING, "债务合计|||9000")

    assert column(report, "种类") == ["其他债权", "其他债务", "其他债务"]


def test_a_total_that_contradicts_its_heading_is_asked_about_until_the_clerk_answers():
    rows = (DEBTS, OWED, "应收款", *OWING, "应付款合计|||9000")

    assert codes(sheet(*rows)) == ["sheet-total-name"]
    assert column(sheet(*rows, rows={("表.xlsx", "", "D6"): Role.TOTAL}), "种类") == ["应收款", "应收款"]


def test_rows_below_the_total_of_a_heading_are_asked_about():
    report = sheet(DEBTS, OWED, "应收款", CLAIM, "应收款合计|||9000", *OWING)

    assert codes(report) == ["sheet-total-name"]


def test_households_are_of_the_group_that_their_subtotal_names():
    report = sheet(LIST, PAID, *(), *FIRST, "一组小计||700", *SECOND, "二组小计||700", "合计||1400")

    assert column(report, "组") == ["一组", "一组", "二组", "二组"]


def test_households_above_another_village_s_subtotal_go_to_that_village():
    report = sheet(LIST, PAID, *FIRST, "石桥村小计||700", "3|甲某三|700", "竹园村小计||700", "合计||1400")

    assert errors(report) == []
    assert sorted(len(imported.rows()) for imported in report.placed) == [1, 2]


@pytest.mark.parametrize(
    ("label", "code"), [("缓发小计", "sheet-total-name"), ("外来户小计", "sheet-total-words")]
)
def test_a_subtotal_in_other_words_is_not_passed_in_silence(label: str, code: str):
    assert codes(sheet(LIST, PAID, *FIRST, "小计||700", *SECOND, f"{label}||700")) == [code]


PARTS = ("10-09|米||600", "10-09|油||500", "10-09|水果||400")


def indented(*rows: str) -> ImportReport:
    """Return what becomes of a ledger whose rows below the first entry are indented by their style."""
    workbook, saved = openpyxl.Workbook(), io.BytesIO()
    for number, row in enumerate((LEDGER, PLAIN[0], *rows), start=1):
        workbook.active.append([cell(text) for text in row.split("|")])
        workbook.active.cell(number, 2).alignment = Alignment(horizontal="left", indent=int(number > 3))
    workbook.save(saved)
    return put(("表.xlsx", saved.getvalue()))


def test_indented_rows_that_add_up_are_parts_and_those_that_do_not_are_asked_about():
    assert column(indented("10-09|重阳节活动||1500", *PARTS), "结余")[-1] == "128896.47"
    assert codes(indented("10-09|重阳节活动||1500", PARTS[0])) == ["sheet-row-doubt"]
    assert codes(sheet(LEDGER, PLAIN[0], "10-09|重阳节活动||1500", "10-09|　米||600")) == ["sheet-row-doubt"]


@pytest.mark.parametrize(("remark", "expected"), [("共900元", ["remark-differs"]), ("全年共1200元", [])])
def test_a_remark_with_another_sum_than_the_row_s_is_asked_about(remark: str, expected: list[str]):
    report = sheet(LIST, f"{PAID}|备注", f"1|甲某一|300|{remark}", "2|甲某二|400|", "合计||700|")

    assert [error.partition(":")[2] for error in errors(report)] == expected
