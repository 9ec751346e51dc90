"""The pages of elections say who holds each office, whatever came after the first round."""

from __future__ import annotations

import json
from datetime import date

import pytest

from generator.render.answers.village_answers import item_answers
from generator.render.search.answer_index import answers_file
from generator.render.village.period.election_view import current_card, election_view
from generator.render.village.period.table_warnings import public_warnings
from tests.support.pages.drawing import SmallCounty, page_at
from tests.support.pages.parsing import Parsed
from tests.support.pages.statements import election_fact

SEATS = "职数: [{职务: 主任, 应选: 1}, {职务: 委员, 应选: 2}]\n"
TEAM = ("委员 乙夏 当选", "委员 丙秋 当选", "主任 甲春 当选")
PARTLY_DECIDED = f"""类型: 换届
{SEATS}候选人:
- {{职务: 主任, 姓名: 甲春, 得票: 60, 结果: 当选}}
- {{职务: 主任, 姓名: 乙夏, 得票: 30, 结果: 未当选}}
- {{职务: 委员, 姓名: 乙夏, 得票: 70}}
"""


def vote(
    county: SmallCounty, *candidates: str, more: str = "", kind: str = "换届", day: str = "2026-04-18"
) -> None:
    rows = "".join(
        "- {{职务: {}, 姓名: {}, 得票: 60, 结果: {}}}\n".format(*candidate.split())
        for candidate in candidates
    )
    county.put(f"election/{day}.yaml", f"名称: 选举\n类型: {kind}\n选举日: {day}\n{more}候选人:\n{rows}")


def lead(county: SmallCounty) -> str:
    return item_answers(county.book(), "election")[0].in_short.replace(" ", "")


@pytest.mark.parametrize(
    ("candidates", "seats", "expected"),
    [
        (TEAM[1:], "应选总数: 3\n", "2人当选：主任甲春，委员丙秋。空缺1人。"),
        (("主任 甲春 未当选",), SEATS, "没有人当选。主任空缺1人。"),
    ],
)
def test_empty_seats_are_told(county: SmallCounty, candidates: tuple[str, ...], seats: str, expected: str):
    vote(county, *candidates, more=seats)

    assert lead(county) == f"2026年4月18日换届，{expected}"


def test_the_home_page_s_fact_is_the_head_and_the_term(county: SmallCounty):
    assert election_fact(county.book()) is None
    vote(county, *TEAM, more="任期止: 2031-04-17\n")

    facts = [
        "|".join(election_fact(county.book(date(2031, 4, day))) or ()).replace(" ", "") for day in (17, 18)
    ]

    assert facts == [
        "甲春当选主任|任期到2031年4月17日|liuhe/election/2026-04-18/",
        "甲春当选主任|任期已于2031年4月17日届满|liuhe/election/2026-04-18/",
    ]


@pytest.mark.parametrize("year", [2025, 2026])
def test_search_dates_each_fact_by_the_vote_that_has_it(county: SmallCounty, year: int):
    vote(county, *TEAM, day=f"{year}-04-18")
    vote(county, "委员 丁冬 当选", more="离任人: 丙秋\n", kind="补选", day="2026-09-05")

    entries = json.loads(answers_file(county.book()).content)
    shown = {entry["asked"][0]: entry.get("scope", "") + entry["sentence"] for entry in entries}

    assert shown["委员得了多少票？"] == f"委员乙夏得60票（{year}年4月18日换届）。"
    assert shown["谁是委员（据选举结果）？"] == f"{year}年4月18日换届，乙夏当选委员。"


def test_a_later_vote_that_is_held_back_is_noted(county: SmallCounty):
    vote(county, *TEAM)
    vote(county, "主任 丁冬 也许", kind="补选", day="2026-09-05")

    assert lead(county).endswith("委员乙夏、丙秋。2026年9月5日的选举记录待更正。")


@pytest.mark.parametrize(("valid", "errors"), [(98, []), (96, ["ballots-split"])])
def test_blank_ballots_count_apart_or_among_the_valid(county: SmallCounty, valid: int, errors: list[str]):
    vote(county, *TEAM, more=f"参加投票: 100\n收回选票: 100\n有效票: {valid}\n废票: 2\n弃权票: 3\n")

    assert [
        finding.code for finding in county.book().items["election"][0].findings if finding.is_error
    ] == errors


def test_a_withheld_election_is_not_explained_with_the_committees_law(county: SmallCounty):
    county.put("election/2026-04-18.yaml", "候选人: [{职务: 组长, 姓名: 甲春, 得票: 很多}]\n")
    content = page_at(county.site(), "election/2026-04-18/").content

    assert "待更正" in content
    for words in ("几年选一次", "第十九条"):
        assert words not in content


def titled_vote(county: SmallCounty, title: str, post: str) -> None:
    county.put(
        "election/2026-09-05.yaml",
        f"名称: {title}\n选举日: 2026-09-05\n登记选民: 600\n参加投票: 55\n"
        f"候选人: [{{姓名: 丁冬, 职务: {post}, 得票: 50, 结果: 当选}}]\n",
    )


@pytest.mark.parametrize("url", ["", "election/"])
def test_an_election_without_a_type_is_not_called_a_general_one(county: SmallCounty, url: str):
    titled_vote(county, "村民委员会委员补选", "委员")

    assert "换届选举" not in page_at(county.site(), url).content


def test_a_won_post_that_has_no_seats_is_quoted(county: SmallCounty):
    vote(county, "委员 乙夏 当选副主任", *TEAM[1:], more=SEATS)

    assert lead(county) == "2026年4月18日换届，3人当选：主任甲春，委员乙夏、丙秋。"
    assert "乙夏：当选副主任" in page_at(county.site(), "election/2026-04-18/").content


