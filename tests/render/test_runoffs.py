"""A run-off is judged by its own threshold, and together with its first round in whichever file."""

from __future__ import annotations

import pytest

from generator.render.answers.elections.election_answers import current_team
from tests.support.pages.drawing import SmallCounty, page_at
from tests.support.pages.statements import election_fact

GENERAL = """类型: 换届
候选人:
- {职务: 主任, 姓名: 甲春, 得票: 60, 结果: 当选}
- {职务: 委员, 姓名: 乙夏, 得票: 60, 结果: 当选}
- {职务: 委员, 姓名: 丙秋, 得票: 60, 结果: 当选}
"""
NOTICE = "类型: 换届\n参加投票: 700\n当选人: {主任: 戊雨, 委员: [己雪, 庚霜]}\n"


def runoff(votes: int, more: str = "参加投票: 700") -> str:
    return f"名称: 另行选举\n{more}\n候选人:\n- {{职务: 委员, 姓名: 丁冬, 得票: {votes}, 结果: 当选}}\n"


def codes(county: SmallCounty) -> list[str]:
    records = county.book().items["election"]
    return [
        finding.code
        for record in records
        for finding in record.findings
        if finding.code != "publication-missing"
    ]


def holders(county: SmallCounty) -> list[tuple[str, bool]]:
    return [
        (holder.winner.name, holder.is_current) for holder in current_team(county.book(), "election").holders
    ]


def test_the_seats_of_a_runoff_are_not_the_size_of_the_committee(county: SmallCounty):
    county.put("election/2026-01-25.yaml", runoff(300, "类型: 换届\n应选总数: 1\n职数: {委员: 1}"))

    assert codes(county) == []


def test_a_runoff_without_its_first_round_does_not_confirm_an_older_committee(county: SmallCounty):
    county.put("election/2021-01-18.yaml", GENERAL)
    county.put("election/2026-01-25.yaml", runoff(300))

    assert holders(county) == [("甲春", False), ("乙夏", False), ("丙秋", False), ("丁冬", True)]
    assert "至少要234票" in page_at(county.site(), "election/2026-01-25/").content.replace(" ", "")


@pytest.mark.parametrize("head", ["类型: 补选\n离任人: 甲春", ""])
def test_the_clerk_is_asked_whenever_a_vote_leaves_the_committee_unknown(county: SmallCounty, head: str):
    county.put("election/2026-01-18.yaml", GENERAL)
    county.put(
        "election/2026-06-01.yaml", f"{head}\n候选人: [{{职务: 委员, 姓名: 丁冬, 得票: 60, 结果: 当选}}]"
    )

    assert codes(county) == ["outgoing-unnamed"]
    assert ("丙秋", False) in holders(county)


def test_a_notice_without_votes_changes_the_committee_and_shows_no_votes(county: SmallCounty):
    county.put("election/2021-01-18.yaml", GENERAL)
    county.put("election/2026-01-18.yaml", NOTICE)
    site = county.site()

    assert codes(county) == []
    assert holders(county) == [("戊雨", True), ("己雪", True), ("庚霜", True)]
    assert election_fact(county.book())[0] == "戊雨当选主任"
    for url in ("", "election/", "election/2026-01-18/"):
        content = page_at(site, url).content.replace(" ", "")
        assert "0票" not in content
        assert "None" not in content
