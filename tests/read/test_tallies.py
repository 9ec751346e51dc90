"""Every row of a tally is a candidate, a count, a note or an error."""

from __future__ import annotations

import json
import random

import pytest

from generator.read.documents.document_file import read_document, read_published_document
from generator.read.formats.csv_text import format_csv
from tests.support.elections import read_election_text

COLUMNS = ("职务", "姓名", "得票", "结果")
HEADER = "职务,姓名,得票,结果\n"
TALLY = f"{HEADER}主任,甲春,421,当选\n主任,乙夏,251,未当选\n"


def read(text: str, suffix: str = "csv", reader=read_document, stem: str = "2026"):
    return read_election_text(text, f"{stem}.{suffix}", reader)


def candidates(text: str, suffix: str = "csv"):
    _head, parts, findings = read(text, suffix)
    assert findings == [], text
    return parts["候选人"].keys(COLUMNS)


@pytest.mark.parametrize(
    "text",
    [
        "職務,候選人,得票數,結果\n主任,甲春,421,當選\n主任,乙夏,251,未當選\n登記選民,812\n",
        "主任候選人\n姓名;得票;備註\n甲春;421;當選\n乙夏;251;落選\n",
        "职务,姓名,会场,第一投票站,结果\n主任,甲春,400,21,当选\n主任,乙夏,200,51,\n",
        "结果,得票,姓名,职务\n当选,421,甲春,主任\n未当选,251,乙夏,主任\n",
        f"{HEADER}主任,甲春,421.00,当选\n〃,乙夏,251.0,未当选\n",
        "一、主任候选人（应选1名）\n姓名,得票,结果\n甲春,421,当选\n乙夏,251,\n",
        "职务,姓名,得票情况,,结果\n,,赞成,反对,\n主任,甲春,421,9,当选\n,乙夏,251,8,\n",
        f"{TALLY}登记选民,812人\n参选率,86%\n空白票,3\n合计,675\n年度,2026\n",
        "计票单\n（一）主任选举\n姓名,得票,结果\n甲春,421,当选\n乙夏,251,\n其他（3人）,4,\n總計,676,\n",
        "主任候选人,得赞成票,结果\n甲春,421,当选\n乙夏,251,\n",
        "主任\n序号,姓名,得票,结果,序号,姓名,得票,结果\n1,甲春,421,当选,2,乙夏,251,未当选\n",
        "职务,姓名,得票,当选人\n主任,甲春,421,甲春\n主任,乙夏,251,\n",
        "职务,姓名,得票,当选人\n主任,甲春,421,甲春\n主任,乙夏,251,甲春\n",
        "职务,姓名,得票,结果,当选人\n主任,甲春,421,当选,甲春\n主任,乙夏,251,未当选,\n",
        f"{TALLY}主任,另选他人,5,\n合计,2人,677,\n",
        "序号,职务,姓名,得票,结果\n1,主任,甲春,421,是\n2,,乙夏,251,否\n登记选民,812,参加投票,702\n",
    ],
)
def test_a_layout_does_not_change_the_candidates(text: str):
    assert candidates(text) == [("主任", "甲春", 421, "当选"), ("主任", "乙夏", 251, "未当选")]


def test_the_name_of_a_committee_is_not_a_post():
    assert candidates("计票单\n柳树村村民委员会\n姓名,得票\n甲春,30\n") == [(None, "甲春", 30, None)]


def test_the_rows_above_a_further_round_are_the_first_round():
    parts = read(f"{TALLY}另行选举\n委员,乙夏,300,当选\n")[1]

    assert list(parts["候选人"].column("轮次")) == ["首次投票", "首次投票", "另行选举"]


def test_the_separator_line_is_not_a_title():
    assert read(f"sep=,\n{TALLY}")[0].texts["名称"] == [""]


