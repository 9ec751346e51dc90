"""A row says what happened, in the columns that its schema names."""

from __future__ import annotations

import re
from datetime import date

import pytest

from generator.core.config.county_config import load_config
from generator.core.values.finding import SetupError
from generator.core.values.item import Field
from generator.render.parts.html_tables import format_column
from tests.support.chinese_sample import chinese_sample
from tests.support.pages.drawing import SmallCounty, page_at
from tests.support.pages.parsing import Parsed
from tests.support.sample import ROOT

SCHEMA = """name: repairs
title: 修理
fields:
  - {name: 编号, type: string}
  - {name: 事项, type: string, role: lead}
  - {name: 地点, type: string}
  - {name: 进度, type: string, constraints: {enum: [在修, 修好, 不修]}}
  - {name: 欠付, type: number, unit: 元, step: "0.01"}
primaryKey: [编号]
row: %s
disclosure: {category: assets, question: 修了什么？, layout: register, cadence: yearly, applies_to: [village]}
"""
REPAIRS = "编号,事项,地点,进度,欠付\nA1,路灯,,修好,0.00\nA2,水管,,在修,\nA3,,,不修,\nA4,水泵,,修好,1200.50\n"
STATES = "{state: 进度, unfinished: [在修], done: [修好], remaining: 欠付}"


def repairs(tmp_path, row: str, table: str = REPAIRS) -> str:
    county = SmallCounty(tmp_path)
    county.write("schemas/repairs.yaml", SCHEMA % row)
    county.put("repairs/2026.csv", table)
    return page_at(county.site(), "repairs/2026/").content


def lines(html: str) -> list[list[str]]:
    """Return what each row shows while it is folded."""
    rows = (re.findall(r'<td class="[^"]*\b(?:line|lead)\b.*?</td>', row) for row in html.split("<tr"))
    return [[text for cell in row if (text := Parsed(cell).text)] for row in rows if row]


def test_unfinished_rows_come_first_and_keep_their_anchors(tmp_path):
    html = repairs(tmp_path, STATES)

    assert re.findall(r'<tr id="nA(\d)"', html) == Parsed(html).values("data-r") == ["2", "4", "1", "3"]
    assert re.findall(r'<b class="chip ?(\w*)">', html) == ["due", "ok", "ok", ""]
    assert Parsed(html).values("data-mark") == ["欠付 1,200.50元"]


def test_a_key_that_runs_from_one_is_still_a_key(tmp_path):
    html = repairs(tmp_path, STATES, REPAIRS.replace("A", ""))

    assert re.findall(r'<tr id="n(\d)"', html) == ["2", "4", "1", "3"]
    assert lines(html)[0] == ["水管", "在修"]
    assert "从上往下数" not in html


def test_a_guessed_figure_carries_its_heading(county: SmallCounty):
    county.write("schemas/repairs.yaml", SCHEMA.replace("row: %s\n", ""))
    county.put("repairs/2026.csv", REPAIRS)

    assert 'line left" data-label="欠付（元）">1,200.50' in page_at(county.site(), "repairs/2026/").content


def test_a_blank_remainder_is_computed_for_the_row_as_for_the_answer(county: SmallCounty):
    county.put(
        "contracts/2026.csv",
        "合同号,主体,标的,承包方,本年应收,已收,欠收\nA1,村集体,鱼塘,养殖户,500,,\nA2,村集体,茶园,合作社,6000,0,\n",
    )
    html = page_at(county.site(), "contracts/2026/").content

    assert [line[0] for line in lines(html)] == ["茶园", "鱼塘"]
    assert Parsed(html).values("data-mark") == ["欠收 6,000元"]


def test_rows_that_readers_count_from_the_top_keep_their_order(tmp_path):
    assert lines(repairs(tmp_path, STATES, REPAIRS.replace("A", "第")))[0] == ["路灯", "修好"]


@pytest.mark.parametrize("row", ["{amount: 欠付, state: 地点}", "{title: 地点, amount: 欠付}"])
def test_without_a_title_or_with_an_empty_column_rows_are_still_named(tmp_path, row):
    assert lines(repairs(tmp_path, row)) == [["路灯", "0元"], ["水管"], ["没有写"], ["水泵", "1,200.50元"]]


def test_a_column_too_many_is_not_shown_and_a_title_stays_text(tmp_path):
    html = repairs(tmp_path, STATES, "编号,事项,地点,进度,欠付,天气\nA1,<i>灯,,修好,,小雨\n")

    assert lines(html) == [["<i>灯", "修好"]]
    assert "小雨" not in html