def test_a_tied_candidate_without_a_result_is_not_called_defeated(county: SmallCounty):
    county.put("election/2026-06-06.csv", "职务,应选,姓名,得票,结果\n委员,2,甲春,30,当选\n委员,2,乙夏,30,\n")

    page = page_at(county.site(), "election/2026-06-06/").content

    assert "乙夏" in page
    assert [words for words in ("未当选", "没有当选", "空缺") if words in page] == []


def test_each_group_s_poll_has_its_own_ranking(county: SmallCounty):
    rows = "一组,乙夏,8,未当选\n一组,甲春,30,当选\n二组,丙秋,41,当选\n"
    county.put("election/2026-06-06.csv", f"组别,姓名,得票,结果\n{rows}")
    book = county.book()

    races = election_view(book, book.items["election"][0]).offices[0][2]

    assert {race.title: [bar[1] for bar in race.bars] for race in races} == {"一组": [30, 8], "二组": [41]}


def test_a_candidate_without_a_result_for_one_post_is_not_said_to_have_lost(county: SmallCounty):
    county.put("election/2026-04-18.yaml", PARTLY_DECIDED)

    names = [answer.name for answer in item_answers(county.book(), "election")]

    assert "elected" in names
    assert "lost" not in names


def test_winners_are_not_counted_if_one_name_holds_two_posts(county: SmallCounty):
    vote(county, *TEAM, "委员 甲春 当选")

    assert lead(county) == "2026年4月18日换届，当选结果已公布：主任甲春，委员乙夏、丙秋、甲春。"


def test_winners_without_a_post_are_named_before_any_post(county: SmallCounty):
    county.put("election/2026-04-18.csv", "姓名,得票,结果\n甲春,51,当选主任\n乙夏,48,当选\n")

    assert lead(county).endswith("：乙夏，主任甲春。")


@pytest.mark.parametrize(
    ("post", "seats", "votes", "codes"),
    [
        ("监委会主任", "", 41, ["ballots-ceiling"]),
        ("委员", "", 41, ["votes-beyond-winners"]),
        ("委员", "", 40, []),
    ],
)
def test_votes_are_limited_by_the_voters(
    county: SmallCounty, post: str, seats: str, votes: int, codes: list[str]
):
    rows = (("甲春", 60, "won"), ("乙夏", votes, "lost"), ("丙秋", 0, "lost"))
    lines = (
        f"- {{name: {name}, post: {post}, votes: {count}, result: {result}}}\n"
        for name, count, result in rows
    )
    county.put("election/2026-04-18.yaml", f"turnout: 100\n{seats}\ncandidates:\n{''.join(lines)}")

    (election,) = county.book().items["election"]

    assert [finding.code for finding in election.findings] == codes
    assert public_warnings(election) == []


@pytest.mark.parametrize(
    ("result", "title", "start"),
    [("Run-off", "", "截至"), ("未当选", "另行选举结果\n", "截至")],
)
def test_a_runoff_in_its_own_file_fills_the_open_seat(
    county: SmallCounty, result: str, title: str, start: str
):
    vote(county, *TEAM, f"委员 丁冬 {result}", f"委员 戊云 {result}")
    county.put("election/2026-04-25.csv", f"{title}职务,姓名,得票,结果\n委员,丁冬,50,是\n委员,戊云,40,否\n")

    assert lead(county).startswith(start)


def test_two_votes_share_a_table_that_keeps_deputies_apart_from_voters(books):
    [table] = current_card(books["shiqiao"], "election").turnouts

    assert table.rows[1:4] == [
        ["代表会议组成人员", "39人", "—"],
        ["登记选民", "—", "596人"],
        ["参加投票", "33人", "488人"],
    ]


def test_a_rule_is_printed_once_for_all_offices_and_a_run_off_keeps_its_own(sites):
    text = Parsed(page_at(sites["qingshi"], "election/").content).text

    assert text.count("得票要过半数") == 1
    assert text.count("得票要三分之一以上") == 1


def test_a_record_without_candidates_is_not_said_to_lack_votes(county: SmallCounty):
    county.put("election/2026-06-06.yaml", "名称: 选举结果\n选举日: 2026-06-06\n说明: 甲春五十八票\n")

    assert election_fact(county.book())[0] == "详见记录"


@pytest.mark.parametrize(
    ("heading", "places", "lines"),
    [
        ("来源", ("松岭村", "{own}"), [2]),
        ("自然村", ("上湾村", "下湾村"), []),
        ("Village", ("Willow", "Willow"), []),
    ],
)
def test_a_row_of_another_village_is_an_error(county: SmallCounty, heading: str, places, lines: list[int]):
    village_name = county.book().village.name
    first, second = (place.format(own=village_name) for place in places)
    county.put("election/2026-06-06.csv", f"{heading},姓名,得票\n{first},甲春,412\n{second},乙夏,455\n")

    (resource,) = county.book().checked_village.package.resources

    assert [finding.place.line for finding in resource.findings if finding.code == "title-village"] == lines


def test_the_votes_come_before_the_advice_on_voting(county: SmallCounty):
    vote(county, *TEAM)

    content = page_at(county.site(), "election/2026-04-18/").content

    assert content.index('class="votes"') < content.index("委托")


def test_only_a_further_vote_of_the_same_day_is_numbered(county: SmallCounty):
    county.put("election/2026-04-18.yaml", PARTLY_DECIDED)
    county.put("election/2026-04-18--2.yaml", "候选人: [{职务: 监委会主任, 姓名: 丁冬, 得票: 60}]\n")

    main, further = county.book().items["election"]

    assert main.title == main.period_title
    assert "2" in further.title.removeprefix(further.period_title)
