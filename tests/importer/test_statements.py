"""The statements of the accounting rules are read by their headings, and proved by their sums."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from generator.read.documents.document_yaml import rows_of
from tests.support.git.first_records import VILLAGE as NEW_VILLAGE
from tests.support.git.first_records import NewCounty
from tests.support.importer.statements import BALANCE, INCOME, read
from tests.support.importer.word_documents import open_texts


def test_both_sides_of_a_quarter_s_balance_sheet_fill_its_lists():
    item, statement = read(BALANCE)

    assert (item, statement.period and statement.period.text, open_texts(statement)) == (
        "interim_balance",
        "2026Q3",
        [],
    )
    assert [list(row.values()) for part in ("资产", "负债") for row in rows_of(statement.fields, part)] == [
        ["货币资金", "100.00", "140.00"],
        ["固定资产净值", "255.00", "240.00"],
        ["应付款项", "30.00", "20.00"],
    ]


def test_a_year_s_balance_sheet_in_ten_thousands_is_stored_in_yuan():
    item, statement = read(BALANCE.replace("9月30日", "12月31日").replace("单位：元", "单位：万元"))

    assert (item, statement.fields["年末资产总计"]) == ("balance_sheet", "3800000.00")


def test_the_year_s_column_is_taken_and_never_the_line_numbers_or_last_year_s():
    item, statement = read(INCOME)

    names = ("经营收入", "投资收益", "管理费用", "成员分配", "年末未分配收益")
    assert [statement.fields[name] for name in names] == ["900.00", "0.00", "120.00", "80.00", "700.00"]
    assert (item, open_texts(statement)) == ("distribution", [])


def test_a_quarter_s_income_keeps_both_columns():
    item, statement = read(INCOME.replace("2026年度", "2026年第三季度").replace("上年金额", "本季数"))

    assert (item, statement.fields["本期净收益"], statement.fields["本年累计净收益"]) == (
        "interim_income",
        "590.00",
        "780.00",
    )


@pytest.mark.parametrize(
    ("text", "why"),
    [
        (BALANCE.replace("3,140,100", "3,141,100"), "「流动资产合计」写的是 141.00，按各行算是 140.00"),
        (BALANCE.replace("存货,2,,", "存货,2,约五十,"), "有一格读不出是哪一项、多少钱"),
        (INCOME.replace("110,120", "110,121"), "「经营收益」写的是 780.00，按各行算是 779.00"),
        (INCOME.replace("三、", "别的收入,,,5\n三、"), "「别的收入」不是这张报表的项目"),
    ],
)
def test_a_sum_that_does_not_hold_or_a_figure_without_a_place_leaves_its_row_open(text: str, why: str):
    assert [line.why for line in read(text)[1].lines if line.disposition == "open"] == [why]


def test_the_day_on_which_a_plan_was_passed_is_not_its_period():
    text = INCOME.replace("收益及收益分配表", "2025年收益分配方案\n通过日期：2026年3月21日").replace(
        "2026年度", ""
    )

    item, statement = read(text)

    assert (item, statement.period and statement.period.text) == ("distribution", "2025")
    assert (statement.fields["通过日期"], statement.fields["净收益"]) == ("2026-03-21", "780.00")


def test_a_day_in_the_cell_of_the_owner_is_the_statement_s():
    assert read(BALANCE.replace("合作社,,2026", "合作社  2026"))[1].fields["截止日"] == "2026-09-30"


def test_no_figure_is_taken_from_a_sheet_that_names_two_units():
    statement = read(BALANCE.replace("资产负债表", "资产负债表（万元）"))[1]

    assert not any("资产" in name for name in statement.fields)


def test_a_committed_income_statement_gets_a_command_that_imports_it(tmp_path: Path):
    folder = "distribution"
    county = NewCounty(tmp_path)
    file = county.write(f"{NEW_VILLAGE}/{folder}/2026.csv", INCOME.replace("青石村", "柳树村"))
    (command,) = re.findall(r"cunwu (import .*) \[file-income-statement", county.run("check", file, code=1))

    county.run(*command.split())

    assert "780.00" in (county.root / NEW_VILLAGE / "interim_income/2026Q4.yaml").read_text("utf-8")


def test_a_result_with_a_dividend_needs_its_meeting_shares_and_rate(tmp_path: Path):
    county = NewCounty(tmp_path)

    report = county.run("import", county.write("../收益表.csv", INCOME.replace("青石村", "柳树村")), code=1)

    assert set(re.findall(r"--set (\w+)=…", report)) == {"通过日期", "通过会议", "份额总数", "每份分配"}


def test_the_only_column_of_an_annual_statement_is_not_filed_as_the_fourth_quarter_s(tmp_path: Path):
    county = NewCounty(tmp_path)
    assert "本年金额" in INCOME
    file = county.write("../收益表.csv", INCOME.replace("青石村", "柳树村").replace("本年金额", "本期金额"))

    county.run("import", file, "--item", "interim_income")

    stored = (county.root / NEW_VILLAGE / "interim_income/2026Q4.yaml").read_text("utf-8")
    assert re.findall(r"(\w+净收益): \D?([\d.]+)", stored) == [("本年累计净收益", "780.00")]