@pytest.mark.parametrize(
    "text",
    [
        "姓名,得票,结果\n甲春,451,当选主任\n乙夏,411,当选为副主任\n丙秋,230,未当选\n",
        "姓名,得票,备注\n甲春,451,当选（主任）\n乙夏,411,当选副主任\n丙秋,230,\n",
        "姓名,得票\n甲春,451\n乙夏,411\n丙秋,230\n甲春当选主任，乙夏当选副主任。\n",
    ],
)
def test_a_result_gives_the_post_that_it_names(text: str):
    assert candidates(f"应选：2\n{text}") == [
        ("主任", "甲春", 451, "当选"),
        ("副主任", "乙夏", 411, "当选"),
        (None, "丙秋", 230, "未当选"),
    ]


@pytest.mark.parametrize("heading", ["当选人", "当选人姓名"])
def test_a_list_of_winners_gives_names_and_results(heading: str):
    assert candidates(f"职务,{heading},得票\n主任,甲春,421\n") == [("主任", "甲春", 421, "当选")]


def test_a_candidate_for_member_may_be_elected_deputy():
    assert candidates(f"{TALLY}委员,丙秋,400,当选副主任\n")[2] == ("副主任", "丙秋", 400, "当选")


@pytest.mark.parametrize(("rows", "total"), [("", 672), (",废票,8,\n", 680)])
def test_a_sum_under_any_label_is_quoted_and_is_not_a_candidate(rows: str, total: int):
    text = f"{TALLY}{rows},拢共,{total},\n"

    assert candidates(text) == candidates(TALLY)
    assert read(text)[0].texts["说明"] == [f"拢共：{total}"]


@pytest.mark.parametrize("last", ["丙秋,300,当选", "丙秋,300,\n当选人：丙秋"])
def test_a_winner_whose_votes_happen_to_be_a_sum_is_a_candidate(last: str):
    assert candidates(f"姓名,得票,结果\n甲春,100,\n乙夏,200,\n{last}\n")[2] == (None, "丙秋", 300, "当选")


def test_unknown_columns_that_add_up_to_the_votes_are_left_out_with_a_warning():
    text = "姓名,职务,东片,西片,合计,备注\n甲春,主任,420,1,421,当选\n乙夏,主任,242,9,251"

    _head, parts, findings = read(text)

    assert parts["候选人"].keys(COLUMNS) == candidates(TALLY)
    assert [(finding.code, finding.facts["names"]) for finding in findings] == [
        ("extra-unshown", "东片、西片")
    ]


def test_leaders_of_several_groups_keep_their_groups():
    rows = candidates("组别,姓名,得票,结果\n一组,甲春,30,当选\n一组,乙夏,8,未当选\n二组,丙秋,41,当选\n")

    assert [row[1] for row in rows] == ["甲春（一组）", "乙夏（一组）", "丙秋（二组）"]


def test_a_group_in_a_merged_cell_applies_to_the_rows_below():
    rows = candidates("组别,姓名,得票,结果\n一组,甲春,31,当选\n,乙夏,16,\n二组,丙秋,20,\n,丁冬,34,当选\n")

    assert [row[1] for row in rows] == ["甲春（一组）", "乙夏（一组）", "丙秋（二组）", "丁冬（二组）"]


@pytest.mark.parametrize(
    "text",
    [
        "姓名,组,得票,结果\n甲春,一组,31,当选\n乙夏,二组,30,当选\n丁冬,,9,\n",
        "组,姓名,得票,结果\n一组,甲春,31,当选\n二组,甲春,30,当选\n,丁冬,9,\n",
        "组,姓名,得票,结果\n一组,甲春,31,当选\n一组,丙秋,8,\n二组,乙夏,30,当选\n,丁冬,9,\n",
        f"组,{HEADER}一组,委员,甲春,31,当选\n二组,委员,乙夏,30,当选\n,委员,丁冬,9,\n",
    ],
)
def test_a_group_that_was_only_left_blank_is_not_guessed(text: str):
    assert candidates(text)[-1][1] == "丁冬"


