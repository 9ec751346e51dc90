"""The pages of elections say who holds each office, whatever came after the first round."""

from __future__ import annotations

from datetime import date

import pytest

from generator.core.config.translations import load_language
from generator.core.language import use_language
from generator.render.answers.elections.election_answers import current_team
from generator.render.answers.village_answers import item_answers, village_answers
from generator.render.village.period.election_view import current_card, election_view
from generator.render.village.period.table_warnings import public_warnings
from tests.support.pages.drawing import SmallCounty, page_at
from tests.support.pages.parsing import Parsed
from tests.support.pages.statements import election_fact
from tests.support.sample import ROOT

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


def test_a_short_form_names_the_head_first_and_draws_no_line_that_it_cannot_know(county: SmallCounty):
    vote(county, *TEAM)
    site = county.site()

    assert lead(county) == "2026年4月18日换届，3人当选：主任甲春，委员乙夏、丙秋。"
    for url in ("election/2026-04-18/", "election/", "topics/election/"):
        assert "主任甲春，委员乙夏、丙秋" in page_at(site, url).content
    assert "至少要" not in page_at(site, "election/2026-04-18/").content


@pytest.mark.parametrize(
    ("candidates", "seats", "expected"),
    [
        (TEAM[1:], SEATS, "2人当选：主任甲春，委员丙秋。委员空缺1人。"),
        (TEAM[1:], "应选总数: 3\n", "2人当选：主任甲春，委员丙秋。空缺1人。"),
        (("主任 甲春 未当选",), SEATS, "没有人当选。主任空缺1人。"),
    ],
)
def test_empty_seats_are_told(county: SmallCounty, candidates: tuple[str, ...], seats: str, expected: str):
    vote(county, *candidates, more=seats)

    assert lead(county) == f"2026年4月18日换届，{expected}"


def test_a_vacancy_without_a_post_has_no_colon_in_english(county: SmallCounty):
    vote(county, *TEAM[1:], more="应选总数: 3\n")

    with use_language(load_language(ROOT, "en")):
        assert item_answers(county.book(), "election")[0].in_short.endswith(". 1 vacant seat.")


@pytest.mark.parametrize(
    ("winner", "left", "expected"),
    [
        ("委员 丁冬", "离任人: 乙夏\n", "截至2026年9月5日在任：主任甲春，委员丙秋、丁冬。"),
        (
            "委员 丁冬",
            "",
            "先后当选：主任甲春，委员乙夏、丙秋、丁冬。乙夏、丙秋是2026年4月18日换届当选的。"
            "先当选的人是否还在任，从计票结果看不出来。",
        ),
        ("村主任 乙夏", "", "截至2026年9月5日在任：主任乙夏，委员丙秋。委员空缺1人。"),
    ],
)
def test_a_by_election_replaces_only_whom_the_fields_show(
    county: SmallCounty, winner: str, left: str, expected: str
):
    vote(county, *TEAM, more=SEATS)
    vote(county, f"{winner} 当选", more=f"事由: 乙夏辞职\n{left}", kind="补选", day="2026-09-05")

    assert lead(county) == expected
    assert (
        "2026年9月5日补选"
        in Parsed(page_at(county.site(), "election/2026-09-05/").content).texts("header")[0]
    )


def test_a_new_election_ends_the_former_committee(county: SmallCounty):
    vote(county, *TEAM, day="2021-04-18")
    vote(county, "主任 丁冬 当选")

    assert "甲春" not in repr(village_answers(county.book()))


def test_a_large_committee_has_a_short_lead_and_loses_nobody(county: SmallCounty):
    names = [f"{surname}氏青松" for surname in "乙丙丁戊己庚辛壬"]
    vote(county, TEAM[2], *(f"委员 {name} 当选" for name in names))

    answer = item_answers(county.book(), "election")[0]

    assert len(answer.sentence) <= 60
    assert "、".join(names) in answer.with_details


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


def test_a_later_vote_that_is_held_back_is_noted(county: SmallCounty):
    vote(county, *TEAM)
    vote(county, "主任 丁冬 也许", kind="补选", day="2026-09-05")

    assert lead(county).endswith("委员乙夏、丙秋。2026年9月5日的选举记录待更正。")


