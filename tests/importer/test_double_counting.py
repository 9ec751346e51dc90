"""Money is counted once: not again as the other half of a transfer, a part, or a sum of two kinds."""

from __future__ import annotations

from generator.core.values.column_mapping import ColumnMapping
from generator.importer.import_results import ImportReport
from tests.support.importer.cash_books import BOOK, PLAIN, lines
from tests.support.importer.debts import DEBTS
from tests.support.importer.making import xlsx
from tests.support.importer.outcomes import errors, put
from tests.support.importer.sheets import cell, column, reading_in, sheet

LAND = ("石桥村村集体2023年资源登记簿", "序号|资源名称|类型|坐落|面积（亩）|经营方式")


def books(cash: str, *bank: str, **answers: str) -> ImportReport:
    """Return what becomes of a cash book with one entry and a bank book."""
    files = []
    for name, entries in (("现金", (cash,)), ("银行", bank)):
        rows = (f"石桥村村集体2026年10月{name}日记账", PLAIN, "10-01|上月结转|9000|", *entries)
        cells = [[cell(text) for text in row.split("|")] for row in rows]
        files.append((f"{name}.xlsx", xlsx([[_in_2023(value) for value in row] for row in cells])))
    values = {("类别", summary): kind for summary, kind in answers.items()}
    return put(*files, confirmed=ColumnMapping({}, values, {}))


def _in_2023(value: object) -> object:
    return value.replace("2026", "2023") if isinstance(value, str) else value


def test_an_entry_that_the_other_account_mirrors_is_asked_about():
    (error,) = errors(books("10-01|交镇三资代理中心||5000", "10-09|鱼塘承包费进账|5000|"))

    assert error.endswith("sheet-transfer-open")


def test_one_answer_settles_both_halves():
    report = books("10-18|交镇三资代理中心||5000", "10-19|鱼塘承包费进账|5000|", 交镇三资代理中心="内部转账")

    assert set(column(report, "类别")) == {"上月结转", *{"内部转账"}}


def test_plain_words_or_a_fortnight_between_make_equal_amounts_a_chance():
    assert errors(books("10-18|付保洁员工资||5000", "10-19|收鱼塘承包费|5000|")) == []


def test_an_unnumbered_row_of_a_register_that_sums_those_above_is_asked_about():
    rows = ("1|后山林地|林地|后山|300|自用", "2|前山林地|林地|前山|50|自用", "|林地面积|林地||350|")

    assert 5 in lines(
        sheet(*LAND, *rows, "3|机动地|耕地|一组|70|发包", "|全村土地|其他||420|"), "sheet-row-doubt"
    )


def test_claims_and_debts_are_read_back_apart_by_their_closing_balances():
    report = sheet(
        DEBTS,
        "序号|种类|对方|事由|期初余额|本期增加|本期减少|期末余额",
        "1|应收款|绿源公司|欠承包费|20000|15000|0|35000",
        "2|借款|农商行|修路贷款|300000|0|100000|200000",
    )

    assert [sums.result for sums in report.placed[0].verdict.tallies] == [35000, 200000]
    figures = reading_in(report).figures
    assert "欠别人 200,000 元" in figures
    assert "欠我们 35,000 元" in figures


def test_a_loan_whose_row_says_that_the_village_lent_it_is_asked_about():
    rows = ("1|借款|某专业户|村里借给周转|5000", "2|借款|农商行|借给村里修路|50000")

    assert lines(sheet(DEBTS, "序号|种类|对方|事由|期末余额", *rows), "debt-side") == [3]


NUMBERED = ("序号|日期|摘要|收入|支出", "|10月01日|上月结转|130396.47|", "1|10月12日|重阳节活动开支||1800")


DOUBTFUL_SUBROW = (*NUMBERED, "1-1|10月16日|付报刊费||400", "2|10月22日|付电费||700")


def test_the_total_settles_whether_a_subrow_counts():
    counted = sheet(BOOK, *DOUBTFUL_SUBROW, "||合计||2900")
    left_out = sheet(BOOK, *DOUBTFUL_SUBROW, "||合计||2500")

    assert column(counted, "支出") == ["", "1800.00", "400.00", "700.00"]
    assert column(left_out, "支出") == ["", "1800.00", "700.00"]


def test_one_answer_settles_a_deposit_booked_in_two_entries():
    rows = ("10-18|交信用社||3500", "10-19|甲场承包款|2000|", "10-19|乙场承包款|1500|")
    (error,) = errors(books(*rows))

    assert error.endswith("sheet-transfer-open")
    assert set(column(books(*rows, 交信用社="内部转账"), "类别")) == {"上月结转", "内部转账"}


def test_a_group_s_ledger_is_not_the_collective_s():
    report = sheet(BOOK, "核算单位：三组", PLAIN, "10月1日|上月结转|2000|", "10月5日|收鱼塘租金|800|")

    assert set(column(report, "主体")) == {"三组"}