def test_candidates_may_be_listed_under_the_posts_of_any_body():
    _head, parts, findings = read("候选人:\n  理事长: {甲春: 54}\n  监事: {乙夏: 50}", "yaml")

    assert (list(parts["候选人"].texts["职务"]), findings) == (["理事长", "监事"], [])


def test_a_remark_keeps_its_closing_bracket():
    parts = read("委员: [甲春 54票 当选（妇女委员）]", "yaml")[1]

    assert list(parts["候选人"].texts["备注"]) == ["当选（妇女委员）"]


def test_namesakes_are_told_apart_by_their_group():
    rows = candidates("姓名,村民小组,得票\n甲春,一组,421\n甲春,5,251\n乙夏,二组,455\n")

    assert [row[1] for row in rows] == ["甲春（一组）", "甲春（5组）", "乙夏"]


@pytest.mark.parametrize(
    "text",
    [
        "候选人: [{姓名: 甲春, 得票: 421}, {姓名: 弃权, 得票: 10},"
        " {姓名: 废票, 得票: 8}, {姓名: 合计, 得票: 439}]",
        "候选人: {甲春: 421, 弃权: 10, 废票: 8, 合计: 439}",
    ],
)
def test_counts_among_the_candidates_fill_their_fields(text: str):
    assert candidates(text, "yaml") == [(None, "甲春", 421, None)]
    assert read(text, "yaml")[1]["投票"].keys(("弃权票", "废票")) == [(10, 8)]


def test_counts_of_single_posts_are_quoted():
    head, parts, _findings = read(f"{TALLY},废票,8,\n委员,丙秋,500,当选\n,废票,3,\n")

    assert head.texts["说明"] == ["主任 废票：8\n委员 废票：3"]
    assert parts["投票"].keys(("废票",)) == [(None,)]


@pytest.mark.parametrize(
    ("suffix", "text", "line", "code"),
    [
        ("csv", f"{TALLY}主任,甲春,3,未当选\n", 4, "candidate-repeated"),
        ("csv", f"{TALLY}主任,丙秋,3,当选副主任\n", 4, "winner-unmatched"),
        ("csv", f'{TALLY}",丙秋,9,未当选\n",丁冬,8,未当选\n', 4, "row-swallowed"),
        ("csv", "Name,Votes\nAnn,412\nBob,251\nMajority,161\nTurnout,670\n", 4, "candidate-or-margin"),
        ("csv", "姓名,得票\n甲春,412\n乙夏,251\n丙秋,37\n领先,161\n", 5, "candidate-or-margin"),
        ("csv", "Name,Votes\nAll,663\nAnn,412\nBob,251\nTurnout,663\n", 2, "candidate-or-count"),
        ("csv", "Name,Votes\nAnn,412\nBob,251\nAll,663\nLead,161\n", 4, "candidate-or-count"),
        ("csv", f"{TALLY},群众,700,\n", 4, "candidate-or-count"),
        ("csv", "姓名,得票\n甲春,421\n乙夏,251\n相加,672\n", 4, "candidate-or-count"),
        ("csv", "姓名,得票,结果,当选人\n甲春,421,当选,乙夏\n乙夏,251,未当选,\n", 3, "winner-unmatched"),
        ("csv", "姓名,得票,职务\n甲春,1,200\n", 2, "amount-split"),
        ("csv", "姓名,主任票,委员票,结果\n甲春,421,30,当选\n", 2, "winner-unmatched"),
        ("csv", "姓名,得票,结果\n甲春,421,候补委员\n", 2, "cell-enum"),
        ("csv", f"{TALLY},,35,\n", 4, "cell-required"),
        ("csv", TALLY.replace("421", "421.5"), 2, "cell-type"),
        ("csv", f"{TALLY}>>>>>>> main\n", 4, "row-unmerged"),
        ("csv", f'{TALLY}说明,"晴\n=======\n雨"\n', 4, "row-unmerged"),
        ("csv", TALLY + "甲," * 300, 4, "columns-too-many"),
        ("yaml", '候选人: {甲春: 421}\n说明: "晴\n=======\n雨"\n', 3, "row-unmerged"),
        ("yaml", "候选人:\n- {姓名: 甲春, 得票: 421}\n- {姓名: 合计, 得票: 420}\n", 3, "total-wrong"),
    ],
)
def test_a_row_that_cannot_be_read_is_reported_at_its_line(suffix: str, text: str, line: int, code: str):
    assert [(finding.place.line, finding.code) for finding in read(text, suffix)[2]] == [(line, code)]


