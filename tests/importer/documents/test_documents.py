"""Documents read from tables: what a sheet marks is counted, and what it leaves open stays open."""

from __future__ import annotations

import pytest

from generator.importer.dispositions.source_lines import OPEN
from generator.importer.documents.reading.text_source import DocumentTable, Paragraph, read_source
from generator.importer.documents.recognise_document import recognise_document
from generator.read.documents.document_yaml import rows_of
from tests.support.counties import sample_config


def test_a_notice_gives_only_the_seats_that_it_states():
    rows = (
        ("职务", "候选人", "得票数", "结果"),
        ("主任", "甲某某", "421", "当选"),
        ("委员", "乙某某", "400", "当选"),
        ("委员", "丙某某", "390", "当选"),
        ("委员", "丁某某", "120", "未当选"),
        ("副主任", "戊某某", "200", "进入另行选举"),
    )

    recognised = recognise_document(
        sample_config().catalogue.versions["election"][-1],
        [Paragraph("应选委员3名。现将选举结果公布如下。"), DocumentTable(rows)],
    )

    assert rows_of(recognised.fields, "职数") == [{"轮次": "首次投票", "职务": "委员", "应选": "3"}]


def test_a_tally_takes_its_kind_from_its_title_and_guesses_no_seats():
    rows = (
        ("职务", "姓名", "得票", "结果"),
        ("主任", "甲某某", "402", "当选"),
        ("", "乙某某", "165", "未当选"),
    )
    blocks = [Paragraph("青石村补选计票表"), Paragraph("选举日：2026年9月20日"), DocumentTable(rows)]

    fields = recognise_document(sample_config().catalogue.versions["election"][-1], blocks).fields

    assert [fields.get(key) for key in ("类型", "选举日", "候选人.1.职务", "职数.0.应选")] == [
        "补选",
        "2026-09-20",
        "主任",
        None,
    ]


def notice(*lines: str | DocumentTable):
    blocks = [Paragraph(line) if isinstance(line, str) else line for line in lines]
    item = sample_config().catalogue.versions["election"][-1]
    return recognise_document(item, [Paragraph("青石村村民委员会选举结果公告"), *blocks])


@pytest.mark.parametrize(
    "lines",
    [
        ("选举产生了新一届村民委员会，名单如下：主任：甲春；委员：乙某夏、丙某秋。",),
        ("当选名单如下：", DocumentTable((("职务", "姓名"), ("主任", "甲春"), ("委员", "乙某夏、丙某秋")))),
    ],
)
def test_a_notice_may_name_winners_without_votes(lines: tuple[str | DocumentTable, ...]):
    recognised = notice(*lines, "特此公告。", "青石村村民选举委员会", "2026年1月18日")

    assert [(row["职务"], row["姓名"], row["结果"]) for row in rows_of(recognised.fields, "候选人")] == [
        ("主任", "甲春", "当选"),
        ("委员", "乙某夏", "当选"),
        ("委员", "丙某秋", "当选"),
    ]
    assert [line.text for line in recognised.lines if line.disposition == OPEN] == []


MARKDOWN_TALLY = "| Name | Votes |\n|---|---|\n| Ann Lee | 400 |\n| Tom Reed | 30 |\n"


def test_a_markdown_table_is_read_as_a_tally():
    fields = notice(*read_source("a.md", MARKDOWN_TALLY.encode())).fields

    assert [(row["姓名"], row["得票"]) for row in rows_of(fields, "候选人")] == [
        ("Ann Lee", "400"),
        ("Tom Reed", "30"),
    ]


@pytest.mark.parametrize(("row", "fix"), [("| Stayed home | 70 |", "未当选"), ("| Mara Lind | |", "得票")])
def test_a_question_about_a_row_of_a_notice_names_its_fix(row: str, fix: str):
    lines = notice(*read_source("a.md", f"{MARKDOWN_TALLY}{row}\n".encode()), "特此公告。").lines

    (question,) = [line.why for line in lines if line.disposition == OPEN]
    assert fix in question


@pytest.mark.parametrize(
    "opening",
    [
        "经提名，选出正式候选人如下：",
        "经村民会议选举产生村民选举委员会，名单如下：",
        "现任成员如下：",
        "以下人员未当选：",
        "得票过半数方可当选：",
        "本次无人当选，原班子留任：",
        "Nobody was elected. The outgoing committee stays:",
        "No one was elected:",
        "The committee elected in 2021 has stepped down:",
        "These people were elected to the election committee:",
    ],
)
def test_another_list_of_people_names_no_winners(opening: str):
    assert rows_of(notice(opening, "主任：甲春", "委员：乙夏").fields, "候选人") == []


