"""A heading proposes what a column is; its cells and their arithmetic decide, or the clerk is asked once."""

from __future__ import annotations

import pytest

from generator.core.values.column_mapping import ColumnMapping
from tests.support.importer.columns import ASSETS, LAND, LIST, column, imported, rows_of, stops
from tests.support.importer.making import text, xlsx
from tests.support.importer.outcomes import put, reported_codes
from tests.support.importer.sheets import LEDGER


@pytest.mark.parametrize(
    "sheet",
    [
        "姓名,补贴金额,中央资金,省级资金;田某甲,550,500,50;李某乙,330,300,30",
        "姓名,中央资金,省级资金,合计;田某甲,500,50,550;李某乙,300,30,330",
    ],
)
def test_the_parts_of_an_amount_are_left_out_as_in_a_commit(sheet: str):
    report = imported(LIST, sheet)

    assert stops(report) == []
    assert column(report, "金额") == ["550.00", "330.00"]


@pytest.mark.parametrize(
    ("sheet", "paid"),
    [
        ("姓名,补贴金额,补发,合计;田某甲,500,50,550;李某乙,330,0,330", "合计"),
        ("姓名,面积,标准,应发金额,扣款,实发金额;田某甲,6,100,600,50,550;李某乙,3.3,100,330,,330", "实发金额"),
        ("姓名,合计,护理补贴,面积,标准,金额;田某甲,550,50,5,100,500;李某乙,330,30,3,100,300", "合计"),
    ],
)
def test_the_clerk_says_which_of_several_sums_was_paid(sheet: str, paid: str):
    answered = imported(LIST, sheet, **{paid: "金额"})

    assert stops(imported(LIST, sheet)) != []
    assert (stops(answered), column(answered, "金额")) == ([], ["550.00", "330.00"])


@pytest.mark.parametrize(
    ("sheet", "asked"),
    [
        ("姓名,应发金额,扣款,实发金额;田某甲,600,40,550;李某乙,330,,330", "D2:sheet-heading-twice"),
        ("姓名,金额,扣款;田某甲,600,50;李某乙,330,", "C2:sheet-column-matters"),
        ("姓名,确权面积,扣除面积,金额;田某甲,6,0.5,605;李某乙,4,1,330", "C2:sheet-column-matters"),
        ("姓名,家庭住址,金额;田某甲,石桥村一组,550;李某乙,青石村二组,330", "B2:sheet-column-matters"),
    ],
)
def test_figures_that_no_arithmetic_explains_make_one_question(sheet: str, asked: str):
    assert stops(imported(LIST, sheet)) == [asked]


def test_a_heading_that_may_be_a_name_is_answered_by_its_letter():
    sheet = "帮手,业主,金额;曹春花,冯满仓,550;袁保田,董小军,330"

    assert stops(imported(LIST, sheet)) == ["A2:sheet-heading-unknown", "B2:sheet-heading-unknown"]
    assert column(imported(LIST, sheet, (), B列="户主"), "户主") == ["冯满仓", "董小军"]


def test_parts_of_unknown_meaning_right_of_the_amount_are_asked_about():
    sheet = "姓名,金额,暂留,给付;田某甲,600,50,550;李某乙,330,,330"
    answered = imported(LIST, sheet, 给付="金额")

    assert "D2:sheet-column-matters" in stops(imported(LIST, sheet))
    assert (stops(answered), column(answered, "金额")) == ([], ["550.00", "330.00"])


def test_one_years_depreciation_is_not_guessed_to_be_all_of_it():
    assert column(imported(ASSETS, "名称,数量,原值,本年折旧;电脑,2,8000,800"), "累计折旧") == [""]


def test_a_deduction_is_never_guessed_to_be_the_amount():
    report = imported(LIST, "姓名,组别,扣款金额;田某甲,一组,50")

    assert "C2:sheet-heading-unknown" in stops(report)
    assert column(report, "金额") == [""]


def test_the_area_of_a_list_is_the_one_that_was_paid_for():
    sheet = "户主,补贴面积,承包面积,标准,补贴金额;田某甲,5.5,6,110,605;李某乙,3,4,110,330"
    report = imported(LAND, sheet)

    assert (stops(report), column(report, "数量")) == ([], ["5.5", "3"])