@pytest.mark.parametrize("row", [">>>>>>> main", ",合计,600,"])
def test_a_published_tally_keeps_its_rows_and_gets_a_note(row: str):
    _head, parts, findings = read(f"{TALLY}{row}\n", reader=read_published_document)

    assert parts["候选人"].keys(("姓名", "得票")) == [("甲春", 421), ("乙夏", 251)]
    assert [(finding.place.line, finding.code, finding.is_error) for finding in findings] == [
        (4, "shown-error", False)
    ]


@pytest.mark.parametrize(
    ("suffix", "text"),
    [
        ("csv", '姓名,得票,备注\n甲春,421,"晴\n>>>>>>> 雨"\n'),
        ("yaml", "候选人:\n- 姓名: 甲春\n  得票: 421\n  备注: |-\n    晴\n    >>>>>>> 雨\n"),
    ],
)
def test_a_published_text_that_contains_a_conflict_marker_is_unchanged(suffix: str, text: str):
    _head, parts, findings = read(text, suffix, reader=read_published_document)

    assert parts["候选人"].texts["备注"][0].split() == ["晴", ">>>>>>>", "雨"]
    assert [finding.code for finding in findings] == ["shown-error"]
    assert [finding.code for finding in read(text, suffix)[2]] == ["row-unmerged"]


@pytest.mark.parametrize("gap", [",,,\n" * 3000, "," * 300], ids=["rows", "columns"])
def test_empty_cells_do_not_count_towards_the_limits(gap: str):
    assert candidates(f"{TALLY}{gap}监票人：丙秋\n") == candidates(TALLY)


def test_a_published_tally_whose_votes_cannot_be_read_is_not_kept():
    assert read(TALLY.replace("421", "4Z1"), reader=read_published_document) is None


def random_candidates(dice: random.Random) -> list[tuple[str, str, int, str]]:
    names = iter(dice.sample([first + last for first in "甲乙丙丁" for last in "春夏秋冬"], 12))
    return [
        (post, next(names), dice.randrange(2000), dice.choice(("当选", "未当选")))
        for post in dice.sample(("主任", "副主任", "委员"), dice.randint(1, 3))
        for _ in range(dice.randint(1, 4))
    ]


def as_csv(rows: list[dict], dice: random.Random) -> str:
    """Write rows in a random column order, number format and separator, with repeated posts shortened."""
    columns = dice.sample(COLUMNS, len(COLUMNS))
    number = dice.choice(("{}", "{:.2f}", "{:,}", "{}票"))
    separator = dice.choice(",;\t")
    lines = [columns]
    for above, row in zip([{}, *rows], rows, strict=False):
        cells = row | {"得票": number.format(row["得票"])}
        if "职务" in row and above.get("职务") == row["职务"]:
            cells["职务"] = dice.choice((row["职务"], "", "〃", "同上"))
        lines.append([cells.get(column, "") for column in columns])
    return dice.choice(("", f"sep={separator}\n", "选举结果\n")) + format_csv(lines, separator=separator)


