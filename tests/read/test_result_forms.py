"""Tallies and notices as election officers write them: their rounds, seats, counts and winners."""

from __future__ import annotations

import pytest

from tests.support.elections import read_election_text as read

HEADER = "职务,姓名,得票,结果\n"
ROWS = "主任,甲春,421,当选\n主任,乙夏,251,未当选\n委员,丙秋,500,当选\n委员,丁冬,480,当选\n委员,戊雨,90,\n"
RUNOFF = "候选人:\n- {姓名: 甲春, 职务: 委员, 得票: 330, 结果: 当选}\n"


def rows(text: str, part: str, *columns: str, name: str = "2026.csv"):
    _head, parts, findings = read(text, name)
    assert findings == [], text
    return parts[part].keys(columns)


def codes(text: str, name: str = "2026.csv") -> list[str]:
    return [finding.code for finding in read(text, name)[2]]


@pytest.mark.parametrize(
    ("name", "text", "expected"),
    [
        ("2026.csv", f"轮次,第二轮\n参加投票,700\n{HEADER}委员,甲春,330,当选\n", "另行选举"),
        (
            "2026.yaml",
            "名称: 另行选举\n选举日: 2026-01-25\n投票: [{轮次: 首次投票, 投票日: 2026-01-25}]\n"
            "候选人: [{轮次: 首次投票, 职务: 委员, 姓名: 甲春, 得票: 330, 结果: 当选}]",
            "另行选举",
        ),
        ("2026.yaml", f"title: Final round 2026\n{RUNOFF}", "首次投票"),
    ],
)
def test_a_title_a_key_or_the_name_of_the_file_may_state_the_round(name: str, text: str, expected: str):
    for part in ("候选人", "投票"):
        assert rows(text, part, "轮次", name=name) == [(expected,)]


@pytest.mark.parametrize("count", ["参加投票：700", "参加投票,700"])
def test_a_count_below_the_caption_of_a_round_is_of_that_round(count: str):
    text = f"参加投票,860\n{HEADER}{ROWS}另行选举\n{count}\n{HEADER}副主任,乙夏,300,当选\n"

    assert rows(text, "投票", "轮次", "参加投票") == [("首次投票", 860), ("另行选举", 700)]


@pytest.mark.parametrize(
    "label",
    ["Blanks", "Over votes"],
)
def test_a_row_that_cannot_be_a_person_is_a_count(label: str):
    text = f"Candidate,Votes\nAnn Blank,412\nBo Moor,388\n{label},37\nTOTALS,837\n"
    head, parts, _findings = read(text)

    assert rows(text, "候选人", "姓名") == [("Ann Blank",), ("Bo Moor",)]
    assert 37 in parts["投票"].keys(("弃权票", "废票"))[0] or head.texts["说明"] == [f"{label}：37"]


def test_the_column_of_results_needs_no_heading():
    assert rows("Name,Votes,\nAnn,412,Elected\nBo,37,\n", "候选人", "结果") == [("当选",), (None,)]


def test_a_row_beyond_the_valid_ballots_is_questioned():
    assert codes("Valid,800\nName,Votes\nAnn,412\nBo,388\nSpare,37\n") == ["candidate-or-count"]


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("2026.csv", f'"Seats: 1 chair, 2 members"\n{HEADER}{ROWS}'),
        ("2026.yaml", "应选名额: 主任1名，委员2名\n主任: {甲春: 421}\n委员: {丙秋: 500}"),
    ],
)
def test_a_line_may_state_the_seats(name: str, text: str):
    assert rows(text, "职数", "职务", "应选", name=name) == [("主任", 1), ("委员", 2)]


@pytest.mark.parametrize(
    "line",
    ["应选5人，其中主任1人，委员2人", "应选总数：3\n应选委员2名"],
)
def test_a_line_that_may_mean_something_else_states_no_seats(line: str):
    assert rows(f"计票单\n{line}\n{HEADER}{ROWS}", "职数", "职务") == []


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("2026.csv", "村民委员会当选名单\n职务,姓名\n主任,甲春\n委员,丙秋\n,丁冬\n"),
        ("2026.csv", "职务,当选人\n主任,甲春\n委员,丙秋、丁冬\n"),
        ("2026.yaml", "当选人: {主任: 甲春, 委员: [丙秋, 丁冬]}"),
        (
            "2026.yaml",
            "当选人: [{姓名: 甲春, 职务: 主任}, {姓名: 丙秋, 职务: 委员}, {姓名: 丁冬, 职务: 委员}]",
        ),
    ],
)
def test_winners_may_be_named_without_votes(name: str, text: str):
    assert rows(text, "候选人", "职务", "姓名", "得票", "结果", name=name) == [
        ("主任", "甲春", None, "当选"),
        ("委员", "丙秋", None, "当选"),
        ("委员", "丁冬", None, "当选"),
    ]


@pytest.mark.parametrize(
    ("text", "code"),
    [
        (f"{HEADER}主任,甲春,,当选\n主任,乙夏,251,未当选\n", "cell-required"),
        ("Name,Score,Result\nAnn,412,elected\nBo,388,\n", "key-absent"),
    ],
)
def test_other_missing_votes_are_an_error(text: str, code: str):
    assert codes(text) == [code]


