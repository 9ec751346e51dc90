"""Everyday shapes of one ledger: however a clerk lays it out, the same entries come out."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest

from tests.support.importer.making import Rows, xlsx
from tests.support.importer.outcomes import errors, put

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


SHAPES: dict[str, Rows] = {
    "days of the month alone": days(lambda day: int(day[8:])),
    "days as 十月九日": days(lambda day: {"09": "十月九日", "12": "十月十二日", "20": "十月二十日"}[day[8:]]),
    "signatures below": [
        TITLE,
        HEADING,
        *PLAIN,
        ["村委会主任：", None, "报账员：王某", None, "监委会主任："],
    ],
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


def test_a_sheet_without_a_table_may_say_that_there_was_nothing():
    report = put(("账.xlsx", xlsx([["青石村2026年11月财务收支"], ["本月无收支"]])))

    assert errors(report) == []
    assert [empty.draft.period.text for empty in report.nothing] == ["2026-11"]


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


def test_cash_and_bank_side_by_side_are_two_accounts_of_one_table():
    rows: Rows = [
        [None, None, "现金", None, None, "银行存款", None, None],
        ["日期", "摘要", *["收入", "支出", "余额"] * 2],
        ["10月9日", "收承包费", None, None, 650.4, 12000, None, 624903.18],
    ]

    (table,) = put(("账.xlsx", xlsx([TITLE, *rows]))).placed

    balances = [(record.cells["账户"], record.cells["结余"]) for record in table.draft.records]
    assert balances == [("现金", "650.40"), ("银行", "624903.18")]


def test_two_subsidies_in_one_list_are_reported_at_their_headings():
    title = ["青石村2026年第四季度耕地地力保护补贴公示"]
    rows = [["户主", "耕地补贴", "高龄津贴"], ["田某甲", 572, 100]]

    report = put(("名单.xlsx", xlsx([title, *rows])))

    assert errors(report) == ["B2:sheet-heading-unknown", "C2:sheet-heading-unknown"]


def test_amounts_of_no_account_beside_two_balances_are_reported_at_the_headings():
    rows: Rows = [
        ["日期", "摘要", "收入", "支出", "现金", "银行"],
        ["10月9日", "收承包费", 12000, None, 650.4, 624903.18],
    ]

    report = put(("账.xlsx", xlsx([TITLE, *rows])))

    assert errors(report) == ["E2:accounts-mixed", "F2:accounts-mixed"]
    assert report.placed == []
