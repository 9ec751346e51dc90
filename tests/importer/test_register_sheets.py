"""Lists of assets, contracts and resources go in as kept: what they lack is known or reckoned."""

from __future__ import annotations

from tests.support.importer.making import Rows, xlsx
from tests.support.importer.outcomes import errors, put, reported_codes


def first_record_and_errors(title: str, *rows: list[object]) -> tuple[dict[str, str], list[str]]:
    """Return the first record of a sheet of 竹园村, where there are no such lists yet, and its errors."""
    report = put(("表.xlsx", xlsx([[title], *rows])))
    return report.placed[0].rows()[0], errors(report)


def test_an_asset_list_needs_no_more_than_names_and_values():
    heading = ["序号", "资产名称", "规格型号", "购置日期", "原值（元）", "净值（元）"]
    title = "竹园村集体资产台账（2026年12月31日）"

    row, odd = first_record_and_errors(title, heading, [1, "抽水机", "五寸", "2021年5月", 3000, 1200])

    assert odd == []
    assert (row["主体"], row["购建年"], row["累计折旧"]) == ("村集体", "2021", "1800.00")


def test_a_contract_list_tells_owner_term_and_unit_in_its_own_words():
    heading = ["发包方", "承包人", "承包项目", "面积", "承包期限", "年承包费"]
    owner = "竹园村股份经济合作社"

    row, odd = first_record_and_errors(
        "竹园村2026年承包合同一览表", heading, [owner, "养殖户", "水塘", "8.5亩", "2023.1-2027.12", 3400]
    )

    assert odd == []
    assert (row["主体"], row["数量"], row["计量单位"]) == ("村集体", "8.5", "亩")
    assert (row["开始日"], row["到期日"]) == ("2023-01-01", "2027-12-31")


def test_a_term_in_years_alone_stays_as_it_is_written():
    heading = ["甲方", "乙方", "合同名称", "承包年限", "年承包费"]

    row, odd = first_record_and_errors(
        "竹园村2026年合同台账", heading, ["竹园村民委员会", "养殖户", "水塘", "5年", 3400]
    )

    assert odd == []
    assert (row["期限"], row["开始日"], row["主体"]) == ("5年", "", "村委会")


def test_a_monthly_rent_is_never_taken_for_that_of_a_year():
    heading = ["甲方", "承租人", "门面", "月租金"]

    _row, odd = first_record_and_errors(
        "竹园村2026年出租台账", heading, ["竹园村民委员会", "甲店", "1号", 500]
    )

    assert odd == ["D2:sheet-unit"]


def test_a_contract_without_a_number_keeps_the_one_that_it_had():
    heading = ["合同号", "甲方", "标的", "承包方", "年租金"]
    # The first is known since 2024, the others are new.
    rows: Rows = [[None, "村集体", "二组鱼塘", "二组养殖户", 18000], [None, "村集体", "荒坡", "甲", 100]]
    rows = [*rows, ["2026-01", "村集体", "门面", "乙", 200]]

    report = put(("合同.xlsx", xlsx([["青石村2027年合同台账"], heading, *rows])))

    assert [row["合同号"] for row in report.placed[0].rows()] == ["2024-03", "2027-01", "2026-01"]
    assert {"sheet-renumbered"} <= reported_codes(report)


def test_a_missing_part_of_a_sum_is_computed_and_reported():
    heading = ["甲方", "标的", "承包方", "面积（亩）", "单价", "本年应收", "已收"]

    report = put(
        ("合同.xlsx", xlsx([["竹园村2026年合同台账"], heading, ["村集体", "塘", "甲", 10, 80, 800, 300]]))
    )

    row = report.placed[0].rows()[0]
    assert (row["年租金"], row["欠收"]) == ("800.00", "500.00")
    assert "sheet-amount-reckoned" in reported_codes(report)


def test_a_computed_amount_below_its_column_s_minimum_is_left_empty():
    heading = ["资产名称", "原值（元）", "净值（元）"]
    title = "竹园村集体资产台账（2026年12月31日）"
    rows = [["抽水机", 3000, 3200], ["打谷机", 3000, 3000]]

    report = put(("资产.xlsx", xlsx([[title], heading, *rows])))

    assert [row["累计折旧"] for row in report.placed[0].rows()] == ["", "0.00"]


def test_a_title_with_another_kind_of_period_than_the_item_s_is_reported():
    title = ["青石村2026年下半年耕地地力保护补贴发放表"]

    report = put(("名单.xlsx", xlsx([title, ["姓名", "金额"], ["田某甲", 572]])))

    assert errors(report) == [":sheet-period-other"]


def test_a_sheet_that_only_explains_the_others_is_passed():
    heading = ["甲方", "标的", "承包方", "年租金"]
    table = [["竹园村2026年合同台账"], heading, ["村集体", "塘", "甲", 100]]

    report = put(("表.xlsx", xlsx([["填表说明"], ["每年报一次"]], sheet="说明", more={"合同": table})))

    assert errors(report) == []
    assert ("说明", "只有说明文字，没有表") in {
        (skipped.sheet, skipped.why) for _file, skipped in report.skipped
    }


def test_a_total_below_one_of_several_lists_may_be_that_of_all():
    title = ["青石村2026年第四季度高龄津贴发放名单"]
    rows = [["姓名", "金额"] * 2, ["田某甲", 100, "田某乙", 200], ["合计", 300]]

    report = put(("名单.xlsx", xlsx([title, *rows])))

    assert errors(report) == []


def test_an_entry_above_the_heading_is_never_left_out_unasked():
    title = ["竹园村2026年11月收支公开"]
    above = [["几号", "谁给的", "多少"], ["11月2日", "门面租金", 600]]
    below = [["日期", "用途", "金额", "经办人"], ["11月5日", "电费", 80, "甲"]]

    report = put(("账.xlsx", xlsx([title, *above, *below])))

    assert "3:sheet-table-above" in errors(report)