@pytest.mark.parametrize(
    "text",
    [
        "Candidate,Precinct 1,Precinct 2,TOTALS\nAnn,8,6,14\nBo,3,7,10\nBlanks,1,0,1\nTOTALS,12,13,25\n",
        "Precinct,Ann,Bo\nHall,8,10\nSchool,6,\nRegistered voters,40\n",
        "Precinct;Ann;Bo\r\n1;8;3\r\n\r\n2;6;7\r\n",
        "Precinct,Ann,Bo,Blanks,Total\n1,8,3,1,12\n2,6,7,0,13\nTOTALS,14,10,1,25\n",
        "Results\nPolling station,Ann,Bo,Turnout %\nHall,8,3,50%\nSchool,6,7,61%\nWhole town,14,10,55%\n",
    ],
)
def test_a_published_layout_gives_each_candidates_total(text: str):
    assert rows(text, "候选人", "姓名", "得票") == [("Ann", 14), ("Bo", 10)]


def test_the_counts_of_the_stations_are_added():
    text = "投開票所,甲春,乙夏,投票數,選舉人數\n0001,8,3,12,20\n0002,6,7,13,20\n"

    assert rows(text, "投票", "参加投票", "登记选民") == [(25, 40)]


@pytest.mark.parametrize(
    ("text", "code"),
    [
        ("Precinct,Ann,Bo\n1,8,3\n2,6,7\nTotal,14,11\n", "total-wrong"),
        ("Precinct,Ann,Bo\n1,8,3\n2,6,7O\n", "station-count"),
        ("Ward,Precinct,Ann,Bo\n1,1,8,3\n1,2,6,7\nWard 1,,14,11\n", "total-wrong"),
        ("Year,Precinct,Ann,Bo\n2021,1,8,3\n2026,1,6,7\n", "tally-layout"),
        ("Precinct,Ann,Bo\n1,8,3\nNorth side\n2,6,7\n", "tally-layout"),
        ("Selectman,A,B\nAnn,8,6\nBo,3,7\n", "tally-layout"),
    ],
)
def test_an_unreadable_tally_gets_one_message(text: str, code: str):
    assert codes(text) == [code]


@pytest.mark.parametrize(
    ("text", "names"),
    [
        ("Precinct,Ann,Bo,Machine,Hand\n1,8,3,10,1\n2,6,7,9,4\n", "Machine、Hand"),
        ("Precinct,Machine,Ann,Bo\n1,1,80,30\n1,2,60,70\n2,1,50,20\n", "Machine"),
    ],
)
def test_a_column_whose_figures_suggest_a_count_is_questioned(text: str, names: str):
    assert [(finding.code, finding.facts["names"]) for finding in read(text)[2]] == [
        ("candidate-column", names)
    ]


def test_the_notes_of_an_english_tally_have_no_chinese_label():
    head = read("Voted: 24 (60%)\nName,Votes\nAnn,13 (54.2%)\nBo,11\n")[0]

    assert head.texts["说明"] == ["voted: 24 (60%)\nAnn: 13 (54.2%)"]


def test_the_candidates_for_two_bodies_may_stand_side_by_side():
    text = "序号,理事会候选人,得票,序号,监事会候选人姓名,得赞成票\n1,甲春,58,1,丙秋,49\n2,乙夏,30,,,\n"

    assert rows(text, "候选人", "职务", "姓名", "得票") == [
        ("理事会", "甲春", 58),
        ("理事会", "乙夏", 30),
        ("监事会", "丙秋", 49),
    ]


DECLARATION = """Candidate,Description,Votes
Ann Hill,,312 Elected
Bo Moor,,198
Cy Dale,,287 ELECTED
Ballot papers rejected,,Papers
(a),no official mark,1
(b),unmarked,5
Total,,{total}
Number of seats: 2
"""


def test_a_declaration_has_its_results_beside_the_votes():
    assert rows(DECLARATION.format(total=6), "候选人", "姓名", "得票", "结果") == [
        ("Ann Hill", 312, "当选"),
        ("Bo Moor", 198, "未当选"),
        ("Cy Dale", 287, "当选"),
    ]


def test_a_declaration_keeps_its_rejected_papers_as_a_note():
    assert "(b) unmarked: 5\nTotal: 6" in read(DECLARATION.format(total=6))[0].texts["说明"][0]


def test_the_total_of_rejected_papers_is_compared_with_their_own_rows():
    (finding,) = read(DECLARATION.format(total=7))[2]

    assert (finding.code, finding.place.line, finding.facts["computed"]) == ("total-wrong", 8, "6")


def test_a_tally_whose_votes_cannot_be_read_gets_one_message_at_the_first_cell():
    (finding,) = read("Name,Votes\nAnn,312 of 431\nBo,198 of 431\nCy,20 of 431\n")[2]

    assert (finding.code, finding.place.line, finding.place.column) == ("cell-type", 2, "得票")