@pytest.mark.slow
def test_random_tallies_keep_every_candidate_and_every_count():
    dice = random.Random(1)
    for _ in range(60):
        expected = random_candidates(dice)
        spoilt = dice.randrange(30)
        total = sum(row[2] for row in expected) + dice.choice((0, spoilt))
        rows = [dict(zip(COLUMNS, row, strict=True)) for row in expected]
        rows += dice.sample([{"姓名": "废票", "得票": spoilt}, {"姓名": "合计", "得票": total}], 2)
        texts = {"csv": as_csv(rows, dice), "yaml": f"候选人: {json.dumps(rows, ensure_ascii=False)}"}

        for suffix, text in texts.items():
            _head, parts, findings = read(text, suffix)

            assert findings == [], text
            assert parts["候选人"].keys(COLUMNS) == expected, text
            assert parts["投票"].keys(("废票",)) == [(spoilt,)], text


@pytest.mark.parametrize(
    ("text", "result"),
    [
        (f"{HEADER}一组组长,甲春,132,当选\n二组组长,乙夏,33,\n", None),
        ("组,姓名,得票,结果\n一组,甲春,132,当选\n二组,乙夏,33,\n", None),
        ("姓名,得票,结果\n甲春（一组）,132,当选\n乙夏（二组）,33,\n", None),
        (f"组,{HEADER}一组,主任,甲春,132,当选\n二组,主任,乙夏,33,\n", "未当选"),
    ],
)
def test_a_defeat_is_inferred_only_within_one_poll(text: str, result: str | None):
    assert candidates(text)[-1][-1] == result


def test_groups_are_kept_when_one_poll_is_undecided():
    rows = candidates("组,姓名,得票,结果\n一组,甲春,96,当选\n二组,乙夏,25,当选\n三组,丙秋,21,\n")

    assert [row[1] for row in rows] == ["甲春（一组）", "乙夏（二组）", "丙秋（三组）"]


@pytest.mark.parametrize("heading", ["当选职务", "结果"])
def test_a_column_of_posts_won_gives_post_and_result(heading: str):
    rows = candidates(f"姓名,得票,{heading}\n甲春,39,主任\n乙夏,17,\n")

    assert rows == [("主任", "甲春", 39, "当选"), (None, "乙夏", 17, None)]


@pytest.mark.parametrize(
    ("seats", "result"),
    [("", None), ("2", None), ("{委员: 2}", None), ("1", "未当选"), ("{委员: 1}", "未当选")],
)
@pytest.mark.parametrize("blank", ["", ", 结果: ''", ", 结果: —"])
def test_a_defeat_is_inferred_only_if_no_seat_is_left(seats: str, result: str | None, blank: str):
    rows = f"- {{姓名: 甲春, 得票: 455, 结果: 当选}}\n- {{姓名: 乙夏, 得票: 30{blank}}}"

    assert candidates(f"应选: {seats}\n委员:\n{rows}", "yaml")[1] == ("委员", "乙夏", 30, result)


def test_each_post_may_have_its_own_column_of_votes():
    assert candidates(
        "姓名,主任票,委员得票,当选职务\n甲春,488,11,主任\n乙夏,35,431,委员\n合计,523,442,\n"
    ) == [
        ("主任", "甲春", 488, "当选"),
        ("主任", "乙夏", 35, "未当选"),
        ("委员", "甲春", 11, None),
        ("委员", "乙夏", 431, "当选"),
    ]


@pytest.mark.parametrize("remark", ["候补", "候补委员"])
def test_a_win_with_a_remark_is_not_published_as_a_plain_win(remark: str):
    _head, _parts, findings = read(f"{HEADER}委员,甲春,421,当选（{remark}）\n")

    assert "cell-enum" in str(findings)


def test_a_remark_in_brackets_is_quoted_in_the_notes():
    head, parts, findings = read(f"参加投票：588人（含委托42人）\n{HEADER}委员,甲春,421,未当选（未过半）\n")

    assert findings == []
    assert parts["投票"].keys(("参加投票",)) == [(588,)]
    assert parts["候选人"].keys(COLUMNS) == [("委员", "甲春", 421, "未当选")]
    assert head.texts["说明"] == ["参加投票：588人（含委托42人）\n委员 甲春 结果：未当选（未过半）"]


