"""The report cites authors' commits and sets decisions and progress apart. Corrections lead to their rows."""

from __future__ import annotations

import re
from datetime import date
from pathlib import Path

import pytest

from generator.compare.corrections.corrections_report import corrections_text
from generator.compare.corrections.county_corrections import read_county_corrections
from generator.render.village.correction_feeds import correction_news
from tests.support.pages.corrections import RIGHT
from tests.support.pages.public_corrections import Public
from tests.support.sample import AS_OF

pytestmark = pytest.mark.slow

TALLY = """选举日: 2026-09-20
登记选民: 800
参加投票: 700
候选人:
  - {{姓名: {}, 职务: 主任, 得票: {}, 结果: 当选}}
  - {{姓名: {}, 职务: 主任, 得票: 321, 结果: 未当选}}
"""
RULES = "# 村规民约\n\n第一条 养狗要拴绳。\n\n第二条 乱倒垃圾的，交清理费{}元。\n"
PLAN = """行次,主体,类别,项目,年初计划,调整,现计划,已完成
1,村集体,收入,发包收入,{0},0,{0},{1}
2,村集体,收入,合计,{0},0,{0},{1}
"""


@pytest.fixture
def county(tmp_path: Path) -> Public:
    return Public(tmp_path / "county")


def publish_twice(county: Public, file: str, before: str, after: str) -> None:
    for day, text in (("2026-10-10", before), ("2026-10-11", after)):
        county.county.put(file, text)
        county.records.commit(day)
        county.publish(day)


def report(county: Public) -> str:
    return corrections_text(read_county_corrections(county.config, (date(2026, 10, 1), AS_OF), AS_OF))


@pytest.mark.parametrize("targets", [["main"], ["township", "main"]], ids=["merged", "merged twice"])
def test_the_report_cites_the_author_s_commit_and_the_feed_keeps_its_id(county: Public, targets: list[str]):
    records = county.records
    records.commit("2026-10-09")
    records.git("branch", "township")
    records.git("checkout", "--quiet", "-b", "fix")
    county.put(*RIGHT)
    commit = records.commit("2026-10-10")
    tip = commit
    for target in targets:
        records.git("checkout", "--quiet", target)
        tip = records.merge(tip, "2026-10-11", "合并")
    county.publish("2026-10-12")

    assert f"提交里自称：2026-10-10 · 报账员 · 提交 {commit[:7]}" in report(county)
    assert [news.commit for news in correction_news(county.book())] == [tip[:7]]


@pytest.mark.parametrize(
    ("after", "first"),
    [
        (TALLY.format("吴乙", 371, "周甲"), "选举结果有变"),
        (TALLY.format("周甲", 372, "吴乙"), "票数或人数有变"),
        (TALLY.format("周甲", 371, "吴乙").replace("700", "701"), "票数或人数有变"),
        (TALLY.format("周甲", 371, "吴乙") + "说明: 当场唱票\n", "72.00 元"),
    ],
    ids=["winner", "votes", "turnout", "note"],
)
def test_an_election_precedes_amounts_if_its_winner_or_counts_changed(county: Public, after: str, first: str):
    county.put(*RIGHT)
    publish_twice(county, "election/2026-09-20.yaml", TALLY.format("周甲", 371, "吴乙"), after)

    text = report(county)

    assert f"\n1. {first}" in text
    assert "金额不明" not in text


def test_a_changed_rule_is_listed_apart(county: Public):
    county.put(*RIGHT)
    publish_twice(county, "village_rules/2026.md", RULES.format(50), RULES.format(60))

    assert re.search(
        r"选举结果和条文的改动\s+1\. 条文有变.*其他更正\s+2\. 72\.00 元", report(county), re.DOTALL
    )


@pytest.mark.parametrize(
    ("before", "after", "is_update"),
    [
        ((20000, ""), (20000, 8000), True),
        ((20000, 8000), (20000, 9000), True),
        ((20000, 8000), (20000, 7000), False),
        ((20000, ""), (10000, 8000), False),
    ],
    ids=["filled in", "raised", "lowered", "with another plan"],
)
def test_only_a_plan_s_progress_is_an_update(county: Public, before, after, is_update: bool):
    publish_twice(county, "finance_plan/2026.csv", PLAN.format(*before), PLAN.format(*after))

    text = report(county)

    assert ("进度更新 1 处" in text) == is_update
    assert ("更正 1 处" in text) != is_update
    assert "（空）" not in text


def test_a_correction_leads_to_its_entry_or_article(county: Public):
    county.put(*RIGHT)
    publish_twice(county, "village_rules/2026.md", RULES.format(50), RULES.format(60))

    anchors = dict(re.findall(r'href="[^"]*/(\w+/[\d-]+/)#(\w+)"', county.content("corrections/")))

    for url, words in (("finance/2026-09/", "办公用品"), ("village_rules/2026/", "乱倒垃圾")):
        target = county.content(url).partition(f'id="{anchors[url]}"')[2]
        assert words in re.split("</tr>|</section>", target)[0]
