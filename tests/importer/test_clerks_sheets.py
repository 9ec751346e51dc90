"""Clerks' own sheets go in as they are: what they do not say is known, reckoned or asked once."""

from __future__ import annotations

import pytest

from generator.importer.import_results import ImportReport
from generator.importer.reports.import_report import report_lines
from generator.read.formats.csv_text import format_csv
from tests.support.importer.making import text, xlsx
from tests.support.importer.outcomes import constant_mapping, errors, put, reported_codes

TITLE = ["青石村2026年10月收支明细账"]
HEADING = ["日期", "凭证号", "摘要", "收入", "支出", "余额", "经手人"]
ROWS = [
    ["2026/10/1", None, "上月结转", None, None, 612903.18, None],
    ["2026/10/9", "记-001", "收一组山坪塘承包费", 12000, None, 624903.18, "向某甲"],
    ["2026/10/12", "记-002", "重阳节慰问老人41份", None, 2460, 622443.18, "牟某乙"],
    [None, None, "本月合计", 12000, 2460, 622443.18, None],
]
LEDGER = [
    "001,2026-10-01,,上月结转,村集体,银行,上月结转,,,612903.18,",
    "002,2026-10-09,记-001,收一组山坪塘承包费,村集体,银行,发包收入,12000.00,,624903.18,",
    "003,2026-10-12,记-002,重阳节慰问老人41份,村集体,银行,福利慰问,,2460.00,622443.18,",
]


def lines(report: ImportReport, number: int = 0) -> list[str]:
    """Return the rows of a table with their balances, of which the file leaves out the computed ones."""
    return format_csv(row.values() for row in report.placed[number].rows()).splitlines()


@pytest.mark.parametrize("name", ["收支明细账.xlsx", "收支明细账.csv"])
def test_a_monthly_ledger_goes_in_without_a_column_added(name: str):
    sheet = [TITLE, HEADING, *ROWS]
    content = xlsx(sheet) if name.endswith("x") else text(sheet, encoding="gbk")

    report = put((name, content))

    assert errors(report) == []
    assert lines(report) == LEDGER
    assert {"sheet-column-filled", "sheet-categories"} <= reported_codes(report)


def test_without_any_balance_to_begin_with_the_sheet_says_where_to_write_it():
    rows = [TITLE, HEADING[:5], ROWS[1][:5]]

    report = put(("账.xlsx", xlsx(rows)), confirmed=constant_mapping(主体="组级集体", 账户="现金"))

    assert errors(report) == ["2:opening-missing"]


def book(account: str, opening: float, *rows: list[object]) -> list[list[object]]:
    first = ["11月1日", None, "上月结转", None, None, opening]
    return [[f"青石村2026年11月{account}日记账"], HEADING[:6], first, *rows]


CASH = book("现金", 650.4, ["11月3日", "记-01", "收到备用金", 1000, None, 1650.4])
BANK = book("银行存款", 43627.81, ["11月3日", "记-01", "提取备用金", None, 1000, 42627.81])
BOOKS = [
    "001,2026-11-01,,上月结转,村委会,现金,上月结转,,,650.40,",
    "002,2026-11-03,记-01,收到备用金,村委会,现金,内部转账,1000.00,,1650.40,",
    "003,2026-11-01,,上月结转,村委会,银行,上月结转,,,43627.81,",
    "004,2026-11-03,记-01,提取备用金,村委会,银行,内部转账,,1000.00,42627.81,",
]


def test_the_cash_book_and_the_bank_book_of_a_month_are_one_period():
    workbook = xlsx(CASH, sheet="现金日记账", more={"银行存款日记账": BANK})

    for files in ([("日记账.xlsx", workbook)], [("现金.xlsx", xlsx(CASH)), ("银行.xlsx", xlsx(BANK))]):
        report = put(*files, confirmed=constant_mapping(主体="村委会"))

        assert errors(report) == []
        assert len(report.placed) == 1
        assert lines(report) == BOOKS


INCOME = [["日期", "收入项目", "金额"], ["10月9日", "收承包费", 12000], ["10月20日", "存款利息", 30]]
EXPENSE = [["日期", "支出项目", "金额"], ["10月12日", "重阳节慰问", 2460], ["10月15日", "付电费", 100]]
BOTH = [
    "001,2026-10-09,,收承包费,村集体,银行,发包收入,12000.00,,624903.18,",
    "002,2026-10-12,,重阳节慰问,村集体,银行,福利慰问,,2460.00,622443.18,",
    "003,2026-10-15,,付电费,村集体,银行,水电费,,100.00,622343.18,",
    "004,2026-10-20,,存款利息,村集体,银行,利息,30.00,,622373.18,",
]


