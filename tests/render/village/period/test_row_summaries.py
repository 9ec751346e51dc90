"""A row says what happened, in the columns that its schema names."""

from __future__ import annotations

import re

import pytest

from generator.core.config.county_config import load_config
from generator.core.values.finding import SetupError
from generator.core.values.item import Field
from generator.render.parts.html_tables import format_column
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


def test_a_key_that_runs_from_one_is_still_a_key(tmp_path):
    html = repairs(tmp_path, STATES, REPAIRS.replace("A", ""))

    assert re.findall(r'<tr id="n(\d)"', html) == ["2", "4", "1", "3"]
    assert lines(html)[0] == ["水管", "在修"]
    assert "从上往下数" not in html


@pytest.mark.parametrize(
    ("row", "key"),
    [("{title: 名称}", "title"), ("{amount: 地点}", "amount"), ("{title: 事项, notes: [事项]}", "notes")],
)
def test_a_row_that_cannot_be_drawn_is_refused_at_its_key(tmp_path, row, key):
    with pytest.raises(SetupError, match=rf"row\.{key}"):
        repairs(tmp_path, row)


def test_a_masked_column_stays_masked_in_the_line(county: SmallCounty):
    schema = (ROOT / "schemas/subsidy.yaml").read_text("utf-8")
    schema = re.sub(r"\n  names:.*", "", schema).replace(
        "  private: true", "  private: true\n  names: {during: mask}"
    )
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


def test_a_ledger_of_money_stays_a_bill(county: SmallCounty):
    schema = (ROOT / "schemas/finance.yaml").read_text("utf-8")
    county.write("schemas/finance.yaml", f"{schema}row: {{title: 类别}}\n")

    assert load_config(county.root).catalogue.versions["finance"][-1].schema.row is None
