"""A row goes in as one household, one claim or one year's rent only where the sheet leaves no doubt."""

from __future__ import annotations

from io import BytesIO

import pytest
from openpyxl import Workbook

from generator.read.formats.cells.row_words import Role
from tests.support.importer.columns import LAND, column, imported, rows_of, stops
from tests.support.importer.making import xlsx
from tests.support.importer.outcomes import put, reported_codes

WELFARE = "石桥村2026年10月低保公示名单"
DEBTS = "石桥村村集体2026年第四季度债权债务明细表"
CONTRACTS = "石桥村村集体2026年承包租赁合同台账"
TERM = "标的,承包方,开始日,到期日,面积（亩）,承包费,备注;鱼塘,某养殖场,2026-01-01,"


def test_a_row_that_is_not_one_household_stops_until_the_clerk_confirms_it():
    sheet = "姓名,组,与户主关系,金额;田某甲,一组,户主,420;李某乙,一组,配偶,400;田某丙,一组,子,300"
    file = ("表.xlsx", xlsx([[WELFARE], *rows_of(sheet)]))

    assert stops(put(file)) == ["A4:sheet-not-household"]
    assert stops(put(file, rows={("表.xlsx", "Sheet1", "A4"): Role.ENTRY})) == []


def test_a_list_of_one_row_for_each_recipient_goes_in_unasked():
    report = imported(LAND, "户主,一卡通账号,金额;田某甲,尾号1234,550;田某甲,尾号5678,330")

    assert stops(report) == []
    assert column(report, "金额") == ["550.00", "330.00"]


def test_groups_in_the_column_of_names_are_asked_about_once():
    report = imported(LAND, "序号,姓名,面积,金额;1,一组,50,5500;2,二组,30,3300;,合计,80,8800")

    assert stops(report) == ["B3:sheet-not-household"]


@pytest.mark.parametrize(("stated", "is_passed"), [(880, True), (990, False)])
def test_a_summary_sheet_is_passed_only_if_it_agrees_with_the_lists(stated: int, is_passed: bool):
    workbook, content = Workbook(), BytesIO()
    sheets = {
        "一组": "户主,面积,金额;田某甲,5,550;李某乙,3,330",
        "汇总": f"组别,户数,面积,金额;一组,2,8,{stated}",
    }
    for name, rows in sheets.items():
        sheet = workbook.create_sheet(name)
        for row in [[LAND], *rows_of(rows)]:
            sheet.append(row)
    workbook.save(content)

    assert stops(put(("表.xlsx", content.getvalue()))) == ([] if is_passed else [":sheet-summary-differs"])


def test_a_loan_in_the_section_of_claims_is_a_claim():
    sheet = "序号,种类,对方,事由,余额;一、债权;1,借款,某养殖场,周转,8000;二、债务;1,借款,信用社,修路,20000"
    report = imported(DEBTS, sheet)

    assert stops(report) == []
    assert column(report, "种类") == ["其他债权", "借款"]
    assert "sheet-loan-is-claim" in reported_codes(report)
    assert "sheet-heading-left" not in reported_codes(report)


def test_a_kind_of_debt_that_the_sheet_contradicts_is_asked_about():
    sheet = "种类,对方,事由,方向,余额;应收款,某养殖场,承包款,借,8000;应收款,某公司,承包款,贷,3000"
    assert stops(imported(DEBTS, sheet)) == ["A4:debt-side"]


@pytest.mark.parametrize(
    ("rest", "is_asked"),
    [
        ("2030-12-31,20,60000,", True),
        ("2030-12-31,20,12000,每亩每年600元", False),
        ("2026-12-31,20,12000,", False),
    ],
)
def test_a_rent_that_may_be_a_rate_or_for_the_whole_term_is_asked_about(rest: str, is_asked: bool):
    about_remark = [] if is_asked or rest.endswith(",") else ["G3:sheet-remarks-unread"]

    assert stops(imported(CONTRACTS, TERM + rest)) == ["F2:sheet-amount-meaning"] * is_asked + about_remark


def test_an_english_heading_keeps_its_unit_when_the_clerk_maps_it():
    answers = {"Handout(万元)": "金额", "Plot (ha)": "数量"}
    report = imported(LAND, "Name,Plot (ha),Handout (10k yuan);Li Mou,2,0.33", **answers)

    assert (column(report, "金额"), column(report, "单位")) == (["3300.00"], ["公顷"])


@pytest.mark.parametrize(
    "heading",
    ["Grant (fen)", "Grant (last year)"],
)
def test_no_amount_is_guessed_from_a_heading_whose_note_is_not_understood(heading: str):
    assert stops(imported(LAND, f"Name,{heading};Li Mou,285")) == ["B2:sheet-heading-unknown"]