@pytest.mark.parametrize("line", ["应到社员代表68人，实到63人", "代表45人", "主任因病请假"])
def test_a_line_that_only_mentions_a_post_is_not_a_caption(line: str):
    head, parts, _findings = read(f"计票单\n{line}\n姓名,得票\n甲春,30\n")

    assert parts["候选人"].keys(COLUMNS) == [(None, "甲春", 30, None)]
    assert head.texts["说明"] == [line]


@pytest.mark.parametrize("line", ["委员3名", "委员，应选3人", "（二）委员候选人得票情况", "委员（5选3）"])
def test_a_caption_may_state_the_seats_of_its_post(line: str):
    assert candidates(f"计票单\n{line}\n姓名,得票\n甲春,30\n") == [("委员", "甲春", 30, None)]


def test_a_win_is_read_if_its_remark_also_means_elected():
    assert candidates(f"{HEADER}主任,甲春,421,当选（连任）\n") == [("主任", "甲春", 421, "当选")]


def test_seats_that_are_written_in_other_words_are_quoted_and_not_read():
    head, _parts, findings = read("应选名额: 主任1名，委员若干\n主任: {甲春: 421}", "yaml")

    assert findings == []
    assert (head.texts["应选总数"], head.texts["说明"]) == ([""], ["应选总数：主任1名，委员若干"])


@pytest.mark.parametrize("time", ["上午8时至下午2时", "（星期日）", " 8:00-14:00"])
def test_a_time_of_day_does_not_change_the_date(time: str):
    head, _parts, findings = read(f"选举日: 2026年3月29日{time}\n主任: {{甲春: 421}}", "yaml")

    assert (head.texts["选举日"], findings) == (["2026-03-29"], [])


@pytest.mark.parametrize("text", ["2026年3月29日上午至30日下午", "2026年3月29日（原定）", "3月29日"])
def test_a_date_in_other_words_is_quoted_and_not_read(text: str):
    head, _parts, findings = read(f"选举日: {text}\n主任: {{甲春: 421}}", "yaml")

    assert (head.texts["选举日"], head.texts["说明"], findings) == ([""], [f"选举日：{text}"], [])


@pytest.mark.parametrize("line", ["选举日: 2026年13月1日", "登记选民: 8OO", "任期止: 2031年换届时"])
def test_a_typo_or_a_deadline_in_words_is_refused(line: str):
    _head, _parts, findings = read(f"{line}\n主任: {{甲春: 421}}", "yaml")

    assert "cell-type" in str(findings)


@pytest.mark.parametrize("remark", ["兼妇联主席", "原副主任"])
def test_another_post_in_brackets_is_not_the_post_won(remark: str):
    head, parts, findings = read(f"{HEADER}委员,甲春,421,当选（{remark}）\n")

    assert (parts["候选人"].keys(COLUMNS), findings) == ([("委员", "甲春", 421, "当选")], [])
    assert head.texts["说明"] == [f"委员 甲春 结果：当选（{remark}）"]


def test_a_column_that_names_two_rounds_gives_the_round_under_any_heading():
    parts = read("阶段,姓名,得票\n正式选举,甲春,340\n,乙夏,300\n另行选举,甲春,380\n")[1]

    assert list(parts["候选人"].column("轮次")) == ["首次投票", "首次投票", "另行选举"]


def test_a_column_that_names_only_a_further_round_does_not_give_the_round():
    parts = read("姓名,得票,下一步\n甲春,340,另行选举\n乙夏,300,\n")[1]

    assert list(parts["候选人"].column("轮次")) == ["首次投票", "首次投票"]


def test_a_secondary_list_in_sentences_is_quoted_in_the_notes():
    head, _parts, findings = read("公告: [3月1日张榜, 3月9日再次张榜]\n主任: {甲春: 421}", "yaml")

    assert (head.texts["说明"], findings) == (["公告：\n3月1日张榜\n3月9日再次张榜"], [])


