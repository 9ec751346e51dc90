"""Everyday shapes of one ledger: however a clerk lays it out, the same entries come out."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest

from tests.support.importer.making import Rows, xlsx
from tests.support.importer.outcomes import constant_mapping, errors, put

TITLE = ["青石村2026年10月财务收支明细"]
HEADING = ["日期", "凭证号", "摘要", "收入", "支出", "余额"]
# The village's collective had 612,903.18 in the bank at the end of September.
ENTRIES: list[tuple[str, str, str, float | None, float | None, float]] = [
    ("2026-10-09", "记-001", "收承包费", 12000, None, 624903.18),
    ("2026-10-12", "记-002", "重阳节慰问", None, 2460, 622443.18),
    ("2026-10-20", "记-003", "存款利息", 102.33, None, 622545.51),
]
PLAIN = [list(entry) for entry in ENTRIES]


def days(write: Callable[[str], Any]) -> Rows:
    return [TITLE, HEADING, *([write(row[0]), *row[1:]] for row in ENTRIES)]


def amounts(write: Callable[[float], Any]) -> Rows:
    rows = [[*row[:3], *(None if cell is None else write(cell) for cell in row[3:])] for row in ENTRIES]
    return [TITLE, HEADING, *rows]


def headed(*heading: str) -> Rows:
    return [TITLE, heading, *PLAIN]


def titled(*title: str) -> Rows:
    return [*([text] for text in title), HEADING, *PLAIN]


def spaced() -> Rows:
    return [row for entry in [TITLE, HEADING, *PLAIN] for row in (entry, [None])]


SHAPES: dict[str, Rows] = {
    "plain": [TITLE, HEADING, *PLAIN],
    "days as 10月9日": days(lambda day: f"{int(day[5:7])}月{int(day[8:])}日"),
    "days as 20261009": days(lambda day: day.replace("-", "")),
    "days of the month alone": days(lambda day: int(day[8:])),
    "days as 9日": days(lambda day: f"{int(day[8:])}日"),
    "amounts with signs": amounts(lambda amount: f"￥{amount:,.2f}"),
    "amounts with units": amounts(lambda amount: f"{amount}元"),
    "days as 26.10.09": days(lambda day: day[2:].replace("-", ".")),
    "days as 10/09/2026": days(lambda day: f"{day[5:7]}/{day[8:]}/{day[:4]}"),
    "days as 十月九日": days(lambda day: {"09": "十月九日", "12": "十月十二日", "20": "十月二十日"}[day[8:]]),
    "debit and credit": headed("日期", "凭证字号", "摘要", "借方金额", "贷方金额", "余额"),
    "other words": headed("记账时间", "凭证种类及号数", "经济业务内容", "收入额", "支出额", "账面余额"),
    "usual words put together": headed(
        "登记日期", "单据号", "款项来源及用途", "进账金额", "出账金额", "滚存余额"
    ),
    "one column with signs": [
        TITLE,
        ["日期", "凭证号", "摘要", "金额", "余额"],
        *([*row[:3], row[3] or -row[4], row[5]] for row in ENTRIES),
    ],
    "income and expense told apart": [
        TITLE,
        ["日期", "收入项目", "收入金额", "支出项目", "支出金额", "余额"],
        *(
            [row[0], row[2] if row[3] else None, row[3], row[2] if row[4] else None, row[4], row[5]]
            for row in ENTRIES
        ),
    ],
    "numbers with a mark": [TITLE, ["序号", *HEADING], *([f"{n}、", *row] for n, row in enumerate(PLAIN, 1))],
    "two dates": [TITLE, ["交易日期", "入账日期", *HEADING[1:]], *([row[0], *row] for row in PLAIN)],
    "spread headings": headed("日  期", "凭 证 号", "摘    要", "收  入", "支  出", "结  余"),
    "headings in lines": headed("日期", "凭证\n号", "摘要", "收入\n（元）", "支出\n（元）", "余额\n（元）"),
    "village and month in a second row": titled("财务收支公开表", "青石村　2026年10月　单位：元"),
    "a title in Chinese figures": titled("二〇二六年十月青石村收支表"),
    "a title with a point": titled("青石村（2026.10）收支明细"),
    "blank rows between": spaced(),
    "the heading again": [TITLE, HEADING, PLAIN[0], HEADING, *PLAIN[1:]],
    "page totals": [TITLE, HEADING, PLAIN[0], ["过次页", None, None, 12000, None, 624903.18], *PLAIN[1:]],
    "totals of month and year": [
        *[TITLE, HEADING, *PLAIN],
        ["本月合计", None, None, 12102.33, 2460, 622545.51],
        ["本年累计", None, None, 99102.33, 88460, 622545.51],
    ],
    "a note below": [TITLE, HEADING, *PLAIN, ["以上账目如有疑问请到村委会查询"]],
    "signatures below": [
        TITLE,
        HEADING,
        *PLAIN,
        ["村委会主任：", None, "报账员：王某", None, "监委会主任："],
    ],
    "columns for the files": [
        TITLE,
        [*HEADING, "附件张数", "发票号码", "经手人", "审批人签字"],
        *([*row, 2, "0123", "甲", "乙"] for row in PLAIN),
    ],
    "newest on top": [TITLE, HEADING, *PLAIN[::-1]],
}


@pytest.mark.parametrize("shape", SHAPES)
def test_the_same_entries_come_out_of_every_shape(shape: str):
    report = put(("账.xlsx", xlsx(SHAPES[shape])))

    assert errors(report) == []
    assert [
        (row["日期"], row["摘要"], row["主体"], row["账户"], row["收入"], row["支出"], row["结余"])
        for row in report.placed[0].rows()
    ] == [
        (
            day,
            description,
            "村集体",
            "银行",
            *("" if a is None else f"{a:.2f}" for a in (income, expense, balance)),
        )
        for day, _number, description, income, expense, balance in ENTRIES
    ]


def test_ditto_marks_stand_for_the_day_above():
    rows = [["2026-10-09", None, "买扫帚", None, 30, 612873.18], ["〃", None, "买灯泡", None, 20, 612853.18]]

    report = put(("账.xlsx", xlsx([TITLE, HEADING, *rows])))

    assert errors(report) == []
    assert [row["日期"] for row in report.placed[0].rows()] == ["2026-10-09", "2026-10-09"]


def test_a_sheet_without_a_table_may_say_that_there_was_nothing():
    report = put(("账.xlsx", xlsx([["青石村2026年11月财务收支"], ["本月无收支"]])))

    assert errors(report) == []
    assert [empty.draft.period.text for empty in report.nothing] == ["2026-11"]


def test_a_sum_in_words_below_a_list_is_no_person():
    title = ["青石村2026年第四季度耕地地力保护补贴发放花名册"]
    rows = [["田某甲", 572], ["合计人民币（大写）：伍佰柒拾贰元整"]]

    report = put(("名单.xlsx", xlsx([title, ["姓名", "金额"], *rows])))

    assert errors(report) == []
    assert len(report.placed[0].rows()) == 1


def test_a_longer_heading_is_matched_to_the_column_that_it_names():
    title = ["竹园村2026年资源登记簿"]
    heading = [
        "编号",
        "主体",
        "资源名称",
        "种类",
        "坐落",
        "面积（亩）",
        "已发包出去的",
        "自用面积",
        "闲置面积",
    ]
    row = ["R01", "村集体", "五组水塘", "水面", "五组", 10, 10, 0, 0]

    report = put(("资源.xlsx", xlsx([title, heading, row])))

    first_row = report.placed[0].rows()[0]
    assert (first_row["名称"], first_row["发包"], first_row["闲置"]) == ("五组水塘", "10", "0")
    assert "sheet-heading-likely" in {finding.finding.code for _file, finding in report.read_back()}


def test_the_later_of_two_category_words_counts():
    row = ["2026-10-09", None, "付村办公室电费", None, 30, 612873.18]

    report = put(("账.xlsx", xlsx([TITLE, HEADING, row])))

    assert report.placed[0].rows()[0]["类别"] == "水电费"


@pytest.mark.parametrize("heading_again", [True, False])
def test_a_row_below_a_caption_of_expenses_is_no_income(heading_again: bool):
    heading = ["日期", "摘要", "金额"]
    above = [
        ["青石村2026年10月收支公开"],
        *([["一、收入"], heading] if heading_again else [heading, ["一、收入"]]),
    ]
    below = [["二、支出"], *([heading] if heading_again else [])]
    income, expense = ["2026-10-09", "收承包费", 12000], ["2026-10-12", "付电费", 236.4]

    report = put(
        ("账.xlsx", xlsx([*above, income, *below, expense])),
        confirmed=constant_mapping(主体="村集体", 账户="银行"),
    )

    assert errors(report) == []
    assert [(row["收入"], row["支出"]) for row in report.placed[0].rows()] == [
        ("12000.00", ""),
        ("", "236.40"),
    ]


def test_a_total_on_top_is_no_mistake():
    report = put(("账.xlsx", xlsx([TITLE, HEADING, ["合计", None, None, 12102.33, 2460, None], *PLAIN])))

    assert errors(report) == []


def test_amounts_of_no_account_beside_two_balances_are_reported_at_the_headings():
    rows: Rows = [
        ["日期", "摘要", "收入", "支出", "现金", "银行"],
        ["10月9日", "收承包费", 12000, None, 650.4, 624903.18],
    ]

    report = put(("账.xlsx", xlsx([TITLE, *rows])))

    assert errors(report) == ["E2:sheet-accounts-mixed", "F2:sheet-accounts-mixed"]
    assert report.placed == []


def test_cash_and_bank_side_by_side_are_two_accounts_of_one_table():
    rows: Rows = [
        [None, None, "现金", None, None, "银行存款", None, None],
        ["日期", "摘要", *["收入", "支出", "余额"] * 2],
        ["10月9日", "收承包费", None, None, 650.4, 12000, None, 624903.18],
    ]

    (table,) = put(("账.xlsx", xlsx([TITLE, *rows]))).placed

    balances = [(record.cells["账户"], record.cells["结余"]) for record in table.draft.records]
    assert balances == [("现金", "650.40"), ("银行", "624903.18")]


def test_two_subsidies_in_one_list_are_reported_at_their_headings_and_give_no_row():
    title = ["青石村2026年第四季度耕地地力保护补贴公示"]
    rows = [["户主", "耕地补贴", "高龄津贴"], ["田某甲", 572, 100]]

    report = put(("名单.xlsx", xlsx([title, *rows])))

    assert errors(report) == ["B2:sheet-subsidies-mixed", "C2:sheet-subsidies-mixed"]
    assert report.placed == []
