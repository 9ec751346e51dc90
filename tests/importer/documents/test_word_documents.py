"""A text is read as Word shows it, and each of its lines has a disposition."""

from __future__ import annotations

import pytest

from generator.importer.documents.fields.document_account import update_dispositions
from generator.importer.documents.identify_document import identify_document, is_document_text, title_texts
from generator.importer.documents.reading.text_source import read_source
from generator.read.documents.document_yaml import rows_of
from tests.support.importer.word_documents import SIGNED, body, index, open_texts, read
from tests.support.importer.word_files import ARTICLES, PICTURE, numbered, run, table, word_file


@pytest.mark.parametrize(
    "gone",
    [
        run("80", "<w:strike/>"),
        run("80", "<w:dstrike/>"),
        run("80", "<w:vanish/>"),
        run("80", '<w:rStyle w:val="draft"/>'),
        "<w:del><w:r><w:delText>80</w:delText></w:r></w:del>",
        f"<w:moveFrom>{run('80')}</w:moveFrom>",
    ],
)
def test_words_that_are_struck_hidden_or_deleted_are_left_out_and_that_is_reported(gone: str):
    styles = (
        '<w:style w:styleId="unseen"><w:rPr><w:vanish/></w:rPr></w:style>'
        '<w:style w:styleId="draft"><w:basedOn w:val="unseen"/></w:style>'
    )
    kept = run("60元。", '<w:strike w:val="0"/><w:rPrChange><w:rPr><w:strike/></w:rPr></w:rPrChange>')

    reading = read("notice", "通知", f"<w:p>{run('每户')}{gone}<w:ins>{kept}</w:ins></w:p>", styles=styles)

    assert reading.fields["正文"] == "每户60元。"
    assert [line.disposition for line in reading.lines] == ["taken", "taken", "left_out"]


def test_a_text_box_stands_once_behind_its_paragraph():
    box = f"<w:txbxContent><w:p>{run('门面免交。')}</w:p></w:txbxContent>"
    twice = f"<mc:Choice><w:drawing>{box}</w:drawing></mc:Choice>"
    twice += f"<mc:Fallback><w:pict>{box}</w:pict></mc:Fallback>"
    boxed = f"<w:r><mc:AlternateContent>{twice}</mc:AlternateContent></w:r>"

    assert body(f"<w:p>{run('每户60元，')}{boxed}{run('月底交。')}</w:p>") == "每户60元，月底交。\n门面免交。"


def test_a_footnote_follows_the_text():
    marked = f'<w:p>{run("每户60元。")}<w:r><w:footnoteReference w:id="2"/></w:r></w:p>'
    note = f'<w:footnote w:id="2"><w:p>{run("门面另算。")}</w:p></w:footnote>'

    assert body(marked, footnotes=note) == "每户60元。[1]\n[1] 门面另算。"


def test_a_table_stays_in_its_notice_and_gives_it_no_date():
    reading = read("notice", "停水通知", table("日期|组别", "2026年10月20日|一组", "^|二组"), *SIGNED)

    assert reading.fields == {
        "标题": "停水通知",
        "日期": "2026-10-15",
        "发布": "青石村村民委员会",
        "正文": "日期 ｜ 组别\n2026年10月20日 ｜ 一组\n2026年10月20日 ｜ 二组",
    }


def test_a_picture_and_a_list_of_persons_stay_open_until_the_clerk_decides():
    reading = read("notice", "通知", "名单如下：", table("姓名|金额", "甲某|100"), PICTURE, *SIGNED)

    settled = update_dispositions(index().items["notice"][-1], reading.lines, reading.fields, {3, 4})

    assert open_texts(reading) == ["姓名 ｜ 金额", "甲某 ｜ 100", "（图片）"]
    assert [line.number for line in settled if line.disposition == "open"] == [5]


@pytest.mark.parametrize(
    "items", [(numbered("先报告；", 1), numbered("少摆桌。", 1)), ("1. 先报告；", "2. 少摆桌。")]
)
def test_the_items_of_an_article_stay_inside_it(items: tuple[str, str]):
    blocks = (numbered("门前三包。"), numbered("办酒席，要做到："), *items, numbered("违反第二条的通报。"))

    reading = read("village_rules", "村规民约", "为管好村子，订立本约。", *blocks, numbering=ARTICLES)

    assert reading.fields["序言"] == "为管好村子，订立本约。"
    assert [(row["条"], row["内容"]) for row in rows_of(reading.fields, "条款")] == [
        ("1", "门前三包。"),
        ("2", "办酒席，要做到：\n1. 先报告；\n2. 少摆桌。"),
        ("3", "违反第二条的通报。"),
    ]


@pytest.mark.parametrize(
    ("sentence", "day"),
    [
        ("本约于2026年10月12日经村民会议通过。", "2026-10-12"),
        ("经10月12日村民会议讨论，表决通过。", "2026-10-12"),
        ("本约12月28日通过。", "2025-12-28"),
        ("2019年3月1日通过，2026年10月12日修订通过。", "2026-10-12"),
    ],
)
def test_the_day_that_the_text_names_wins_over_the_signature(sentence: str, day: str | None):
    assert read("village_rules", "村规民约", sentence, "第一条 守约。", *SIGNED).fields.get("通过日期") == day


