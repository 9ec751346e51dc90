"""A column that no page shows, or a remark, may set some rows apart: the clerk is asked."""

from __future__ import annotations

import pytest

from generator.core.values.column_mapping import ColumnMapping
from tests.support.importer.cash_books import lines
from tests.support.importer.codes import codes
from tests.support.importer.debts import DEBTS
from tests.support.importer.outcomes import errors
from tests.support.importer.sheets import LIST, column, sheet

CONTRACTS = ("石桥村村集体2023年承包租赁合同一览表", "序号|项目|承包人|合同起止时间|年租金（元）|备注")


def test_assets_of_several_owners_are_asked_about():
    rows = ("1|办公楼|非经营性资产|1|90000|村集体", "2|卫生室|非经营性资产|1|8000|镇卫生院")

    report = sheet("石桥村村集体2023年固定资产台账", "序号|资产名称|类别|数量|原值|产权归属", *rows)

    assert "sheet-column-matters" in codes(report)


def test_an_area_in_mu_and_fen_is_not_read_as_mu():
    heading = "序号|资源名称|类型|坐落|面积（亩）|经营方式"

    report = sheet("石桥村村集体2023年资源登记簿", heading, "1|大鱼塘|水面|二组|12亩5分|发包")

    assert [error.partition(":")[0] for error in errors(report)] == ["E3"]


def test_a_month_s_end_from_which_the_next_balance_follows_is_the_opening():
    rows = ("|9月底结余|||130396.47", "10-09|收承包费|600||130996.47")

    report = sheet("石桥村村集体银行存款收支公开表", "日期|摘要|收入|支出|余额", *rows)

    assert column(report, "类别") == ["上月结转", "发包收入"]


def test_a_note_on_one_row_of_a_list_is_asked_about_whatever_it_says():
    assert "sheet-note-meaning" in codes(
        sheet(LIST, "序号|姓名|金额", "1|甲某一|300", "2|甲某二|400", "注：甲某二的钱还在镇上。")
    )


def test_claims_beside_debts_keep_their_sides():
    rows = ("对方|事由|应收|应付", "绿源公司|承包费|9000|", "文印店|印刷||3000")
    assert column(sheet(DEBTS, *rows), "种类") == ["其他债权", "其他债务"]


def test_one_kind_for_both_halves_of_a_sheet_of_claims_and_debts_is_asked_about():
    rows = ("对方|事由|金额|对方|事由|金额", "绿源公司|承包费|9000|文印店|印刷|3000")

    report = sheet(DEBTS, *rows, confirmed=ColumnMapping(constants={"种类": "应收款"}))

    assert lines(report, "debt-side")


@pytest.mark.parametrize("heading", ["总费用|财政补贴|合作社垫", "合计|财政补贴|个人承担"])
def test_a_cost_of_which_the_subsidy_is_one_part_is_not_published_as_the_subsidy(heading: str):
    report = sheet(LIST, f"序号|姓名|{heading}", "1|甲某一|400|320|80", "2|甲某二|600|480|120")

    assert errors(report) or column(report, "金额") == ["320.00", "480.00"]


def test_a_household_that_is_ticked_as_not_paid_is_asked_about():
    report = sheet(LIST, "序号|姓名|金额|已领|未领", "1|甲某一|300|√|", "2|甲某二|300||√")

    assert "sheet-state" in codes(report)


def test_a_ledger_that_begins_within_a_month_is_not_published_as_whole_months():
    rows = ("日期|摘要|收入|支出", "|上期结转|1000|", "9月28日|收租金|500|", "10月8日|付电费||400")

    assert codes(sheet("石桥村村集体银行收支表（2023年9月26日—10月25日）", *rows)) == ["sheet-part-months"]
    assert errors(sheet("石桥村村集体银行收支表（2023年9—10月）", *rows)) == []


@pytest.mark.parametrize(
    "rows",
    [
        ("序号|姓名|早稻||晚稻|", "||面积|金额|面积|金额", "1|甲某一|3|300|3|300", "2|甲某二|4|400|4|400"),
        ("序号|姓名|补贴金额|护理费", "1|甲某一|300|300", "2|甲某二|400|400"),
    ],
)
def test_two_sums_that_happen_to_be_equal_are_not_taken_for_one(rows: tuple[str, ...]):
    assert errors(sheet(LIST, *rows))


def test_a_contract_in_which_the_village_rents_is_asked_about():
    report = sheet(*CONTRACTS, "1|停车场|石桥村委会|2022.1.1-2026.12.31|3000|")

    assert lines(report, "party-is-village") == [3]


@pytest.mark.parametrize(("heading", "is_asked"), [("购机金额", True), ("奖励金额", False)])
def test_an_amount_that_its_heading_calls_no_benefit_is_asked_about(heading: str, is_asked: bool):
    assert bool(errors(sheet(LIST, f"序号|姓名|{heading}", "1|甲某一|300", "2|甲某二|400"))) is is_asked


def test_a_list_of_creditors_is_one_of_debts():
    title = "债务人"
    report = sheet(f"石桥村村集体2023年第四季度{title}明细表", "对方|事由|金额", "文印店|印刷|3000")

    assert column(report, "种类") == ["其他债权"]
