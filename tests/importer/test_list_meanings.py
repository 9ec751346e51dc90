"""What a list's amounts cover, whether they were paid, and which group each household is in."""

from __future__ import annotations

import pytest

from generator.importer.import_results import ImportReport
from generator.read.grids.columns.payment_units import units_of_payment_rate
from generator.read.grids.heading.header_rows import HeadingLabel
from tests.support.importer.columns import LAND, LIST, column, imported, rows_of, stops
from tests.support.importer.making import xlsx
from tests.support.importer.outcomes import put, reported_codes

QUARTER = "石桥村2026年第四季度低保公示"


def messages(report: ImportReport) -> str:
    return "\n".join(cell_finding.finding.message for _file, cell_finding in report.all_findings())


def test_monthly_sums_in_a_quarter_s_list_are_filed_under_one_month():
    heading = "户月保障金额（元）"
    report = imported(QUARTER, f"户主,保障人口,{heading};田某甲,2,760;李某乙,1,430")

    assert [table.draft.period.text for table in report.placed] == ["2026-12"]
    assert column(report, "金额") == ["760.00", "430.00"]


@pytest.mark.parametrize("heading", ["本月发放金额", "12月补贴金额", "发放月数", "起始年月"])
def test_a_heading_that_names_the_month_is_not_a_rate(heading: str):
    assert units_of_payment_rate(HeadingLabel(0, "", heading)) == set()


@pytest.mark.parametrize(
    "sheet",
    [
        "姓名,面积,标准,金额,大豆奖励（元）,秸秆奖励（元）;田某甲,6,95,610,30,10;李某乙,4,95,380,,",
        "姓名,面积,标准,扣款,金额;田某甲,7,95,55,610;李某乙,4,95,,380",
    ],
)
def test_a_proved_supplement_costs_only_its_own_rows_their_rate(sheet: str):
    report = imported(LAND, sheet)

    assert stops(report) == []
    assert (column(report, "标准"), column(report, "金额")) == (["", "95.00"], ["610.00", "380.00"])


@pytest.mark.parametrize(
    "sheet",
    [
        "姓名,面积,标准,油菜加补金额,金额;田某甲,6,95,40,610;李某乙,4,95,0,390",
        "姓名,面积,标准,自筹资金,金额;田某甲,6,95,40,610;李某乙,4,95,10,390",
        "姓名,面积,标准,上年补贴（元）,金额;田某甲,6,95,40,610;李某乙,4,95,10,390",
    ],
)
def test_other_money_does_not_excuse_a_wrong_product(sheet: str):
    assert reported_codes(imported(LAND, sheet)) & {"product", "sheet-column-matters"}


def test_amounts_that_are_headed_as_proposed_wait_for_an_answer():
    sheet = "姓名,拟补贴金额;田某甲,150;李某乙,300"

    assert stops(imported(LIST, sheet)) == ["B2:sheet-heading-unknown"]
    assert stops(imported(LIST, sheet, 拟补贴金额="金额")) == []


def test_rows_that_are_all_proposed_are_not_paid():
    report = imported(LIST, "姓名,金额,状态;田某甲,150,拟发放;李某乙,300,拟发放")

    assert stops(report) == ["C3:sheet-state", "C4:sheet-state"]


@pytest.mark.parametrize(
    ("address", "group"),
    [("石桥村河东组", "河东组"), ("石桥村", "")],
)
def test_an_address_gives_its_own_row_a_group_of_this_village(address: str, group: str):
    heading = "区划地址"
    sheet = f"姓名,{heading},金额;田某甲,石桥村一组,150;李某乙,{address},300;向某丙,石桥村四组,90"

    assert column(imported(LIST, sheet), "组") == ["一组", group, "四组"]


def test_a_block_without_a_group_gets_one_warning():
    sheet = "序号,姓名,金额;一组,,;1,田某甲,150;2,李某乙,300;小计,,450;1,向某丙,90;2,冉某丁,70;小计,,160"
    findings = imported(LIST, sheet).all_findings()

    assert [
        cell_finding.cell
        for _file, cell_finding in findings
        if cell_finding.finding.code == "sheet-group-missing"
    ] == ["7"]


def test_a_second_row_of_headings_is_not_a_title():
    rows = rows_of("受助人姓名,打款总金额,经销门店备注;姓名,金额,备注;田某甲,150,;李某乙,300,")

    assert "sheet-words-unread" not in reported_codes(put(("表.xlsx", xlsx([[LIST], *rows]))))


def test_an_unknown_heading_is_quoted_unless_it_may_be_a_name():
    message_texts = messages(imported(LIST, "姓名,金额,代管,王小明;田某甲,150,甲,乙;李某乙,300,丙,丁"))

    assert "代管" in message_texts
    assert "王小明" not in message_texts


def test_a_home_in_another_village_gives_no_group():
    sheet = "姓名,家庭住址,金额;田某甲,石桥村一组,150;李某乙,外县某某村二组,300;向某丙,石桥村四组,90"

    assert column(imported(LIST, sheet), "组") == ["一组", "", "四组"]