def test_a_line_of_winners_that_cannot_be_read_is_left_to_the_clerk():
    recognised = notice("当选人员如下：", "主任：甲春", "副主任：空缺", "委员：乙夏")

    assert [line.text for line in recognised.lines if line.disposition == OPEN] == ["副主任：空缺"]


@pytest.mark.parametrize(
    "line",
    [
        "Nobody was elected chair.",
        "Yesterday Ann Lake was elected chair.",
        "Chair: Postponed",
        "Chair: Not Filled",
        "Chair: Ann Lake, Bo Moor Withdrew",
    ],
)
def test_english_words_that_may_not_be_a_winner_elect_nobody(line: str):
    assert rows_of(notice("The following were elected:", line).fields, "候选人") == []


@pytest.mark.parametrize("line", ["Treasurer: Di Ford", "Cy Hill", "Bo Moor also won a seat."])
def test_an_english_line_that_may_add_a_winner_is_left_to_the_clerk(line: str):
    recognised = notice("The following were elected:", "Chair: Ann Lake", line)

    assert [line.text for line in recognised.lines if line.disposition == OPEN] == [line]


def test_an_unreadable_sheet_has_one_error():
    recognised = notice(DocumentTable((("Selectman", "A", "B"), ("Ann", "8", "6"), ("Bo", "3", "7"))))

    assert [error.code for error in recognised.tally_errors] == ["tally-layout"]


def test_a_sentence_names_the_winners_of_each_body():
    rows = (
        ("董事会候选人", "得票", "监事会候选人", "得票"),
        ("甲春", "58", "丙秋", "49"),
        ("乙夏", "57", "丁冬", "9"),
    )

    recognised = notice(
        "得票如下。", DocumentTable(rows), "甲春 乙夏 当选为董事会成员。丙秋当选为监事会成员。"
    )

    assert [row["结果"] for row in rows_of(recognised.fields, "候选人")] == ["当选", "当选", "当选", "未当选"]


def test_an_unknown_layout_inside_a_notice_gets_one_message():
    rows = (("甲类人选姓名", "甲类票", "乙类人选姓名", "乙类票"), ("甲春", "58", "丙秋", "49"))

    recognised = notice("得票如下。", DocumentTable(rows), "特此公告。")

    assert [error.code for error in recognised.tally_errors] == ["tally-layout"]


def test_a_row_of_another_village_in_a_notice_is_not_a_candidate():
    rows = (("村名", "姓名", "得票"), ("青石村", "甲春", "58"), ("松岭村", "丙秋", "49"))

    recognised = notice("得票如下。", DocumentTable(rows), "特此公告。")

    assert [row["姓名"] for row in rows_of(recognised.fields, "候选人")] == ["甲春"]
    assert [line.disposition for line in recognised.lines if "丙秋" in line.text] == [OPEN]


@pytest.mark.parametrize(
    ("ending", "result"), [("均未过半，无人当选。", "未当选"), ("如无人当选，另择日期。", None)]
)
def test_a_by_election_may_elect_nobody(ending: str, result: str | None):
    lines = ("本村于2026年9月12日进行补选。", "主任候选人甲某春得票340票，乙某夏得票338票。", ending)

    recognised = notice(*lines, "青石村村民选举委员会", "2026年9月13日")

    assert recognised.fields["选举日"] == "2026-09-12"
    assert [row.get("结果") for row in rows_of(recognised.fields, "候选人")] == [result, result]


@pytest.mark.parametrize(
    ("closing", "is_asked"), [("本约自2026年10月1日起施行。", False), ("如获批准，2026年10月1日施行。", True)]
)
def test_a_date_that_committed_rules_would_not_get_is_only_suggested(closing: str, is_asked: bool):
    lines = ("青石村村规民约", "（2026年8月2日村民会议通过）", "第一条 扫路。", f"第二条 {closing}")
    item = sample_config().catalogue.versions["village_rules"][-1]

    recognised = recognise_document(item, [Paragraph(line) for line in lines])

    assert (recognised.fields["通过日期"], recognised.fields["施行日期"]) == ("2026-08-02", "2026-10-01")
    assert any("施行日期" in note for note in recognised.notes) == is_asked
