"""A figure of another time, or of several households, is not published as this period's or as one's."""

from __future__ import annotations

import pytest

from generator.core.values.period import Period
from generator.importer.recognise.table_identity import GivenIdentity
from tests.support.importer.cash_books import lines
from tests.support.importer.outcomes import errors, reported_codes
from tests.support.importer.sheets import LIST, column, sheet

BOOK = ("石桥村村集体2023年10月现金日记账", "日期|摘要|收入|支出")
ENTRIES = ("10月3日|收租金|5000|", "10月9日|付电费||800", "|本月合计|5000|800")
PAID = ("1|一组|田某明|550", "2|一组|王某顺|660")


def test_a_balance_of_an_earlier_day_is_not_taken_for_the_month_s_opening():
    assert lines(
        sheet(*BOOK, "|期初余额|20000|", "|1-9月累计|9000|700", *ENTRIES), "sheet-opening-earlier"
    ) == [3]


def test_a_first_row_that_is_brought_from_the_page_before_is_the_opening():
    rows = ("|承前页|||900", "10月3日|收租金|5000||5900", "11月9日|付电费||800|5100")
    report = sheet("石桥村村集体2023年10-11月现金日记账", f"{BOOK[1]}|余额", *rows)

    assert column(report, "结余") == ["900.00", "5900.00"]


def test_cash_and_bank_below_a_closing_are_its_parts():
    foot = ("|本月结余|24200|", "|其中：现金|200|", "|银行存款|24000|")

    assert column(sheet(*BOOK, "|上月结转|20000|", *ENTRIES, *foot), "结余")[-1] == "24200.00"


def test_a_rounded_opening_beside_its_exact_figure_is_asked_about():
    report = sheet(BOOK[0], "上期结余：4.86万元（48620.35元）", BOOK[1], *ENTRIES)

    assert lines(report, "sheet-figure-unread") == [2]


def test_a_total_that_holds_another_quarter_s_money_is_not_this_quarter_s():
    rows = ("1|一组|田某明|100|200|300", "2|一组|王某顺|250|300|550")

    assert errors(sheet(LIST, "序号|组|户主|第三季度|第四季度|合计", *rows)) != []
    assert errors(sheet(LIST, "序号|组|户主|第三季度补贴|第四季度补贴|合计", *rows)) != []


def test_a_note_s_sum_paid_in_all_is_held_against_the_rows():
    assert lines(sheet(LIST, "序号|组|户主|金额", *PAID, "本季度共发放3630元"), "sheet-total") == [5]


def test_a_month_s_rate_in_a_quarter_s_list_is_asked_about():
    report = sheet(
        LIST, "序号|组|户主|金额|备注", f"{PAID[0]}|每月550元", f"{PAID[1]}|每月220元", "合计|||1210|"
    )

    assert lines(report, "remark-differs") == [3]


def test_a_remark_that_takes_a_household_off_the_title_s_welfare_is_asked_about():
    remark = "特困供养"
    rows = (
        "序号|组|户主|保障人数|月保障金|备注",
        "1|一组|田某明|1|420|新增",
        f"2|一组|王某顺|1|900|{remark}",
    )

    assert [error.rpartition(":")[2] for error in errors(sheet("石桥村2026年11月低保对象公示", *rows))] == [
        "sheet-column-matters"
    ]


@pytest.mark.parametrize(
    ("row", "code"),
    [("||机动|150", "sheet-row-doubt"), ("3|一组|王某顺（玉米）|150", "sheet-not-household")],
)
def test_a_row_that_is_no_further_household_is_asked_about_once(row: str, code: str):
    rows = ("序号|组|户主|金额", "1|一组|田大明|550", "2|一组|王长顺|660", row.replace("某", "长"))

    report = sheet(LIST, *rows)

    assert lines(report, code) == [5]
    assert len(errors(report)) == 1


def test_two_rows_of_one_household_s_number_are_asked_about():
    rows = (
        "序号|户号|组|姓名|金额",
        "1|H01|一组|田大明|550",
        "2|H01|一组|李小兰|660",
        "3|H02|一组|王长顺|70",
    )

    assert lines(sheet(LIST, *rows), "sheet-not-household") == [4]


def test_a_rate_that_is_stated_above_the_table_is_not_the_amount():
    assert lines(sheet(LIST, "单位：元/月", "序号|组|户主|金额", *PAID), "sheet-amount-meaning") == [3]