@pytest.mark.parametrize(
    ("row", "key"),
    [
        ("{title: 名称}", "title"),
        ("{title: [事项, 地点]}", "title"),
        ("{amount: 地点}", "amount"),
        ("{title: 事项, notes: [事项]}", "notes"),
        ("{done: [修好]}", "state"),
        ("{state: 进度, done: [修完]}", "done"),
        ("{titel: 事项}", "titel"),
    ],
)
def test_a_row_that_cannot_be_drawn_is_refused_at_its_key(tmp_path, row, key):
    with pytest.raises(SetupError, match=rf"row\.{key}"):
        repairs(tmp_path, row)


def test_a_masked_column_stays_masked_in_the_line(county: SmallCounty):
    schema = (ROOT / "schemas/subsidy.yaml").read_text("utf-8")
    schema = re.sub(r"\n  names:.*", "", schema).replace(
        "  private: true", "  private: true\n  names: {during: mask}"
    )
    (county.root / "schemas/subsidy.yaml").unlink()
    county.write("schemas/subsidy.yaml", f"{schema}row: {{title: 组, outcome: 户主, facts: 数量}}\n")
    county.put_private(
        "subsidy/2026Q3--elderly.csv",
        "编号,组,户主,数量,单位,标准,金额,备注\n001,一组,田某甲,3.00,月,50.00,150.00,\n",
    )
    county.register(
        "subsidy,2026Q3--elderly,1,公开,报账员,村务监督委员会,2026-10-09,2026-10-12,2026-10-27,公开栏,"
    )

    assert lines(page_at(county.site(), "subsidy/2026Q3--elderly/").content) == [["一组", "田**", "3个月"]]


def test_a_masked_number_is_drawn_as_its_mask():
    assert format_column(Field("面积", "number", {}, privacy="hidden"), ["**", None], ["**", ""]) == [
        "**",
        "",
    ]


def test_points_have_a_sign_and_are_no_money(county: SmallCounty):
    county.put(
        "points/2026.csv",
        "编号,日期,户号,项目,事由,得分,扣兑,结余,审定\nJ-0001,2026-01-01,QS-1-003,期初,原有,,,135,\n"
        "J-0002,2026-03-01,QS-1-003,义务劳动,清沟,10,,145,小组\nJ-0003,2026-03-02,QS-1-003,兑换,肥皂,0,20,125,小组\n"
        "J-0004,2026-03-03,QS-1-003,兑换,多记冲回,,-5,130,小组\n",
    )
    html = page_at(county.site(), "points/2026/").content

    assert lines(html)[0] == ["QS-1-003", "3月1日", "清沟", "+10分", "145分"]
    assert [line[3] for line in lines(html)[1:]] == ["−20分", "+5分", "135分"]
    assert ".00" not in Parsed(html).text
    assert 'class="i-' not in html


def test_a_contract_names_tenant_and_rent_once_and_says_when_its_term_has_passed(county: SmallCounty):
    county.put(
        "contracts/2026.csv",
        "合同号,主体,标的,承包方,到期日,年租金,状态\n2024-03,村集体,鱼塘,养殖户,2026-08-31,18000.00,执行中\n",
    )
    html = page_at(county.site(date(2026, 9, 1)), "contracts/2026/").content

    assert lines(html) == [["鱼塘", "养殖户", "2026年8月31日", "18,000元", "执行中"]]
    assert Parsed(html).values("data-mark") == ["到期日已过"]
    assert "data-line" in html
    assert "card breakdown" not in html


def test_a_ledger_of_money_stays_a_bill(county: SmallCounty):
    schema = (ROOT / "schemas/finance.yaml").read_text("utf-8")
    (county.root / "schemas/finance.yaml").unlink()
    county.write("schemas/finance.yaml", f"{schema}row: {{title: 类别}}\n")

    assert load_config(county.root).catalogue.versions["finance"][-1].schema.row is None


def test_only_tables_with_a_look_of_their_own_name_no_row():
    silent = {
        item.name
        for item in load_config(chinese_sample()).catalogue.latest()
        for schema in (item.parts.values() if item.is_document else [item.schema])
        if schema.row is None and not (item.is_document and schema.is_steps)
    }

    assert silent == {"finance", "community_fund", "subsidy", "welfare_list", "election", "village_rules"}