@pytest.mark.parametrize(("valid", "errors"), [(95, []), (98, []), (96, ["ballots-split"])])
def test_blank_ballots_count_apart_or_among_the_valid(county: SmallCounty, valid: int, errors: list[str]):
    vote(county, *TEAM, more=f"参加投票: 100\n收回选票: 100\n有效票: {valid}\n废票: 2\n弃权票: 3\n")

    assert [
        finding.code for finding in county.book().items["election"][0].findings if finding.is_error
    ] == errors


@pytest.mark.parametrize(
    ("kind", "mode", "fits"),
    [("换届", "全体选民", True), ("补选", "全体选民", False), ("补选", "村民代表会议", False)],
)
def test_guides_stand_only_beside_a_general_election(county: SmallCounty, kind: str, mode: str, fits: bool):
    vote(county, *TEAM, kind=kind, more=f"选举方式: {mode}\n")
    site = county.site()

    for words in ("可以委托投票", "几年选一次"):
        assert (words in page_at(site, "election/2026-04-18/").content) == fits
        assert words in page_at(site, "election/").content


def test_a_withheld_election_is_not_explained_with_the_committees_law(county: SmallCounty):
    county.put("election/2026-04-18.yaml", "候选人: [{职务: 组长, 姓名: 甲春, 得票: 很多}]\n")
    content = page_at(county.site(), "election/2026-04-18/").content

    assert "待更正" in content
    for words in ("几年选一次", "第十九条"):
        assert words not in content


def test_a_sentence_that_a_revised_statute_repeats_is_printed_once(county: SmallCounty):
    vote(county, *TEAM)
    content = page_at(county.site(), "election/").content

    assert content.count("过半数选民投票") == content.count("第十八条</b>") == 1


def test_a_second_round_gets_neither_the_day_nor_the_turnout_of_the_first(county: SmallCounty):
    rows = "{轮次: 1, 姓名: 甲春, 得票: 40, 结果: 否}, {轮次: 2, 姓名: 甲春, 得票: 95, 结果: 是}"
    county.put("election/2026-04-18.yaml", f"选举日: 2026-04-18\n参加投票: 90\n职务: 主任\n候选人: [{rows}]")

    assert lead(county) == "2026年4月18日起投票，1人当选：主任甲春。"


def test_a_tally_without_results_claims_no_outcome(county: SmallCounty):
    county.put("election/2026.csv", "姓名,职务,应选,得票\n甲春,主任,1,60\n")

    assert lead(county) == "2026年投票，得票已公布。"


def test_too_many_votes_are_reported_in_their_own_round(county: SmallCounty):
    rows = "1,主任,甲春,40,90\n1,主任,乙夏,30,90\n2,主任,甲春,60,80\n2,主任,乙夏,30,80\n"
    county.put("election/2026-04-18.csv", f"轮次,职务,姓名,得票,参加投票\n{rows}")

    (error,) = county.book().items["election"][0].errors

    assert (error.code, error.place.line) == ("ballots-ceiling", 4)


def titled_vote(county: SmallCounty, title: str, post: str) -> None:
    county.put(
        "election/2026-09-05.yaml",
        f"名称: {title}\n选举日: 2026-09-05\n登记选民: 600\n参加投票: 55\n"
        f"候选人: [{{姓名: 丁冬, 职务: {post}, 得票: 50, 结果: 当选}}]\n",
    )


@pytest.mark.parametrize("url", ["", "election/", "election/2026-09-05/", "topics/election/"])
def test_an_election_without_a_type_is_not_called_a_general_one(county: SmallCounty, url: str):
    titled_vote(county, "村民委员会委员补选", "委员")

    assert "换届选举" not in page_at(county.site(), url).content