def test_two_columns_of_a_field_s_values_are_asked_about():
    heading = "名称,原值,使用状况,使用方式"

    assert stops(imported(ASSETS, f"{heading};烘干房,9000,闲置,出租")) == ["D2:sheet-heading-twice"]


def test_a_column_of_a_fields_values_is_that_field_whatever_its_heading():
    report = imported(ASSETS, "名称,原值,眼下;烘干房,9000,出租;仓库,800,闲置")

    assert column(report, "使用状况") == ["出租", "闲置"]


def test_a_column_that_counts_some_rows_in_another_unit_stops_the_import():
    report = imported(ASSETS, "名称,原值,币值;烘干房,18.5,万元;电脑,4200,元")

    assert stops(report) == ["C3:sheet-units-differ"]


def test_no_title_or_heading_scales_a_row_that_says_it_is_in_yuan():
    rows = "烘干房,18.5,万元;电脑,4200,元"

    titled = imported(ASSETS, f"单位：万元;名称,原值,币值;{rows}")
    headed = imported(ASSETS, f"名称,原值(万元),币值;{rows}")

    assert column(titled, "原值") == ["185000.00", "4200.00"]
    assert stops(headed) == ["B4:sheet-cell-unit"]


def test_names_of_villages_send_each_row_to_its_village():
    suffix = ""
    heading = "村组"
    report = imported(LIST, f"{heading},姓名,金额;石桥村{suffix},田某甲,550;青石村{suffix},李某乙,330")

    assert stops(report) == []
    assert [(p.draft.village.slug, len(p.draft.records)) for p in report.placed] == [
        ("shiqiao", 1),
        ("qingshi", 1),
    ]


def test_a_village_that_the_county_lacks_is_reported_at_its_row():
    report = imported(LIST, "所在村,姓名,金额;石桥村,田某甲,550;无名村,李某乙,330")

    assert stops(report) == ["A4:sheet-village-unknown"]


@pytest.mark.parametrize(
    ("heading", "usual", "state"),
    [("发放状态", "已发放", "发放失败"), ("发放状态", "已发放", "")],
)
def test_a_state_that_contradicts_payment_stops_at_its_row_and_is_quoted(
    heading: str, usual: str, state: str
):
    report = imported(LIST, f"姓名,金额,{heading};田某甲,150,{usual};李某乙,150,{state};王某丙,150,{usual}")

    assert stops(report) == ["C4:sheet-state"]
    assert any(
        f"「{state or '（空）'}」" in finding.finding.message for _file, finding in report.all_findings()
    )


@pytest.mark.parametrize("is_merged", [True, False])
def test_a_heading_of_three_rows_is_read_with_or_without_its_merges(is_merged: bool):
    title = ["石桥村股份经济合作社2026年资源性资产清查登记明细表"]
    rows = rows_of(
        "编号,资产名称,总面积(亩),未承包到户,,,已承包到户,备注;,,,面积(亩),出租经营,,面积(亩),;"
        ",,,,面积(亩),年租金(元),,;1,耕地,820,20,15,9000,800,;2,林地,400,100,,,300,"
    )
    merges = ["A2:A4", "B2:B4", "C2:C4", "D2:F2", "D3:D4", "E3:F3", "G3:G4", "H2:H4"]
    file = ("表.xlsx", xlsx([title, *rows], merges=merges)) if is_merged else ("表.csv", text([title, *rows]))

    report = put(file, confirmed=ColumnMapping({"总面积(亩)": "面积"}))

    assert (stops(report), column(report, "面积")) == ([], ["820", "400"])


def test_the_total_below_a_heading_of_several_parts_is_that_field():
    sheet = "项目名称,投资（万元）,,,完成情况;,合计,财政补助,村民自筹,;人饮管网改造,32.5,30,2.5,已完工"
    report = imported("石桥村村集体2026年衔接资金项目公示", sheet, ["A2:A3", "B2:D2", "E2:E3"])

    assert (stops(report), column(report, "预算")) == ([], ["325000.00"])