def test_leaders_keep_their_groups_when_only_the_result_names_the_post():
    rows = candidates("组,姓名,得票,推选结果\n一组,甲春,29,当选组长\n,乙夏,12,\n二组,丙秋,31,当选组长\n")

    assert [row[1] for row in rows] == ["甲春（一组）", "乙夏（一组）", "丙秋（二组）"]


def test_groups_that_each_elect_a_leader_and_a_deputy_keep_their_names():
    rows = candidates(f"组,{HEADER}一组,组长,甲春,29,当选\n,副组长,乙夏,22,当选\n二组,组长,丙秋,31,当选\n")

    assert [row[1] for row in rows] == ["甲春（一组）", "乙夏（一组）", "丙秋（二组）"]


def test_a_column_of_posts_won_may_also_state_a_defeat():
    assert candidates("姓名,得票,当选职务\n甲春,39,主任\n乙夏,17,未当选\n")[1] == (None, "乙夏", 17, "未当选")


def test_the_caption_of_a_round_may_have_a_number_and_a_remark():
    head, parts, findings = read(f"{TALLY}二、另行选举（3月11日）\n{HEADER}委员,乙夏,300,当选\n")

    assert list(parts["候选人"].column("轮次")) == ["首次投票", "首次投票", "另行选举"]
    assert (head.texts["说明"], findings) == (["二、另行选举（3月11日）"], [])


def test_a_sentence_may_name_the_body_before_the_post():
    rows = candidates("职务,姓名,得票\n主任,甲春,41\n委员,乙夏,9\n甲春当选村务监督委员会主任。\n")

    assert rows == [("主任", "甲春", 41, "当选"), ("委员", "乙夏", 9, None)]


@pytest.mark.parametrize("heading", ["屯别", "屯（组）", "所在社"])
def test_namesakes_are_told_apart_by_any_kind_of_group(heading: str):
    rows = candidates(f"{heading},姓名,得票\n前屯,甲春,47\n腰屯,甲春,19\n")

    assert [row[1] for row in rows] == ["甲春（前屯）", "甲春（腰屯）"]


def test_a_time_of_day_may_have_a_key_of_its_own():
    head, _parts, findings = read("选举日: 2026-04-12\n时间: 上午9点\n主任: {甲春: 421}", "yaml")

    assert (head.texts["选举日"], head.texts["说明"], findings) == (["2026-04-12"], ["时间：上午9点"], [])


def test_the_number_of_an_annex_is_not_the_title():
    head = read(f"附件3\n计票单\n{TALLY}")[0]

    assert (head.texts["名称"], head.texts["说明"]) == (["计票单"], ["附件3"])


@pytest.mark.parametrize(
    "rest", ["丙秋,100,\n", "丙秋,100,\n参加投票,600\n", "丙秋,100,未当选\n参加投票,500\n"]
)
def test_a_candidate_whose_votes_equal_the_lead_by_chance_is_not_questioned(rest: str):
    assert len(candidates(f"姓名,得票,结果\n甲春,300,\n乙夏,200,\n{rest}")) == 3


BY_STATION = "Polling station,Candidate,Votes\nHall,Ann,30\nHall,Bob,20\nSchool,Ann,30\nSchool,Bob,80\n"


@pytest.mark.parametrize(
    "text",
    [
        BY_STATION,
        f"{BY_STATION},Total,160\n",
        f"{BY_STATION}Everywhere,Ann,60\nEverywhere,Bob,100\n",
        "序号,票箱,姓名,得票\n1,1,Ann,30\n2,,Bob,20\n,,小计,50\n3,2,Ann,30\n4,,Bob,80\n,,小计,110\n",
        "Candidate,Station 1,Station 2\nAnn,30,30\nBob,20,80\nTotal,50,110\n",
        "Candidate, Station 1, Station 2, Total\nAnn,30,30,60\nBob,20,80,100\nTotal,50,110,160\n",
        "Candidate,Station 1,Station 2,All stations\nAnn,30,30,60\nBob,20,80,100\n",
        "Candidate,Station 1,Station 2,Postal,Votes\nAnn,30,25,5,60\nBob,,99,1,100\n",
        "姓名,第一投票站,流动票箱,得票合计\nAnn,60,—,60\nBob,20,80,100\n合计,80,80,160\n",
        "姓名,中心会场,流动票箱,得票\nAnn,150,10,60\nBob,150,10,100\n",
    ],
)
def test_votes_by_polling_station_are_added(text: str):
    assert candidates(text) == [(None, "Ann", 60, None), (None, "Bob", 100, None)]


