"""Rates, units, remarks and section labels change what a figure means: each is followed, or asked about."""

from __future__ import annotations

import pytest

from generator.core.values.column_mapping import ColumnMapping
from generator.importer.import_results import ImportReport
from generator.read.formats.cells.row_words import Role
from tests.support.importer.columns import ASSETS, LAND, LIST, column, imported, rows_of, stops
from tests.support.importer.making import xlsx
from tests.support.importer.outcomes import put

CONTRACTS = "石桥村股份经济合作社2026年承包合同一览表"
RESOURCES = "石桥村股份经济合作社2026年资源登记簿"
DEBTS = "竹园村股份经济合作社2026年第四季度债权债务明细表"
WELFARE = "石桥村2026年第四季度低保公示"
BOOK = "石桥村股份经济合作社2026年10月财务收支明细"
MEANING = "sheet-amount-meaning"


def with_constants(title: str, sheet: str, **constants: str) -> ImportReport:
    return put(("表.xlsx", xlsx([[title], *rows_of(sheet)])), confirmed=ColumnMapping(constants=constants))


def test_a_rent_by_the_mu_is_the_price_and_the_years_rent_follows():
    heading = "租金（元/亩/年）"
    report = imported(CONTRACTS, f"标的,承包方,面积（亩）,{heading};荒坡,甲,2.5,800")

    assert (stops(report), column(report, "单价"), column(report, "年租金")) == ([], ["800.00"], ["2000.00"])


def test_a_figure_that_may_not_be_the_rows_amount_makes_one_question():
    assert stops(imported(CONTRACTS, "标的,承包方,租金,备注;门面,甲,900,按月交")) == [f"C2:{MEANING}"]


@pytest.mark.parametrize(
    ("title", "sheet", "heading", "name"),
    [
        (WELFARE, "组,户主,{};一组,田某甲,900", "本次实际救助金额", "金额"),
        (WELFARE, "户主,金额,{};田某甲,900,900", "本次救助标准", "标准"),
        (CONTRACTS, "标的,承包方,{};门面,甲,900", "年租金标准", "年租金"),
    ],
)
def test_figures_under_a_longer_heading_are_neither_guessed_nor_dropped(
    title: str, sheet: str, heading: str, name: str
):
    rows = sheet.format(heading)

    assert stops(imported(title, rows)) == ["C2:sheet-heading-unknown"]
    assert column(imported(title, rows, (), **{heading: name}), name) == ["900.00"]


def test_a_sound_amount_is_not_asked_about():
    report = imported(ASSETS, "名称,数量,单价,金额;电脑,3,300,900")

    assert (stops(report), column(report, "原值")) == ([], ["900.00"])


def test_an_area_in_another_unit_stops_the_import():
    report = imported(RESOURCES, "名称,类型,面积,单位;晒场,建设用地,1000,㎡")

    assert stops(report) == ["C2:sheet-unit"]


def test_a_repaid_debt_is_asked_about_until_it_is_taken_off():
    sheet = "种类,债权人,事由,金额,已还;应付款,甲公司,工程款,5000,3000"
    answered = imported(DEBTS, sheet, 已还="本期减少", 金额="期初余额")

    assert stops(imported(DEBTS, sheet)) == ["E2:sheet-column-matters"]
    assert stops(imported(DEBTS, sheet, 已还="本期减少")) == [f"D2:{MEANING}"]
    assert (stops(answered), column(answered, "期末余额")) == ([], ["2000.00"])


@pytest.mark.parametrize(
    "sheet",
    [
        "对方,事由,债权金额,债务金额;甲公司,租金,800,;乙公司,工程款,,500;合计,,800,500",
        "序号,对方,事由,金额;一,债权,,800;1,甲公司,租金,800;二,债务,,500;1,乙公司,工程款,500",
        "序号,对方,事由,金额;一,债权;1,甲公司,租金,800;二,债务;1,乙公司,工程款,500",
    ],
)
def test_claims_and_debts_stay_apart_whatever_constant_is_given(sheet: str):
    report = with_constants(DEBTS, sheet, 种类="应收款")

    assert (stops(report), column(report, "种类")) == ([], ["其他债权", "其他债务"])
    assert column(report, "期末余额") == ["800.00", "500.00"]


def test_a_caption_gives_its_kind_only_to_its_own_section():
    sheet = (
        "组,户主,金额;一、农村低保;一组,田某甲,420;二、特困人员;一组,李某乙,880;三、其他情况;二组,王某丙,300"
    )

    assert column(with_constants(WELFARE, sheet, 类别="临时救助"), "类别") == ["低保", "特困供养", "临时救助"]


def test_a_village_as_a_caption_gets_the_households_below():
    report = imported(LAND, "序号,户主,金额;石桥村;1,田某甲,300;青石村;2,李某乙,500")

    assert stops(report) == []
    assert [imported_table.draft.village.name for imported_table in report.placed] == ["石桥村", "青石村"]


def test_a_remark_that_denies_payment_stops_until_the_clerk_confirms_the_row():
    remark = "下季度补发"
    sheet = f"姓名,金额,备注;田某甲,300,;李某乙,500,{remark}"
    file = ("表.xlsx", xlsx([[LIST], *rows_of(sheet)]))

    assert stops(put(file)) == ["C4:row-unpaid"]
    assert stops(put(file, rows={("表.xlsx", "Sheet1", "C4"): Role.ENTRY})) == []


@pytest.mark.parametrize(("remark", "asked"), [("未付，挂账", ["E3:row-unpaid"]), ("余款未付", [])])
def test_a_ledgers_remark_stops_only_an_entry_that_was_not_paid(remark: str, asked: list[str]):
    report = with_constants(BOOK, f"日期,摘要,收入,支出,备注;2026-10-08,付修路款,,60,{remark}", 账户="银行")

    assert stops(report) == asked


def test_the_sums_of_groups_are_not_taken_for_groups():
    report = imported(LAND, "户主,金额,所在组合计;田某甲,300,800;李某乙,500,;王某丙,400,400")

    assert (stops(report), column(report, "组")) == (["C2:sheet-column-matters"], ["", "", ""])


@pytest.mark.parametrize(("day", "asked"), [("2026-06-20", ["C4:sheet-period-conflict"]), ("2027-01-04", [])])
def test_days_of_payment_are_asked_about_only_if_they_are_of_several_rounds(day: str, asked: list[str]):
    assert stops(imported(LIST, f"姓名,金额,发放时间;田某甲,300,2026-12-15;李某乙,500,{day}")) == asked


def test_one_crops_area_is_not_put_beside_the_money_for_all():
    sheet = "户主,水稻面积,水稻金额,玉米面积,玉米金额,合计金额;田某甲,4,400,2,160,560;李某乙,1,100,3,240,340"
    report = imported(LAND, sheet)

    assert (stops(report), column(report, "数量"), column(report, "金额")) == (
        [],
        ["", ""],
        ["560.00", "340.00"],
    )