@pytest.mark.parametrize(
    ("title", "post"),
    [
        ("股份经济合作社选举", "主任"),
        ("选举结果", "理事长"),
        ("乡贤参事会换届选举", "主任"),
        ("村委会关于道德评议会选举的公告", "主任"),
        ("选举结果", "调解会主任"),
    ],
)
def test_another_body_is_not_explained_with_the_committee_s_law(county: SmallCounty, title: str, post: str):
    titled_vote(county, title, post)

    page = page_at(county.site(), "election/2026-09-05/").content

    assert [words for words in ("丁冬", "组织法", "至少要", "过半数") if words in page] == ["丁冬"]
    assert "主任" not in election_fact(county.book())[0]


@pytest.mark.parametrize(("title", "post"), [("村务监督委员会选举", "主任"), ("委员补选", "委员")])
def test_the_head_stays_after_a_vote_for_another_post(county: SmallCounty, title: str, post: str):
    vote(county, *TEAM)
    titled_vote(county, title, post)

    assert election_fact(county.book())[0] == "甲春当选主任"


def test_the_electors_of_another_body_are_not_called_registered_voters(county: SmallCounty):
    county.put("election/2026-06-06.yaml", "名称: 监委会推选\n应到代表: 42\n候选人: {甲春: 35}\n")
    book = county.book()

    assert election_view(book, book.items["election"][0]).turnout[1] == ["选举人", "42人"]


@pytest.mark.parametrize(
    "title", ["选举结果", "清溪镇柳河村2026年第十二届换届选举计票单", "东片会场村委会选举"]
)
def test_a_title_that_names_no_other_body_is_the_committee_s(county: SmallCounty, title: str):
    titled_vote(county, title, "主任")

    assert election_fact(county.book())[0] == "丁冬当选主任"


@pytest.mark.parametrize(
    ("head", "voters"),
    [("名称: 监委会推选", "选举人"), ("类型: 补选\n选举方式: 村民代表会议", "代表会议组成人员")],
)
def test_deputies_have_one_name_in_tables_and_answers(county: SmallCounty, head: str, voters: str):
    county.put("election/2026-06-06.yaml", f"{head}\n应到代表: 42\n实到: 40\n候选人: {{甲春: 35}}\n")

    (turnout,) = (answer for answer in item_answers(county.book(), "election") if answer.name == "turnout")
    page = page_at(county.site(), "election/2026-06-06/").content

    assert f"：{voters}42人，参加投票40人" in turnout.sentence.replace(" ", "")
    assert f"{voters}（人）" in page
    assert "登记选民" not in page


def test_a_member_who_is_elected_deputy_holds_that_post(county: SmallCounty):
    vote(county, "委员 乙夏 当选副主任", *TEAM[1:])

    assert lead(county) == "2026年4月18日换届，3人当选：主任甲春，副主任乙夏，委员丙秋。"


def test_a_won_post_that_has_no_seats_is_quoted(county: SmallCounty):
    vote(county, "委员 乙夏 当选副主任", *TEAM[1:], more=SEATS)

    assert lead(county) == "2026年4月18日换届，3人当选：主任甲春，委员乙夏、丙秋。"
    assert "乙夏：当选副主任" in page_at(county.site(), "election/2026-04-18/").content


def test_a_count_in_a_sentence_is_not_said_to_be_absent(county: SmallCounty):
    vote(county, *TEAM, more="说明: 登记选民100人都到了场。\n")

    page = page_at(county.site(), "election/2026-04-18/").content

    assert "登记选民100人" in page
    assert "没有读到" not in page
    assert "没有写登记选民" not in page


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


def test_the_head_is_not_dated_by_a_member_s_by_election(county: SmallCounty):
    vote(county, *TEAM)
    titled_vote(county, "委员补选", "委员")

    dateline, _dot, remarks = election_fact(county.book())[1].replace(" ", "").partition("·")

    assert dateline == "2026年4月18日换届"
    assert "是否还在任" not in remarks


def test_a_post_without_results_is_neither_vacant_nor_counted(county: SmallCounty):
    county.put("election/2026-04-18.yaml", PARTLY_DECIDED)

    assert lead(county) == "2026年4月18日换届，写明当选的有1人：主任甲春。"