@pytest.mark.parametrize(
    "votes",
    ["同意29人，不同意2人，弃权0人。", "29票赞成2票反对，无人弃权。", "赞成二十九票，反对两票，弃权：0"],
)
def test_minutes_give_their_counts_however_they_word_them(votes: str):
    lines = ("时间：2026年7月6日上午9:30", "主持人：甲某 记录人：乙某", "应到村民代表35人，实到31人。")

    reading = read("meeting", "村民代表会议决议", *lines, f"同意由甲某等3人修路。{votes}", *SIGNED)

    counts = {"应到": "35", "实到": "31", "同意": "29", "反对": "2", "弃权": "0"}
    assert rows_of(reading.fields, "表决") == [{"会议": "村民代表会议", "日期": "2026-07-06", **counts}]
    assert (reading.fields["主持"], reading.fields["决议"]) == ("甲某", f"同意由甲某等3人修路。{votes}")


@pytest.mark.parametrize(
    "results",
    [
        ("当选名单如下：", "主任：甲某（880票）", "委员：丙某（900票）、丁某（750票）"),
        (
            table("主任候选人|得赞成票|序号|委员候选人|得赞成票", "甲某|880|1|丙某|900", "||2|丁某|750"),
            "甲某当选为主任。丙某、丁某当选为委员。",
        ),
    ],
)
def test_an_election_s_announcement_gives_its_day_counts_and_candidates(results: tuple[str, ...]):
    blocks = (
        "村民选举委员会公告",
        "本村于10月14日投票，登记参加选举的村民1,281人，参加投票1 062人。",
        *results,
    )

    reading = read("election", *blocks, *SIGNED)

    assert identify_document("a.docx", read_source("a.docx", word_file(*blocks)), index())[0] == "election"
    assert [reading.fields[f"投票.0.{name}"] for name in ("投票日", "登记选民", "参加投票")] == [
        "2026-10-14",
        "1281",
        "1062",
    ]
    assert [
        [row[name] for name in ("职务", "姓名", "得票", "结果")] for row in rows_of(reading.fields, "候选人")
    ] == [
        ["主任", "甲某", "880", "当选"],
        ["委员", "丙某", "900", "当选"],
        ["委员", "丁某", "750", "当选"],
    ]
    assert (rows_of(reading.fields, "职数"), open_texts(reading)) == ([], [])


def test_a_column_without_a_field_and_a_wrong_total_stay_open():
    reading = read("election", table("职务|姓名|年龄|得票", "主任|甲某|50|880", "合计|||881"))

    assert open_texts(reading) == ["职务 ｜ 姓名 ｜ 年龄 ｜ 得票", "合计 ｜  ｜  ｜ 881"]


@pytest.mark.parametrize(
    ("title", "is_document"), [("10月财务收支公告", False), ("10月流水", False), ("关于停水的通知", True)]
)
def test_the_title_tells_a_ledger_in_a_word_file_from_a_notice(title: str, is_document: bool):
    content = word_file(title, "情况如下：", table("日期|摘要|收入", "10月9日|承包费|6000"))

    assert is_document_text("a.docx", content, index()) == is_document


@pytest.mark.parametrize(
    ("caption", "held"), [("委员另行选举结果：", "另行选举"), ("委员还缺一名，将另行选举。", None)]
)
def test_a_later_table_is_never_taken_for_the_first_round(caption: str, held: str | None):
    first, second = table("姓名|得票|结果", "甲某|200|落选"), table("姓名|得票|结果", "乙某|260|当选")

    rows = rows_of(read("election", "选举结果", "一、委员", first, caption, second).fields, "候选人")

    assert [(row.get("轮次"), row["职务"], row["结果"]) for row in rows] == [
        ("首次投票", "委员", "未当选"),
        (held, "委员", "当选"),
    ]


def test_a_letter_with_a_timetable_is_a_document_whatever_its_title():
    content = word_file("停水安排", "各组时间如下：", table("组别|时间", "一组|上午"))

    assert is_document_text("a.docx", content, index())


def test_a_fine_and_a_rule_against_married_daughters_are_pointed_out_to_the_clerk():
    articles = ("第一条 不得罚款。", "第二条 烧秸秆的罚款200元。", "第三条 外嫁女不再享受分配。")

    reading = read("village_rules", "村规民约", *articles)

    assert [remark[:5] for remark in reading.notes] == ["第 2 条", "第 3 条"]


def test_amended_rules_do_not_keep_the_dates_of_their_first_edition():
    lines = ("2018年3月6日通过", "2026年6月8日修订", "第一条 本约自2018年4月1日起施行。")

    fields = read("village_rules", "村规民约", *lines).fields

    assert (fields["通过日期"], fields.get("施行日期")) == ("2026-06-08", None)


def test_the_village_and_the_date_are_looked_for_at_both_ends_of_a_text():
    steps = [f"第{number}天清理水渠。" for number in range(1, 21)]
    blocks = read_source("a.docx", word_file("清渠通知", *steps, *SIGNED))

    texts = title_texts(blocks)

    assert texts[0] == "清渠通知"
    assert texts[-2:] == SIGNED
    assert steps[10] not in texts