def test_a_month_s_total_is_not_the_quarter_s_amount():
    rows = ("序号|组|户主|基本生活费|护理费|月合计", "1|一组|田某明|700|100|800", "2|一组|王某顺|700|250|950")

    assert lines(sheet(LIST, *rows), "sheet-amount-meaning") == [2]


def test_a_note_that_changes_what_the_figures_mean_stops_the_import():
    assert lines(
        sheet(LIST, "序号|组|户主|金额", *PAID, "注：面积以分计，10分为1亩"), "sheet-note-meaning"
    ) == [5]


def test_months_that_no_product_ties_to_the_amounts_are_asked_about():
    loose = sheet("石桥村2026年11月低保对象公示", "序号|组|户主|金额|发放月数", *(f"{row}|3" for row in PAID))
    remarked = sheet(LIST, "序号|组|户主|金额|备注", f"{PAID[0]}|每月，共3个月", f"{PAID[1]}|")

    assert lines(loose, "sheet-column-matters") == [2]
    assert lines(remarked, "remark-differs") == [3]


def test_a_village_on_the_wrong_side_of_its_debt_is_questioned():
    title, heading = "石桥村村集体2023年第四季度债权债务明细表", "序号|对方|借出方|事由|种类|金额"
    own_party = sheet(title, heading, "1|石桥村|某公司|工程款|应付款|900")
    lender = sheet(title, heading, "1|某农场|石桥村|周转|借款|300")

    assert (lines(own_party, "party-is-village"), lines(lender, "debt-side")) == ([3], [3])


@pytest.mark.parametrize(
    "title",
    ["2026年9、10月低保对象公示", "2026年8、10月低保对象公示"],
)
def test_a_list_of_two_periods_is_not_published_as_the_last_one_s(title: str):
    report = sheet(f"石桥村{title}", "序号|组|户主|金额", *PAID)

    assert [error.rpartition(":")[2][:12] for error in errors(report)] == ["sheet-period"]


def test_balances_of_a_day_before_the_title_s_period_stop_the_import():
    rows = ("截至2023年6月30日", "序号|种类|对方|事由|期末余额", "1|应付款|某公司|工程款|900")

    assert errors(sheet("石桥村村集体2023年第三季度债权债务明细表", *rows))[0].endswith(
        "sheet-period-conflict"
    )


def test_a_rent_in_grain_is_not_published_as_yuan():
    rows = (
        "合同编号|标的|承包方|开始日期|到期日期|年租金（斤稻谷）",
        "H1|水田|某农场|2021-01-01|2028-12-31|8000",
    )

    assert lines(sheet("石桥村村集体2023年承包合同台账", *rows), "sheet-heading-unknown") == [2]


def test_an_entry_that_moved_no_money_is_asked_about():
    entry = "计提折旧||125"
    assert lines(sheet(*BOOK, "|上月结转|900|", f"10月3日|{entry}"), "row-unpaid") == [4]


def test_claims_beside_debts_take_their_kind_from_the_heading_above():
    top = ("石桥村村集体2023年第三季度债权债务公开表", "债权|||债务||", "对方|事由|金额|对方|事由|金额")
    report = sheet(*top, "某农场|承包费|150|某公司|工程款|650")

    assert column(report, "种类") == ["其他债权", "其他债务"]


def test_a_column_that_says_which_debts_are_settled_is_not_dropped_unasked():
    rows = (
        "序号|种类|对方|事由|期末余额|是否结清",
        "1|应付款|甲厂|材料款|900|否",
        "2|应付款|乙店|灯款|70|是",
    )

    assert lines(sheet("石桥村村集体2023年第三季度债权债务明细表", *rows), "sheet-column-matters") == [2]


def test_a_rent_that_a_remark_counts_by_the_mu_is_asked_about():
    rows = (
        "合同编号|标的|承包方|开始日期|到期日期|年租金|备注",
        "H1|水田|某场|2021-01-01|2028-12-31|500|按亩计",
    )

    assert lines(sheet("石桥村村集体2023年承包合同台账", *rows), "sheet-amount-meaning") == [2]


def test_a_month_chosen_at_the_desk_overrules_an_old_title_with_a_warning():
    chosen = GivenIdentity(period=Period.parse("2023-10"), is_reviewed=True)

    report = sheet("石桥村村集体2023年9月现金日记账", BOOK[1], "|上月结转|100|", *ENTRIES, asked=chosen)

    assert report.placed[0].draft.period.text == "2023-10"
    assert "sheet-title-overruled" in reported_codes(report)