def test_a_candidate_without_a_result_for_one_post_is_not_said_to_have_lost(county: SmallCounty):
    county.put("election/2026-04-18.yaml", PARTLY_DECIDED)

    names = [answer.name for answer in item_answers(county.book(), "election")]

    assert "elected" in names
    assert "lost" not in names


def test_a_by_election_among_unknown_voters_is_given_no_quorum(county: SmallCounty):
    vote(county, TEAM[0], kind="补选", more="应到: 120\n实到: 70\n")
    book = county.book()

    assert election_view(book, book.items["election"][0]).quorum == []


def test_winners_are_not_counted_if_one_name_holds_two_posts(county: SmallCounty):
    vote(county, *TEAM, "委员 甲春 当选")

    assert lead(county) == "2026年4月18日换届，当选结果已公布：主任甲春，委员乙夏、丙秋、甲春。"


@pytest.mark.parametrize("title", ["", "溪口村委会推选结果\n"])
def test_a_vote_by_groups_is_not_explained_with_the_committees_law(county: SmallCounty, title: str):
    county.put("election/2026-04-18.csv", f"{title}组,姓名,得票,结果\n一队,甲春,29,当选\n二队,乙夏,31,当选\n")

    assert "村民委员会组织法" not in page_at(county.site(), "election/2026-04-18/").content


def test_a_write_in_without_a_post_does_not_need_a_seat(county: SmallCounty):
    vote(county, *TEAM, more=f"{SEATS}另选他人: 丁冬 11票\n")

    assert lead(county).endswith("：主任甲春，委员乙夏、丙秋。")


def test_winners_without_a_post_are_named_before_any_post(county: SmallCounty):
    county.put("election/2026-04-18.csv", "姓名,得票,结果\n甲春,51,当选主任\n乙夏,48,当选\n")

    assert lead(county).endswith("：乙夏，主任甲春。")


def test_holders_link_to_their_votes_and_the_tallies_mark_who_left(county: SmallCounty):
    vote(county, *TEAM)
    vote(county, "委员 丁冬 当选", more="离任人: 乙夏\n", kind="补选", day="2026-09-05")

    card = current_card(county.book(), "election")

    assert [(seating.text.replace(" ", ""), seating.anchor) for seating in card.seatings[1:]] == [
        ("2026年4月18日换届当选，60票", card.votes[1].anchors[1]),
        ("2026年9月5日补选当选，60票，接替乙夏", card.votes[0].anchors[0]),
    ]
    assert [[office[3] for office in vote.offices] for vote in card.votes] == [[""], ["", "乙夏已离任。"]]


@pytest.mark.parametrize("tally", ["姓名,职务,得票\n丁冬,主任,50\n", "姓名,得票,结果\n丁冬,50,当选\n"])
def test_a_chair_who_may_have_been_replaced_is_only_dated(county: SmallCounty, tally: str):
    vote(county, *TEAM, more="任期止: 2031-04-17\n")
    county.put("election/2026-09-05.csv", tally)

    assert lead(county).startswith("先后当选")
    assert election_fact(county.book())[1].replace(" ", "") == (
        "2026年4月18日换届·先当选的人是否还在任，从计票结果看不出来。"
    )


def test_a_chair_from_a_vote_of_unstated_type_does_not_inherit_the_term(county: SmallCounty):
    vote(county, *TEAM, more="任期止: 2031-04-17\n")
    titled_vote(county, "换届选举计票单", "主任")

    assert election_fact(county.book())[0] == "丁冬当选主任"
    assert "乙夏" in lead(county)
    assert "2031" not in lead(county)