@pytest.mark.parametrize(
    ("text", "code"),
    [
        (f"{BY_STATION}School,Bob,80\n", "candidate-repeated"),
        (f"{BY_STATION}Total,Ann,60\nTotal,Bob,101\n", "candidate-repeated"),
        (BY_STATION.replace("Polling station", "Stage"), "candidate-repeated"),
        ("Candidate,Station 1,Station 2,Postal\nAnn,30,30,5\nBob,20,80,4\n", "key-absent"),
    ],
)
def test_votes_are_not_added_if_the_sum_might_be_false(text: str, code: str):
    assert code in [finding.code for finding in read(text)[2]]


def test_the_count_of_one_station_is_not_the_count_of_the_election():
    head, parts, _findings = read(f"{BY_STATION}Hall,Spoilt,3\nSchool,Spoilt,3\n")

    assert head.texts["说明"] == ["Hall Spoilt：3\nSchool Spoilt：3"]
    assert parts["投票"].keys(("废票",)) == [(None,)]


@pytest.mark.parametrize(
    ("stem", "written", "day"),
    [
        ("2026", "20/09/2026", "2026-09-20"),
        ("2026", "46285", "2026-09-20"),
        ("2026", "9/20/2026", "2026-09-20"),
        ("2026-09-05", "05/09/2026", "2026-09-05"),
        ("2026-09-20", "20/9/26", "2026-09-20"),
    ],
)
def test_a_date_is_read_in_the_only_order_that_fits(stem: str, written: str, day: str):
    head, _parts, findings = read(f"date,name,votes\n{written},Ann,30\n{written},Bob,20\n", stem=stem)

    assert findings == []
    assert head.texts["选举日"] == [day]


def test_a_date_with_two_readings_is_refused():
    findings = read("date: 05/09/2026\ncandidates: {Ann: 30}\n", "yaml")[2]

    assert [(finding.place.column, finding.is_error) for finding in findings] == [("选举日", True)]


def test_a_party_in_a_tally_is_left_off_the_page():
    assert [finding.code for finding in read("Candidate,Party,Votes\nAnn,Green,30\n")[2]] == ["extra-unshown"]


@pytest.mark.parametrize("header", ["Name,Station 1,Station 2,Total", "姓名,第一投票站,流动票箱,得票合计"])
@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        ("Bob,20,80,900", [(3, "station-sum")]),
        ("Bob,2O,80,100\nTotal,50,110,160", [(3, "station-count")]),
        ("Bob,-20,80,60", [(3, "station-count")]),
        ("Bob,20,80,100\nTotal,51,109,160", [(4, "total-wrong"), (4, "total-wrong")]),
    ],
)
def test_stations_are_checked_across_and_down(header: str, rows: str, expected: list[tuple[int, str]]):
    text = f"{header}\nAnn,30,30,60\n{rows}\n"

    assert [(finding.place.line, finding.code) for finding in read(text)[2]] == expected
    assert read(text, reader=read_published_document) is not None


def test_a_title_that_ends_in_a_year_is_not_a_candidate():
    assert candidates(f"Election results 2026,,,\n{TALLY}") == candidates(TALLY)


@pytest.mark.parametrize(("post", "result"), [("Chair", "未当选"), ("主任", "未当选"), ("Vice chair", None)])
def test_a_chair_has_one_seat_in_either_language(post: str, result: str | None):
    assert candidates(f"{HEADER}{post},Ann,9,won\n{post},Bob,5,\n")[1][3] == result
