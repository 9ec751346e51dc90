"""Every row of a tally is a candidate, a count, a note or an error."""

from __future__ import annotations

import pytest

from generator.read.documents.document_file import read_document, read_published_document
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
        "一、主任候选人（应选1名）\n姓名,得票,结果\n甲春,421,当选\n乙夏,251,\n",
        "职务,姓名,得票情况,,结果\n,,赞成,反对,\n主任,甲春,421,9,当选\n,乙夏,251,8,\n",
        f"{TALLY}登记选民,812人\n参选率,86%\n空白票,3\n合计,675\n年度,2026\n",
        "计票单\n（一）主任选举\n姓名,得票,结果\n甲春,421,当选\n乙夏,251,\n其他（3人）,4,\n總計,676,\n",
    ],
)
def test_a_layout_does_not_change_the_candidates(text: str):
    assert candidates(text) == [("主任", "甲春", 421, "当选"), ("主任", "乙夏", 251, "未当选")]


def test_the_separator_line_is_not_a_title():
    assert read(f"sep=,\n{TALLY}")[0].texts["名称"] == [""]


def test_a_result_gives_the_post_that_it_names():
    text = "姓名,得票,结果\n甲春,451,当选主任\n乙夏,411,当选为副主任\n丙秋,230,未当选\n"
    assert candidates(f"应选：2\n{text}") == [
        ("主任", "甲春", 451, "当选"),
        ("副主任", "乙夏", 411, "当选"),
        (None, "丙秋", 230, "未当选"),
    ]


@pytest.mark.parametrize("heading", ["当选人", "当选人姓名"])
def test_a_list_of_winners_gives_names_and_results(heading: str):
    assert candidates(f"职务,{heading},得票\n主任,甲春,421\n") == [("主任", "甲春", 421, "当选")]


def test_a_sum_under_any_label_is_quoted_and_is_not_a_candidate():
    rows = ""
    total = 672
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


def test_a_group_in_a_merged_cell_applies_to_the_rows_below():
    rows = candidates("组别,姓名,得票,结果\n一组,甲春,31,当选\n,乙夏,16,\n二组,丙秋,20,\n,丁冬,34,当选\n")

    assert [row[1] for row in rows] == ["甲春（一组）", "乙夏（一组）", "丙秋（二组）", "丁冬（二组）"]


@pytest.mark.parametrize(
    "text",
    [
        "姓名,组,得票,结果\n甲春,一组,31,当选\n乙夏,二组,30,当选\n丁冬,,9,\n",
        f"组,{HEADER}一组,委员,甲春,31,当选\n二组,委员,乙夏,30,当选\n,委员,丁冬,9,\n",
    ],
)
def test_a_group_that_was_only_left_blank_is_not_guessed(text: str):
    assert candidates(text)[-1][1] == "丁冬"


def test_a_remark_keeps_its_closing_bracket():
    parts = read("委员: [甲春 54票 当选（妇女委员）]", "yaml")[1]

    assert list(parts["候选人"].texts["备注"]) == ["当选（妇女委员）"]


def test_namesakes_are_told_apart_by_their_group():
    rows = candidates("姓名,村民小组,得票\n甲春,一组,421\n甲春,5,251\n乙夏,二组,455\n")

    assert [row[1] for row in rows] == ["甲春（一组）", "甲春（5组）", "乙夏"]


def test_counts_among_the_candidates_fill_their_fields():
    text = "候选人: {甲春: 421, 弃权: 10, 废票: 8, 合计: 439}"
    assert candidates(text, "yaml") == [(None, "甲春", 421, None)]
    assert read(text, "yaml")[1]["投票"].keys(("弃权票", "废票")) == [(10, 8)]


def test_counts_of_single_posts_are_quoted():
    head, parts, _findings = read(f"{TALLY},废票,8,\n委员,丙秋,500,当选\n,废票,3,\n")

    assert head.texts["说明"] == ["主任 废票：8\n委员 废票：3"]
    assert parts["投票"].keys(("废票",)) == [(None,)]