@pytest.mark.parametrize(
    ("post", "seats", "votes", "codes"),
    [
        ("Chair", "seats: {Chair: 2}", 41, ["ballots-ceiling"]),
        ("主任", "seats: {主任: 2}", 41, ["ballots-ceiling"]),
        ("监委会主任", "", 41, ["ballots-ceiling"]),
        ("Treasurer", "", 41, ["votes-beyond-winners"]),
        ("委员", "", 41, ["votes-beyond-winners"]),
        ("委员", "", 40, []),
        ("委员", "seats: 2", 41, []),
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


@pytest.mark.parametrize("seats", ["应选总数: 3", "职数: {主任: 1}"])
def test_a_post_without_seats_is_checked_beside_stated_seats(county: SmallCounty, seats: str):
    vote(county, *TEAM, "委员 丁冬 未当选", "委员 戊云 未当选", more=f"参加投票: 100\n{seats}\n")

    (election,) = county.book().items["election"]

    assert [finding.code for finding in election.findings] == [
        "votes-beyond-winners",
        "elected-tie",
        "elected-tie",
    ]


@pytest.mark.parametrize(
    ("result", "title", "start"),
    [("Run-off", "", "截至"), ("未当选", "另行选举结果\n", "截至"), ("未当选", "", "先后当选")],
)
def test_a_runoff_in_its_own_file_fills_the_open_seat(
    county: SmallCounty, result: str, title: str, start: str
):
    vote(county, *TEAM, f"委员 丁冬 {result}", f"委员 戊云 {result}")
    county.put("election/2026-04-25.csv", f"{title}职务,姓名,得票,结果\n委员,丁冬,50,是\n委员,戊云,40,否\n")

    assert lead(county).startswith(start)


def test_an_unstated_round_is_not_called_the_first(county: SmallCounty):
    vote(county, *TEAM, more="登记选民: 110\n参加投票: 100\n废票: 1\n")

    assert "首次投票" not in page_at(county.site(), "election/2026-04-18/").content
    assert not [
        answer.name for answer in item_answers(county.book(), "election") if "首次投票" in answer.in_short
    ]


@pytest.mark.parametrize(
    ("first", "second", "current"),
    [
        ("村长", "主任", {"乙夏", "丁冬"}),
        ("主任", "村长", {"丁冬"}),
        ("村长", "委员", {"甲春", "丁冬"}),
        ("主任", "妇女委员", {"甲春", "丁冬"}),
    ],
)
def test_an_unknown_post_may_be_another_name_for_a_known_one(
    county: SmallCounty, first: str, second: str, current: set[str]
):
    vote(county, f"{first} 甲春 当选", "委员 乙夏 当选")
    vote(county, f"{second} 丁冬 当选", kind="补选", day="2026-09-05")

    team = current_team(county.book(), "election")

    assert {holder.winner.name for holder in team.holders if holder.is_current} == current


@pytest.mark.parametrize(
    ("term_end", "departure", "title"),
    [
        ("2031-04-17", "离任人: 乙夏\n", "现任班子"),
        ("2031-04-17", "", ""),
        ("2026-09-30", "离任人: 乙夏\n", ""),
    ],
)
def test_winners_are_called_the_current_committee_only_if_all_are_known_to_serve(
    county: SmallCounty, term_end: str, departure: str, title: str
):
    vote(county, *TEAM, more=f"任期止: {term_end}\n")
    vote(county, "委员 丁冬 当选", more=departure, kind="补选", day="2026-09-05")

    assert current_card(county.book(), "election").title == title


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


def test_the_home_page_names_the_winners_of_unknown_posts(county: SmallCounty):
    county.put(
        "election/2026-09-20.csv",
        "Position,Candidate,Votes,Elected\nDirector,Ann,410,yes\nDirector,Bob,180,no\nMember,Cy,450,yes\n",
    )

    fact, _date, _url = election_fact(county.book())

    assert [name for name in ("Ann", "Bob", "Cy") if name in fact] == ["Ann", "Cy"]


def test_a_record_without_candidates_is_not_said_to_lack_votes(county: SmallCounty):
    county.put("election/2026-06-06.yaml", "名称: 选举结果\n选举日: 2026-06-06\n说明: 甲春五十八票\n")

    assert election_fact(county.book())[0] == "详见记录"


@pytest.mark.parametrize(
    ("heading", "places", "lines"),
    [
        ("地區", ("{own}", "柳河鎮松嶺村"), [3]),
        ("来源", ("松岭村", "{own}"), [2]),
        ("村名", ("松岭村", ""), [2]),
        ("Village", ("{own}", "Elmstead"), [3]),
        ("地区", ("清溪镇{own}", ""), []),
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
