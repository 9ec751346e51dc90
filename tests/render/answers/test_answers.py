"""An answer says no more than the records prove, says what it leaves out, and opens its pages."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest

from generator.core.config.catalogue.schemas import load_item
from generator.core.values.finding import SetupError
from generator.render.answers.village_answers import item_answers, village_answers, year_answers
from tests.support.pages.drawing import LEDGER, SmallCounty, page_at
from tests.support.pages.parsing import Parsed

WELLS = """\
name: wells
title: 集体供水
fields:
  - {name: 组, type: string, role: lead, constraints: {required: true}}
  - {name: 状态, type: string, constraints: {enum: [已交, 未交]}}
  - {name: 水费, type: number, unit: 万元, role: amount}
  - {name: 数量, type: number}
  - {name: 单位, type: string, role: measure}
  - {name: 户数, type: integer, unit: 户}
disclosure:
  category: assets
  question: 各组交多少水费？
  layout: list
  cadence: monthly
  applies_to: [village]
"""
HEAD = "组,状态,水费,数量,单位,户数\n"


def wells(county: SmallCounty, answer: str, months: dict[str, str]):
    county.write("schemas/wells.yaml", WELLS + (f"  answers:\n    fee: {answer}\n" if answer else ""))
    for month, rows in months.items():
        county.put(f"wells/2026-{month}.csv", HEAD + rows)
    return item_answers(county.book(), "wells")[0]


SUM = '{say: "共 {水费:sum}。"}'
UNPAID = '{where: {状态: [未交]}, say: "未交 {count}。", none: 都交了。}'


@pytest.mark.parametrize(
    ("answer", "rows", "expected"),
    [
        ('{say: "用水 {数量:sum}。"}', "一组,,,1,吨,\n二组,,,2,桶,\n", "集体供水共 2 条。"),
        (UNPAID, "一组,已交,,,,\n", "都交了。"),
        (UNPAID, "一组,已交,,,,\n二组,,,,,\n", "表中信息不全，无法确定。有 1 行没有写「状态」。"),
    ],
)
def test_a_sentence_is_said_only_as_far_as_the_cells_prove_it(county, answer: str, rows: str, expected: str):
    assert wells(county, answer, {"09": rows}).with_details == f"2026年9月，{expected}"


def test_a_year_s_sum_names_its_months_and_those_that_it_leaves_out(county):
    months = {"02": "一组,,1,,,\n", "03": "一组,,二,,,\n", "04": "一组,,4,,,\n", "05": "一组,,8,,,\n"}

    answer = wells(county, '{over: year, say: "共 {水费:sum}。"}', months)

    assert answer.with_details == "2026年2月、4至5月，共 13 万元。"
    assert answer.remarks == ("2026年3月 集体供水待更正，未计入。",)


def test_one_of_several_files_of_a_period_is_not_given_for_the_whole(county):
    answer = wells(county, SUM, {"09--east": "一组,,1,,,\n", "09--west": "一组,,1,,,\n二组,,2,,,\n"})

    assert answer.with_details == "2026年9月（第 1 份），共 1 万元。"
    assert answer.remarks == ("这一期有 2 张表，这里只算其中一张。",)


def test_search_is_offered_a_list_s_sums_only_during_its_display(county):
    county.put_private(
        "subsidy/2026Q3--elderly.csv", "编号,组,户主,数量,单位,标准,金额,备注\n001,一组,田某甲,3,月,50,150,\n"
    )
    county.register("subsidy,2026Q3--elderly,1,公开,会计,监委会,2026-10-05,2026-10-09,2026-10-16,公开栏,")

    during, after = (village_answers(county.book(date(2026, 10, day))) for day in (14, 30))

    assert [(answer.value, answer.url) for answer in during if answer.item == "subsidy"] == [
        (150, "liuhe/subsidy/")
    ]
    assert "subsidy" not in {answer.item for answer in after}


@pytest.mark.parametrize(
    ("answer", "key", "problem"),
    [
        ('{say: "{电费:sum}"}', "say", "没有「电费」这一列"),
        ('{say: "{水费:mean}"}', "say", "「水费」不能算 mean；这里可以写：sum、largest"),
        ('{say: "{组:sum}"}', "say", "「组」不能算 sum"),
        ('{say: "{year:sum}"}', "say", "「year」不能算 sum；请去掉「:sum」"),
        ('{say: "{水费"}', "say", "大括号要成对"),
        ('{over: year, say: "{户数:sum}"}', "say", "「户数」不能算 sum"),
        ("{where: {状态: [缓交]}, say: 有}", "where.状态", "「状态」这一列没有「缓交」"),
        ("{each: 村, say: 有}", "each", "没有「村」这一列"),
        ("{say: 有, heading: 共, figure: 组}", "figure", "没有「组」这一列数字"),
        ("{say: 有, sum: 水费}", "sum", "不认识「sum」"),
        ("{asked: [多少]}", "say", "缺少「say」"),
    ],
)
def test_a_faulty_declaration_is_one_error_that_names_its_key(tmp_path: Path, answer, key, problem):
    path = tmp_path / "wells.yaml"
    path.write_text(f"{WELLS}  answers:\n    fee: {answer}\n", "utf-8")

    with pytest.raises(SetupError) as raised:
        load_item(path, tmp_path, {"assets": "资产"})

    assert f"disclosure.answers.fee.{key}" in str(raised.value)
    assert problem in str(raised.value)


def test_a_list_of_persons_may_not_declare_an_answer_with_its_free_text(tmp_path: Path):
    path = tmp_path / "wells.yaml"
    path.write_text(WELLS + '  private: true\n  answers:\n    fee: {say: "{组:list}"}\n', "utf-8")

    with pytest.raises(SetupError, match="不能用在回答里"):
        load_item(path, tmp_path, {"assets": "资产"})


def books_of(county: SmallCounty, months: dict[str, list[tuple[str, str, int]]]) -> None:
    """Write ledgers of payments, each with its label, category and amount; a negative one is a reversal."""
    left = 90_000
    for month, rows in months.items():
        lines = [f"001,{month}-01,,上月结转,村集体,银行,上月结转,,,{left},\n"]
        for number, (label, category, paid) in enumerate(rows, 2):
            left -= paid
            lines.append(f"{number:03},{month}-{number:02},,{label},村集体,银行,{category},,{paid},{left},\n")
        county.put(f"finance/{month}.csv", LEDGER + "".join(lines))


def test_a_year_is_compared_with_the_same_months_of_the_year_before(county: SmallCounty):
    months = {f"2025-{month:02}": [("纸", "办公费", 100)] for month in range(1, 13)}
    books_of(county, {**months, "2026-01": [("纸", "办公费", 130)]})
    book = county.book(date(2026, 2, 20))

    assert year_answers(book, 2026)[0].with_details.endswith("和2025年同期比，收入一样，支出多 30 元。")
    assert year_answers(book, 2025)[0].with_details == "2025年全年，收入 0 元，支出 1,200 元。"
    assert year_answers(book, 2024) == ()
    assert [answer.value for answer in village_answers(book) if "去年村里花了多少钱" in answer.asked] == [
        1200
    ]


def test_a_closed_list_keeps_only_its_totals_and_says_that_they_mix_kinds(sites):
    text = Parsed(page_at(sites["qingshi"], "welfare_list/2026-07-06/").content).text

    assert "共 9 条" in text
    assert "各类救助的合计" in text
    assert "低保有" not in text
    assert "户（人）" not in text


@pytest.mark.parametrize(
    ("url", "words"),
    [
        ("debts/2026Q3/", "一共欠别人 137,800 元"),
        ("debts/", "一共欠别人 137,800 元"),
        ("topics/finance/", "账上结余"),
        ("election/2026-04-18/", "4人当选"),
        ("contracts/2026/", "六组山坪塘的承包方是村干部近亲属"),
        ("contracts/no-2025-06/", "承包方是村干部近亲属"),
    ],
)
def test_the_answer_is_a_page_s_description_and_stands_before_any_fold(sites, url: str, words: str):
    page = page_at(sites["qingshi"], url)

    assert words in page.description
    assert words in Parsed(page.content.partition("<details")[0]).text.replace("\n", "")