@pytest.mark.parametrize(
    ("suffix", "text", "line", "code"),
    [
        ("csv", f"{TALLY}主任,丙秋,3,当选副主任\n", 4, "winner-unmatched"),
        ("csv", f'{TALLY}",丙秋,9,未当选\n",丁冬,8,未当选\n', 4, "row-swallowed"),
        ("csv", "姓名,得票\n甲春,412\n乙夏,251\n丙秋,37\n领先,161\n", 5, "candidate-or-margin"),
        ("csv", "Name,Votes\nAll,663\nAnn,412\nBob,251\nTurnout,663\n", 2, "candidate-or-count"),
        ("csv", "姓名,得票,结果,当选人\n甲春,421,当选,乙夏\n乙夏,251,未当选,\n", 3, "winner-unmatched"),
        ("csv", "姓名,得票,职务\n甲春,1,200\n", 2, "amount-split"),
        ("csv", "姓名,主任票,委员票,结果\n甲春,421,30,当选\n", 2, "winner-unmatched"),
        ("csv", f"{TALLY}>>>>>>> main\n", 4, "row-unmerged"),
        ("csv", f'{TALLY}说明,"晴\n=======\n雨"\n', 4, "row-unmerged"),
        ("yaml", '候选人: {甲春: 421}\n说明: "晴\n=======\n雨"\n', 3, "row-unmerged"),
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


def test_a_published_text_that_contains_a_conflict_marker_is_unchanged():
    suffix = "csv"
    text = '姓名,得票,备注\n甲春,421,"晴\n>>>>>>> 雨"\n'
    _head, parts, findings = read(text, suffix, reader=read_published_document)

    assert parts["候选人"].texts["备注"][0].split() == ["晴", ">>>>>>>", "雨"]
    assert [finding.code for finding in findings] == ["shown-error"]
    assert [finding.code for finding in read(text, suffix)[2]] == ["row-unmerged"]


def test_a_published_tally_whose_votes_cannot_be_read_is_not_kept():
    assert read(TALLY.replace("421", "4Z1"), reader=read_published_document) is None


@pytest.mark.parametrize(
    ("text", "result"),
    [
        ("姓名,得票,结果\n甲春（一组）,132,当选\n乙夏（二组）,33,\n", None),
        (f"组,{HEADER}一组,主任,甲春,132,当选\n二组,主任,乙夏,33,\n", "未当选"),
    ],
)
def test_a_defeat_is_inferred_only_within_one_poll(text: str, result: str | None):
    assert candidates(text)[-1][-1] == result


def test_a_column_of_posts_won_gives_post_and_result():
    heading = "结果"
    rows = candidates(f"姓名,得票,{heading}\n甲春,39,主任\n乙夏,17,\n")

    assert rows == [("主任", "甲春", 39, "当选"), (None, "乙夏", 17, None)]


@pytest.mark.parametrize(
    ("seats", "result"),
    [("{委员: 2}", None), ("1", "未当选")],
)
@pytest.mark.parametrize("blank", ["", ", 结果: —"])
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


def test_a_win_with_a_remark_is_not_published_as_a_plain_win():
    remark = "候补委员"
    _head, _parts, findings = read(f"{HEADER}委员,甲春,421,当选（{remark}）\n")

    assert "cell-enum" in str(findings)


def test_a_remark_in_brackets_is_quoted_in_the_notes():
    head, parts, findings = read(f"参加投票：588人（含委托42人）\n{HEADER}委员,甲春,421,未当选（未过半）\n")

    assert findings == []
    assert parts["投票"].keys(("参加投票",)) == [(588,)]
    assert parts["候选人"].keys(COLUMNS) == [("委员", "甲春", 421, "未当选")]
    assert head.texts["说明"] == ["参加投票：588人（含委托42人）\n委员 甲春 结果：未当选（未过半）"]


def test_a_line_that_only_mentions_a_post_is_not_a_caption():
    line = "主任因病请假"
    head, parts, _findings = read(f"计票单\n{line}\n姓名,得票\n甲春,30\n")

    assert parts["候选人"].keys(COLUMNS) == [(None, "甲春", 30, None)]
    assert head.texts["说明"] == [line]


def test_seats_that_are_written_in_other_words_are_quoted_and_not_read():
    head, _parts, findings = read("应选名额: 主任1名，委员若干\n主任: {甲春: 421}", "yaml")

    assert findings == []
    assert (head.texts["应选总数"], head.texts["说明"]) == ([""], ["应选总数：主任1名，委员若干"])


@pytest.mark.parametrize("time", ["上午8时至下午2时", " 8:00-14:00"])
def test_a_time_of_day_does_not_change_the_date(time: str):
    head, _parts, findings = read(f"选举日: 2026年3月29日{time}\n主任: {{甲春: 421}}", "yaml")

    assert (head.texts["选举日"], findings) == (["2026-03-29"], [])


@pytest.mark.parametrize("text", ["2026年3月29日（原定）", "3月29日"])
def test_a_date_in_other_words_is_quoted_and_not_read(text: str):
    head, _parts, findings = read(f"选举日: {text}\n主任: {{甲春: 421}}", "yaml")

    assert (head.texts["选举日"], head.texts["说明"], findings) == ([""], [f"选举日：{text}"], [])


@pytest.mark.parametrize("remark", ["兼妇联主席", "原副主任"])
def test_another_post_in_brackets_is_not_the_post_won(remark: str):
    head, parts, findings = read(f"{HEADER}委员,甲春,421,当选（{remark}）\n")

    assert (parts["候选人"].keys(COLUMNS), findings) == ([("委员", "甲春", 421, "当选")], [])
    assert head.texts["说明"] == [f"委员 甲春 结果：当选（{remark}）"]


def test_a_column_that_names_two_rounds_gives_the_round_under_any_heading():
    parts = read("阶段,姓名,得票\n正式选举,甲春,340\n,乙夏,300\n另行选举,甲春,380\n")[1]

    assert list(parts["候选人"].column("轮次")) == ["首次投票", "首次投票", "另行选举"]


def test_a_secondary_list_in_sentences_is_quoted_in_the_notes():
    head, _parts, findings = read("公告: [3月1日张榜, 3月9日再次张榜]\n主任: {甲春: 421}", "yaml")

    assert (head.texts["说明"], findings) == (["公告：\n3月1日张榜\n3月9日再次张榜"], [])


def test_a_column_of_posts_won_may_also_state_a_defeat():
    assert candidates("姓名,得票,当选职务\n甲春,39,主任\n乙夏,17,未当选\n")[1] == (None, "乙夏", 17, "未当选")


def test_the_caption_of_a_round_may_have_a_number_and_a_remark():
    head, parts, findings = read(f"{TALLY}二、另行选举（3月11日）\n{HEADER}委员,乙夏,300,当选\n")

    assert list(parts["候选人"].column("轮次")) == ["首次投票", "首次投票", "另行选举"]
    assert (head.texts["说明"], findings) == (["二、另行选举（3月11日）"], [])


def test_a_time_of_day_may_have_a_key_of_its_own():
    head, _parts, findings = read("选举日: 2026-04-12\n时间: 上午9点\n主任: {甲春: 421}", "yaml")

    assert (head.texts["选举日"], head.texts["说明"], findings) == (["2026-04-12"], ["时间：上午9点"], [])


def test_the_number_of_an_annex_is_not_the_title():
    head = read(f"附件3\n计票单\n{TALLY}")[0]

    assert (head.texts["名称"], head.texts["说明"]) == (["计票单"], ["附件3"])


def test_a_candidate_whose_votes_equal_the_lead_by_chance_is_not_questioned():
    rest = "丙秋,100,\n"
    assert len(candidates(f"姓名,得票,结果\n甲春,300,\n乙夏,200,\n{rest}")) == 3


BY_STATION = "Polling station,Candidate,Votes\nHall,Ann,30\nHall,Bob,20\nSchool,Ann,30\nSchool,Bob,80\n"


@pytest.mark.parametrize(
    "text",
    [
        f"{BY_STATION}Everywhere,Ann,60\nEverywhere,Bob,100\n",
        "序号,票箱,姓名,得票\n1,1,Ann,30\n2,,Bob,20\n,,小计,50\n3,2,Ann,30\n4,,Bob,80\n,,小计,110\n",
        "Candidate,Station 1,Station 2,All stations\nAnn,30,30,60\nBob,20,80,100\n",
    ],
)
def test_votes_by_polling_station_are_added(text: str):
    assert candidates(text) == [(None, "Ann", 60, None), (None, "Bob", 100, None)]


@pytest.mark.parametrize(
    ("text", "code"),
    [
        (f"{BY_STATION}School,Bob,80\n", "candidate-repeated"),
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
    [("2026", "46285", "2026-09-20"), ("2026-09-05", "05/09/2026", "2026-09-05")],
)
def test_a_date_is_read_in_the_only_order_that_fits(stem: str, written: str, day: str):
    head, _parts, findings = read(f"date,name,votes\n{written},Ann,30\n{written},Bob,20\n", stem=stem)

    assert findings == []
    assert head.texts["选举日"] == [day]


def test_a_date_with_two_readings_is_refused():
    findings = read("date: 05/09/2026\ncandidates: {Ann: 30}\n", "yaml")[2]

    assert [(finding.place.column, finding.is_error) for finding in findings] == [("选举日", True)]


def test_stations_are_checked_across_and_down():
    rows = "Bob,20,80,900"
    header = "Name,Station 1,Station 2,Total"
    text = f"{header}\nAnn,30,30,60\n{rows}\n"

    assert [(finding.place.line, finding.code) for finding in read(text)[2]] == [(3, "station-sum")]
    assert read(text, reader=read_published_document) is not None


@pytest.mark.parametrize(("post", "result"), [("Chair", "未当选"), ("Vice chair", None)])
def test_a_chair_has_one_seat_in_either_language(post: str, result: str | None):
    assert candidates(f"{HEADER}{post},Ann,9,won\n{post},Bob,5,\n")[1][3] == result