def test_income_and_expense_in_two_tables_are_one_ledger():
    rows = [TITLE, ["一、收入"], *INCOME, ["二、支出"], *EXPENSE]
    report = put(("账.xlsx", xlsx(rows)), confirmed=constant_mapping(主体="村集体", 账户="银行"))

    assert errors(report) == []
    assert sorted(line[4:] for line in lines(report)) == sorted(line[4:] for line in BOTH)


@pytest.mark.parametrize(("last", "is_told"), [("10.3", True), ("10.13", False)])
def test_a_day_that_only_the_order_makes_the_thirtieth_is_told(last: str, is_told: bool):
    rows = [[day, *row[1:]] for day, row in zip(["10.1", "10.9", last], ROWS, strict=False)]

    report = put(("账.csv", text([TITLE, HEADING, *rows], encoding="gbk")))

    assert ("sheet-day-guessed" in reported_codes(report)) == is_told


def test_a_sheet_that_says_that_there_was_nothing_becomes_a_line_of_the_register():
    sheet = [["青石村2026年12月财务收支"], HEADING, ["本月无收支"]]

    report = put(("账.xlsx", xlsx(sheet)))

    assert errors(report) == []
    assert "sheet-nothing" in reported_codes(report)
    assert [skipped.register for skipped in report.nothing] == ["财务收支,2026-12,1,本期无,,,,,,,"]
    assert "财务收支,2026-12,1,本期无" in "\n".join(report_lines(report, is_dry=True))


def test_rows_with_the_newest_on_top_become_a_ledger():
    report = put(("账.xlsx", xlsx([TITLE, HEADING, *ROWS[2:0:-1]])))

    assert [line[4:] for line in lines(report)] == [line[4:] for line in LEDGER[1:]]
    assert "sheet-newest-first" in reported_codes(report)


def test_debit_and_credit_of_the_bank_are_put_on_the_village_s_sides():
    heading = ["日期", "凭证号", "摘要", "贷方金额", "借方金额", "余额"]

    for bank in (heading, ["日期", "凭证号", "摘要", "借方金额", "贷方金额", "余额"]):
        report = put(("账.xlsx", xlsx([TITLE, bank, *(row[:6] for row in ROWS[:3])])))

        assert lines(report) == LEDGER
        assert ("sheet-bank-sides" in reported_codes(report)) == (bank is heading)


@pytest.mark.parametrize(
    "rows",
    [
        [
            ["日期", "收支类型", "摘要", "金额"],
            ["10月9日", "收入", "利息", 30],
            ["10月12日", "支出", "电费", 100],
        ],
        [["日期", "摘要", "收支金额"], ["10月9日", "利息", 30], ["10月12日", "电费", -100]],
    ],
    ids=["a column says it", "signs say it"],
)
def test_income_and_expense_in_one_column_are_distinguished(rows: list[list[object]]):
    report = put(("账.xlsx", xlsx([TITLE, *rows])), confirmed=constant_mapping(主体="村集体", 账户="银行"))

    assert errors(report) == []
    assert [line.split(",")[7:10] for line in lines(report)] == [
        ["30.00", "", "612933.18"],
        ["", "100.00", "612833.18"],
    ]


def test_a_category_left_open_in_some_rows_follows_from_their_summaries():
    rows = [
        ["类别", *HEADING],
        *([word, *row] for word, row in zip(["上月结转", None, None], ROWS, strict=False)),
    ]

    report = put(("账.xlsx", xlsx([TITLE, *rows])))

    assert lines(report) == LEDGER
    assert "sheet-categories" in reported_codes(report)


def test_a_balance_that_the_sheet_lacks_is_computed_from_the_month_before():
    report = put(
        ("账.xlsx", xlsx([TITLE, HEADING[:5], *(row[:5] for row in ROWS[1:3])])),
        confirmed=constant_mapping(主体="村集体", 账户="银行"),
    )

    assert errors(report) == []
    assert [line.rsplit(",", 2)[1] for line in lines(report)] == ["624903.18", "622443.18"]


def test_a_group_that_is_written_once_holds_for_the_rows_below():
    rows = [["组", "姓名", "金额"], ["一组", "田某甲", 572], [None, "罗某乙", 220]]

    report = put(("名单.xlsx", xlsx([["青石村2026年第四季度耕地地力保护补贴公示"], *rows])))

    assert [row["组"] for row in report.placed[0].rows()] == ["一组", "一组"]
    assert "sheet-group-continued" in reported_codes(report)
