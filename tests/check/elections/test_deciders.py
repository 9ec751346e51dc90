"""Who may decide: rules, a whole committee and land money each need a body that the law names."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest

from generator.core.config.county_config import load_config
from generator.core.values.finding import SetupError
from tests.support.counties import changed, verdict_on, written

Spoil = Callable[..., list[str]]
RULES, ELECTION = "village_rules/2026.yaml", "election/2026-02-08.yaml"
BY_REPRESENTATIVES = ("会议: 村民会议", "会议: 村民代表会议")
ALLOWANCE = """id: XX26
title: 某省办法
short: 某省办法
valid_from: "2026-01-01"
province: {province}
articles:
  "9": {{title: 第九条, summary: 可以授权, extends: [{key}], bodies: [村民代表会议]}}
"""


@pytest.mark.parametrize(("province", "expected"), [("chongqing", []), ("shandong", ["12:会议:decided-by"])])
def test_representatives_adopt_rules_only_where_the_province_allows_it(
    county: Path, spoilt: Spoil, province: str, expected: list[str]
):
    written(county, "schemas/law/XX26.yaml", ALLOWANCE.format(province=province, key="VC25-31"))

    assert spoilt(RULES, BY_REPRESENTATIVES) == [f"{RULES}:{line}" for line in expected]


def test_an_article_cannot_extend_an_unknown_one(county: Path):
    written(county, "schemas/law/XX26.yaml", ALLOWANCE.format(province="chongqing", key="VC25-99"))

    with pytest.raises(SetupError, match="VC25-99"):
        load_config(county)


@pytest.mark.parametrize(("body", "expected"), [("居民代表会议", []), ("党员大会", ["12:会议:decided-by"])])
def test_a_community_may_leave_its_rules_to_representatives(
    county: Path, spoilt: Spoil, body: str, expected: list[str]
):
    changed(county, "content/dong/xi/village.yaml", ("kind: village", "kind: community"))

    lines = spoilt(RULES, ("会议: 村民会议", f"会议: {body}"))

    assert [line for line in lines if line.startswith(RULES)] == [f"{RULES}:{line}" for line in expected]


@pytest.mark.parametrize(
    ("kind", "expected"), [("换届", ["3:选举方式:decided-by"]), ("补选\n事由: 辞职", [])]
)
def test_representatives_only_fill_vacancies(spoilt: Spoil, kind: str, expected: list[str]):
    lines = spoilt(ELECTION, ("类型: 换届", f"类型: {kind}\n选举方式: 村民代表会议"))

    assert lines == [f"{ELECTION}:{line}" for line in expected]


def test_representatives_do_not_share_out_land_money(county: Path):
    meetings = (
        "2026 年 1 月 8 日成员代表大会",
        "村民代表会议",
        "2026 年 1 月 8 日成员大会",
        "成员代表大会提出，成员大会通过",
        "二组村民小组会议",
        "按县里标准，不需表决",
        "2025 年 4 月 30 日村民代表会议",
    )
    head = "编号,主体,项目,补偿种类,面积,每亩标准,收到,集体留用,分配到户,未分配,"
    head += "涉及户数,户均,决定会议,成员总数,同意人数,备注\n"
    rows = (f"D{n},村集体,修路,土地补偿费,1,,900,0,900,0,3,,{text},,,\n" for n, text in enumerate(meetings))
    written(county, "content/dong/xi/land_compensation/2026-01-20.csv", head + "".join(rows))

    lines = [finding.place.line for finding in verdict_on(county).findings if finding.code == "decided-by"]

    assert lines == [2, 3]