def test_the_national_list_of_farm_machines_goes_in():
    report = imported(
        "石桥村2026年第四季度农机购置补贴公示",
        "县,所在乡(镇),所在村组,购机者姓名,购买数量(台),单台销售价格(元),单台补贴额(元),总补贴额(元),状态;"
        "示范县,白云镇,石桥村一组,田某甲,2,2600,600,1200,已结算",
    )

    assert (stops(report), column(report, "金额"), column(report, "单位")) == ([], ["1200.00"], ["台"])


def test_a_guessed_heading_needs_a_value_that_fits():
    heading = "发包方全称"
    cell = "村委会"
    report = imported(
        "青石村村集体2026年合同台账", f"合同号,标的,承包方,年租金,{heading};2026-01,鱼塘,农资店,900,{cell}"
    )

    assert column(report, "主体") == ["村委会"]


CONTRACTS = "合同编号,主体,合同名称,承包方,标的物,面积,年租金;2026-01,村集体,租赁合同,农资店,门面,{area},900"


def test_a_quantity_keeps_its_unit_however_that_is_spelt():
    report = imported("石桥村2025年合同台账", CONTRACTS.format(area="80平方米"))

    assert stops(report) == []
    assert (column(report, "数量"), column(report, "计量单位")) == (["80"], ["平方米"])


def test_a_state_that_the_clerk_leaves_out_is_still_reported():
    report = imported(LIST, "姓名,金额,发放状态;田某甲,150,已发放;李某乙,150,发放失败", 发放状态="")

    assert stops(report) == []
    assert "sheet-state-passed" in reported_codes(report)


@pytest.mark.parametrize("parts", ["Q3金额,Q4金额", "已发金额,待发金额", "耕地补贴,高龄津贴"])
def test_a_total_that_includes_another_payment_is_not_the_list_s_amount(parts: str):
    report = imported(LAND, f"姓名,{parts},合计;田某甲,500,50,550;李某乙,300,30,330")

    assert "B2:sheet-heading-unknown" in stops(report)


@pytest.mark.parametrize(
    ("headings", "answer", "asked"),
    [
        ("生活补贴,护理费", "生活补贴", "C2:sheet-column-matters"),
        ("实发金额,另发护理费", "实发金额", "C2:sheet-column-matters"),
        ("补贴金额,补发", "补发", "B2:sheet-heading-twice"),
    ],
)
def test_an_answer_for_one_column_of_money_does_not_drop_the_other(headings: str, answer: str, asked: str):
    report = imported(LIST, f"姓名,{headings};田某甲,500,50;李某乙,300,70", (), **{answer: "金额"})

    assert stops(report) == [asked]


def test_of_two_amounts_the_question_offers_the_one_that_was_paid():
    report = imported(LIST, "姓名,实发金额,应发金额;田某甲,550,600;李某乙,330,330")

    assert stops(report) == ["B2:sheet-heading-twice"]


@pytest.mark.parametrize(
    ("headings", "answers", "asked"),
    [
        ("办公费,保洁费", {}, ["D2:sheet-heading-unknown", "E2:sheet-heading-unknown"]),
        ("支出,其他支出", {"其他支出": "支出"}, ["D2:sheet-heading-twice"]),
    ],
)
def test_no_reading_is_offered_that_loses_a_column_of_expenses(
    headings: str, answers: dict[str, str], asked: list[str]
):
    rows = "2026-10-05,鱼塘,600,,;2026-10-08,纸张,,80,;2026-10-12,十月份,,20,360"

    assert stops(imported(LEDGER, f"日期,摘要,收入,{headings};{rows}", (), **answers)) == asked


def test_an_area_in_an_unknown_unit_or_in_two_units_is_not_read_as_mu():
    title = "石桥村村集体2026年资源登记簿"

    assert stops(imported(title, "名称,类型,面积(ha);晒场,建设用地,2", (), **{"面积(ha)": "面积"})) == [
        "C2:sheet-unit"
    ]
    assert stops(imported(title, "名称,类型,亩,分;晒场,建设用地,1,8", 亩="面积")) == ["D2:sheet-unit"]
