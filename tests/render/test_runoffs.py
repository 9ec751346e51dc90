"""A run-off is judged by its own threshold, and together with its first round in whichever file."""

from __future__ import annotations

import json
import random

import pytest

from generator.read.formats.csv_text import format_csv
from generator.render.answers.elections.election_answers import current_team
from generator.render.village.period.table_warnings import public_warnings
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


@pytest.mark.parametrize("count", ["参加投票: 700", "参加投票: 800\n收回选票: 700"])
@pytest.mark.parametrize(("votes", "expected"), [(234, []), (233, ["majority-elected"])])
def test_a_runoff_needs_a_third(county: SmallCounty, count: str, votes: int, expected: list[str]):
    county.put("election/2026-01-25.yaml", runoff(votes, count))

    assert codes(county) == expected


def test_the_first_round_may_say_that_the_next_vote_is_a_runoff(county: SmallCounty):
    waiting = "- {职务: 委员, 姓名: 丁冬, 得票: 40, 结果: 进入另行选举}\n"
    county.put("election/2026-01-18.yaml", GENERAL + waiting)
    county.put("election/2026-01-25.yaml", runoff(300).replace("另行选举", "计票单"))

    assert codes(county) == []
    assert holders(county) == [("甲春", True), ("乙夏", True), ("丙秋", True), ("丁冬", True)]


def test_the_seats_of_a_runoff_are_not_the_size_of_the_committee(county: SmallCounty):
    county.put("election/2026-01-25.yaml", runoff(300, "类型: 换届\n应选总数: 1\n职数: {委员: 1}"))

    assert codes(county) == []


def test_a_runoff_without_its_first_round_does_not_confirm_an_older_committee(county: SmallCounty):
    county.put("election/2021-01-18.yaml", GENERAL)
    county.put("election/2026-01-25.yaml", runoff(300))

    assert holders(county) == [("甲春", False), ("乙夏", False), ("丙秋", False), ("丁冬", True)]
    assert "至少要234票" in page_at(county.site(), "election/2026-01-25/").content.replace(" ", "")


@pytest.mark.parametrize(("seats", "expected"), [(1, ["members-number"]), (2, [])])
def test_a_general_election_needs_three_seats(county: SmallCounty, seats: int, expected: list[str]):
    rows = "主任,甲春,60\n主任,乙夏,30\n委员,丙秋,50\n委员,丁冬,20\n"
    county.put("election/2026.csv", f"类型,换届\n应选名额：主任1名，委员{seats}名\n职务,姓名,得票\n{rows}")

    assert codes(county) == expected


@pytest.mark.parametrize(
    ("post", "more", "expected"),
    [("委员", "", ["outgoing-unnamed"]), ("委员", "离任人: 乙夏", []), ("主任", "", [])],
)
def test_the_clerk_is_asked_whom_a_by_election_replaced(
    county: SmallCounty, post: str, more: str, expected: list[str]
):
    county.put("election/2026-01-18.yaml", GENERAL)
    winner = f"{{职务: {post}, 姓名: 丁冬, 得票: 60, 结果: 当选}}"
    county.put("election/2026-06-01.yaml", f"类型: 补选\n{more}\n候选人: [{winner}]")

    assert codes(county) == expected
    assert public_warnings(county.book().items["election"][-1]) == []


@pytest.mark.parametrize(
    "head", ["类型: 补选\n离任人: 乙厦", "类型: 补选\n离任人: 甲春", "", "title: By-election of a member"]
)
def test_the_clerk_is_asked_whenever_a_vote_leaves_the_committee_unknown(county: SmallCounty, head: str):
    county.put("election/2026-01-18.yaml", GENERAL)
    county.put(
        "election/2026-06-01.yaml", f"{head}\n候选人: [{{职务: 委员, 姓名: 丁冬, 得票: 60, 结果: 当选}}]"
    )

    assert codes(county) == ["outgoing-unnamed"]
    assert ("丙秋", False) in holders(county)


def test_a_later_general_election_settles_whom_a_by_election_replaced(county: SmallCounty):
    county.put("election/2021-01-18.yaml", GENERAL)
    county.put("election/2023-06-01.yaml", "类型: 补选\n当选人: {委员: 丁冬}")
    county.put("election/2026-01-18.yaml", NOTICE)

    assert codes(county) == []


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


def random_election(dice: random.Random) -> tuple[dict, list[dict], list[dict]]:
    """Return an election's top-level fields, its first round, and a run-off for the last member's seat."""
    head = {"类型": "换届"} | dice.choice(({}, {"应选总数": 3}))
    votes = [dice.randint(380, 520), dice.randint(100, 270), dice.randint(380, 600)]
    votes += (dice.choice((votes[2], 350)), 340, 150)
    names = ("甲春", "乙夏", "丙秋", "丁冬", "戊雨", "己雪")
    sexes = {name: dice.choice("男男女") for name in names}

    def row(name: str, count: int, has_won: bool, voted: int) -> dict:
        post = "主任" if name in names[:2] else "委员"
        result = "当选" if has_won else "未当选"
        return {
            "职务": post,
            "姓名": name,
            "性别": sexes[name],
            "得票": count,
            "结果": result,
            "参加投票": voted,
        }

    first = [row(name, count, name in names[:3:2], 860) for name, count in zip(names, votes, strict=True)]
    rival = dice.choice(names[4:])
    return head, first, [row("丁冬", dice.randint(200, 300), True, 700), row(rival, 190, False, 700)]


def as_text(suffix: str, head: dict, rows: list[dict]) -> str:
    if suffix == "yaml":
        return json.dumps(head | {"候选人": rows}, ensure_ascii=False)
    return format_csv([*([key, str(value)] for key, value in head.items()), list(rows[0])]) + format_csv(
        [str(cell) for cell in row.values()] for row in rows
    )


@pytest.mark.slow
def test_format_and_number_of_files_change_neither_winners_nor_doubts(county: SmallCounty):
    dice = random.Random(1)
    seen = set()
    for _ in range(12):
        head, first, second = random_election(dice)
        both = [{"轮次": "首次投票"} | row for row in first] + [{"轮次": "另行选举"} | row for row in second]
        name, says = dice.choice(
            (
                ("2026-01-25另行选举", {}),
                ("2026-01-25", {"名称": "另行选举结果"}),
                ("2026-01-25", {"类型": "另行选举"}),
            )
        )
        results = []
        for suffix in ("yaml", "csv"):
            for files in ({"2026-01-18": (head, both)}, {"2026-01-18": (head, first), name: (says, second)}):
                for path in county.root.glob("content/*/*/election/*"):
                    path.unlink()
                for stem, record in files.items():
                    county.put(f"election/{stem}.{suffix}", as_text(suffix, *record))
                results.append((holders(county), sorted(codes(county))))

        winners, doubts = results[0]
        short = [row for row in first if row["结果"] == "当选" and 2 * row["得票"] <= 860]
        assert results == [results[0]] * 4, (head, first, second)
        assert winners == [("甲春", True), ("丙秋", True), ("丁冬", True)]
        assert doubts.count("majority-elected") == len(short) + (3 * second[0]["得票"] < 700)
        seen.update(doubts)
    assert seen >= {"majority-elected", "members-include", "runoff-candidates"}
