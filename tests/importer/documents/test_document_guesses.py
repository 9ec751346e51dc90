"""A count, a day or a result is taken from running text only where it is surely the text's own."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.importer.documents.reading.text_source import grid_blocks
from generator.importer.documents.recognise_document import recognise_document
from generator.importer.recognise.table_identity import date_mentions_in
from generator.read.documents.document_yaml import rows_of
from generator.read.formats.cells.grid import Grid, text_cell
from generator.read.formats.office.text_blocks import DocumentTable, Paragraph, UnreadPart
from tests.support.counties import sample_config
from tests.support.importer import statements
from tests.support.importer.documents import errors, imported
from tests.support.importer.word_documents import SIGNED, body, open_texts, read
from tests.support.importer.word_files import run, table, word_file
from tests.support.sample import lean_sample

MET = ("村民代表会议决议", "2026年10月12日召开村民代表会议，应到25人，实到20人。")
ELECTED = ("换届选举结果", "2026年10月12日举行选举。")
WHITE = '<w:color w:val="FFFFFF"/>'


@pytest.fixture
def county(tmp_path: Path) -> Path:
    return lean_sample(tmp_path / "county", "meeting", "village_rules", "distribution")


@pytest.mark.parametrize(
    ("lines", "why"),
    [
        (("上次会议议了水费。同意18人，反对1人，弃权1人。",), "另一次"),
        (("一、通报上次表决情况", "同意18人，反对1人，弃权1人。"), "另一次"),
        (("6月8日的会议上，同意18人，反对1人，弃权1人。",), "另一次"),
        (("一、修路，一致通过。", "二、发包，同意8人，反对11人，弃权1人，未通过。"), "不止一次"),
        (("一、修路，通过。", "二、发包，同意18人，反对1人，弃权1人，通过。"), "不止一次"),
        (("修路：同意18人，反对1人，弃权1人。", "发包：同意17人，反对2人，弃权1人。"), "不止一次"),
        (("同意5人，反对1人，弃权1人。",), "实到"),
        (("同意18人，反对1人，弃权1人。", "方案未获通过。"), "结果"),
        (("修路一致通过。发包同意18人，反对1人，弃权1人。",), "结果"),
    ],
)
def test_a_vote_that_would_be_a_guess_is_asked_for_with_its_candidates(lines: tuple[str, ...], why: str):
    reading = read("meeting", *MET, *lines)

    assert set(rows_of(reading.fields, "表决")[0]) == {"会议", "日期", "应到", "实到"}
    assert (why in reading.notes[0], "弃权1人" in reading.notes[0]) == (True, True)
    assert lines[-1] in reading.fields["决议"]


@pytest.mark.parametrize(
    ("line", "yes"),
    [
        ("通报了上次会议的情况。本次审议修路，同意18人，反对1人，弃权1人，通过。", "18"),
        ("通过招标发包鱼塘：4人同意，16人不同意，0人弃权，未获通过。", "4"),
        ("同意20人，反对0人，弃权0人，一致通过。", "20"),
    ],
)
def test_the_only_vote_of_a_meeting_is_taken(line: str, yes: str):
    reading = read("meeting", *MET, line)

    assert (reading.fields["表决.0.同意"], reading.notes) == (yes, ())


@pytest.mark.parametrize(
    ("item", "stated", "others", "cell"),
    [
        ("election", "登记选民8l2人", "，参加投票702人，发出选票702张", "投票.1.登记选民"),
        ("election", "登记选民：8l2", "，参加投票702人，发出选票702张", "投票.1.登记选民"),
        ("election", "登记选民约800余人", "，参加投票702人，发出选票702张", "投票.1.登记选民"),
        ("election", "登记选民812人", "", "投票.1.登记选民"),
        ("village_rules", "十几人同意", "，应到25人，实到20人", "表决.1.同意"),
    ],
)
def test_an_optional_count_that_is_stated_but_not_taken_is_quoted(item, stated, others, cell):
    reading = read(item, "公告", f"{stated}{others}。")

    assert cell.replace(".1.", ".0.") not in reading.fields
    assert [stated in note for note in reading.notes if cell in note] == [True]


def test_a_table_of_votes_gets_the_attendance_above_it():
    reading = read("meeting", *MET, table("反对|弃权|同意", "1|2|17"))

    assert [reading.fields[f"表决.0.{name}"] for name in ("应到", "实到", "同意")] == ["25", "20", "17"]


def test_the_clerk_answers_with_the_counts_or_says_that_there_are_none(county: Path):
    content = word_file(*MET, "上次同意18人，反对1人，弃权1人。", "本次同意修路。", *SIGNED)
    given = ("--dry-run",)
    counts = {"表决.1.同意": 17, "表决.1.反对": 3, "表决.1.弃权": 0}

    assert {cell for _code, cell in errors(imported(county, content, *given)[1])} == set(counts)
    for answer in ([f"--set={name}={count}" for name, count in counts.items()], ["--set=表决=无"]):
        code, report = imported(county, content, *given, *answer)
        assert (code, "没有填" in str(report["findings"])) == (0, False)


@pytest.mark.parametrize(
    ("item", "line", "name"),
    [
        ("meeting", "上次会议于2026年6月8日召开。", "会议日"),
        ("meeting", "上次会议时间：2026年6月8日", "会议日"),
        ("meeting", "下次会议定于2026年11月8日召开。", "会议日"),
        ("village_rules", "2019年5月6日通过的村规民约同时废止。", "通过日期"),
        ("notice", "原定2026年10月22日截止。", "截止日"),
        ("election", "上届登记选民950人，参加投票900人。", "投票.0.登记选民"),
    ],
)
def test_a_day_or_count_of_another_event_is_not_taken(item: str, line: str, name: str):
    assert not read(item, "标题", line, *SIGNED).fields.get(name, "").strip("？")


@pytest.mark.parametrize(
    "lines",
    [
        ("委员：甲某某，得票560票，当选；乙某，得票470票，没有当选。",),
        ("一、委员", "甲某某得560票，反对20票，当选。", "乙某（470票），落选。"),
    ],
)
def test_candidates_in_sentences_are_taken_with_their_outcomes(lines: tuple[str, ...]):
    rows = rows_of(read("election", *ELECTED, *lines).fields, "候选人")

    assert [[row[name] for name in ("职务", "姓名", "得票", "结果")] for row in rows] == [
        ["委员", "甲某某", "560", "当选"],
        ["委员", "乙某", "470", "未当选"],
    ]


@pytest.mark.parametrize(
    "lines", [("经过计票，一组的甲某得票560票，顺利当选。",), ("预选结果：", "委员：甲某得560票")]
)
def test_votes_that_reach_no_candidate_stay_open(lines: tuple[str, ...]):
    reading = read("election", *ELECTED, *lines)

    assert (rows_of(reading.fields, "候选人"), open_texts(reading)) == ([], [lines[-1]])


def test_a_statement_without_its_groups_says_how_to_supply_them(county: Path):
    content = statements.INCOME.encode()
    given = [
        f"--set={pair}" for pair in ("份额总数=8", "每份分配=10", "通过会议=成员大会", "通过日期=2026-12-01")
    ]
    groups = [f"--set=各组分配.1.{pair}" for pair in ("组=全村", "份额=8", "金额=80")]

    report = imported(county, content, *given, name="a.csv")[1]

    assert [code for code, _cell in errors(report)] == ["document-list-absent"]
    assert "--set 各组分配.1.份额=" in str(report["findings"])
    assert imported(county, content, *given, *groups, name="a.csv")[0] == 0


def test_white_words_on_a_dark_ground_are_read():
    dark, words = '<w:shd w:val="clear" w:fill="1F3864"/>', run("组别", WHITE)
    cell = f"<w:tbl><w:tr><w:tc><w:tcPr>{dark}</w:tcPr><w:p>{words}</w:p></w:tc></w:tr></w:tbl>"

    assert body(f"<w:p><w:pPr>{dark}</w:pPr>{words}</w:p>", cell) == "组别\n组别"


def test_a_tally_in_a_text_has_the_same_rows_as_a_committed_one():
    rows = (
        ("序号", "姓名", "组", "得票", "结果"),
        ("1", "甲春", "一组", "421.00", "当选委员"),
        ("2", "甲春", "五组", "400", "〃"),
        ("", "废票", "", "8", ""),
        ("合计", "", "", "829", ""),
    )
    item = sample_config().catalogue.versions["election"][-1]
    blocks = [*map(Paragraph, ELECTED), DocumentTable(rows), Paragraph("特此公告。")]

    recognised = recognise_document(item, blocks)

    assert [
        (row["姓名"], row["职务"], row["得票"], row["结果"]) for row in rows_of(recognised.fields, "候选人")
    ] == [
        ("甲春（一组）", "委员", "421", "当选"),
        ("甲春（五组）", "委员", "400", "当选"),
    ]
    assert (recognised.fields["投票.0.废票"], open_texts(recognised)) == ("8", [])


@pytest.mark.parametrize(
    ("line", "day"),
    [
        ("Printed 2026-09-28", None),
        ("选举日：2026年9月20日", "2026-09-20"),
        ("Election date: 2026-09-20", "2026-09-20"),
    ],
)
def test_the_date_of_an_election_never_comes_from_an_unknown_label(line: str, day: str | None):
    item = sample_config().catalogue.versions["election"][-1]
    tally = DocumentTable((("姓名", "职务", "得票", "结果"), ("甲春", "主任", "421", "当选")))

    reading = recognise_document(item, [Paragraph("换届选举结果"), Paragraph(line), tally])

    assert reading.fields.get("选举日") == day


@pytest.mark.parametrize(
    ("title", "spans"), [("Exported: 2026-11-03", 0), ("Date: 2026-11-03", 1), ("截止日期：2026年9月30日", 1)]
)
def test_the_period_of_a_table_does_not_come_from_the_date_of_its_export(title: str, spans: int):
    assert len(date_mentions_in(title).spans) == spans


def test_a_conditional_format_that_may_strike_out_rules_is_asked_about():
    grid = Grid("", [[text_cell("1"), text_cell("扫路。")]], struck_by_rule=("A1:B9",))

    assert [block.may_matter for block in grid_blocks(grid) if isinstance(block, UnreadPart)] == [True]
