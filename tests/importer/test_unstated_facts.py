"""What a sheet leaves unsaid is asked, not assumed: who owes, which year, whose book, for how long."""

from __future__ import annotations

import pytest

from tests.support.importer.cash_books import BOOK, lines
from tests.support.importer.outcomes import errors
from tests.support.importer.sheets import column, sheet

LET = ("石桥村村集体2023年承包合同台账", "合同编号|标的|承包方|开始日期|到期日期")
POND = "HT01|鱼塘|某养殖场|2021-01-01|2028-12-31"


def test_a_title_that_does_not_say_who_owes_gives_no_kind():
    title = "农户借款情况表"
    report = sheet(f"石桥村村集体2023年第四季度{title}", "序号|对方|事由|期末余额", "1|某养殖场|承包费|4000")

    assert [error.rpartition(":")[2] for error in errors(report)] == ["sheet-column-missing"]


def test_a_loan_under_a_heading_of_debtors_is_asked_about():
    rows = ("序号|种类|债务人|事由|期末余额", "1|借款|某养殖场|买种子|4000")

    assert lines(sheet("石桥村村集体2023年第四季度债权债务明细表", *rows), "debt-side") == [3]


def test_an_amount_due_beyond_a_year_s_rent_is_asked_about():
    report = sheet(LET[0], f"{LET[1]}|年租金|应收金额", f"{POND}|6000|18000")

    assert lines(report, "sheet-amount-meaning") == [2]


@pytest.mark.parametrize(
    "rows",
    [
        ("2023年1月31日", "日期|摘要|收入|支出|余额", "12月5日|收租金|3000||8000", "1月6日|付电费||500|7500"),
        ("2023年10-11月", "月|日|摘要|收入|支出|余额", "10|28|收租金|3000||8000", "|3|付电费||500|7500"),
    ],
)
def test_dates_that_have_lost_a_new_year_or_month_stop_the_import(rows: tuple[str, ...]):
    assert lines(sheet("石桥村村集体现金日记账", *rows), "sheet-days-turn-back") == [5]


def test_a_year_s_income_listed_before_its_expense_is_no_new_year():
    rows = ("日期|摘要|收入|支出", "1月1日|上年结转|900|", "12月5日|收租金|3000|", "1月6日|付电费||500")

    assert lines(sheet("石桥村村集体2023年现金日记账", *rows), "sheet-days-turn-back") == []


def test_an_import_says_that_it_has_masked_a_name():
    report = sheet(BOOK, "日期|摘要|收入|支出", "10-08|慰问癌症病人张大山||500", masks_names=True)

    assert column(report, "摘要")[-1] == "慰问癌症病人某某"
    assert "sheet-names-masked" in {
        r.finding.code for _file, r in (*report.all_findings(), *report.read_back())
    }


def test_rent_of_later_years_is_not_taken_for_arrears():
    report = sheet(LET[0], f"{LET[1]}|年租金|已收金额|未收金额", f"{POND}|5000|5000|35000")

    assert lines(report, "sheet-amount-meaning") == [2]


def test_a_year_s_rent_that_is_partly_paid_goes_in():
    report = sheet(LET[0], f"{LET[1]}|年租金|已收金额|未收金额", f"{POND}|5000|3000|2000")

    assert column(report, "本年应收") == ["5000.00"]


def test_a_loan_of_which_a_remark_says_that_it_was_repaid_is_asked_about():
    rows = ("序号|种类|债权人|事由|金额|还款情况", "1|借款|农商行|修路|100000|已还5万元")

    assert lines(sheet("石桥村村集体2023年第四季度债务明细表", *rows), "sheet-amount-meaning") == [2]


def test_land_that_is_not_let_is_not_called_idle():
    rows = ("序号|资源名称|类型|总面积（亩）|已发包面积|未发包面积", "1|茶园|园地|120|20|100")

    assert lines(sheet("石桥村村集体2023年资源登记簿", *rows), "sheet-amount-meaning") == [2]


def test_a_row_that_counts_several_households_is_asked_about():
    rows = ("序号|组别|户主|户数|金额", "1|一组|张大山|20|10000", "2|二组|李桂花|1|500")

    assert lines(sheet("石桥村2023年第三季度耕地地力保护补贴发放表", *rows), "sheet-not-household") == [3]
