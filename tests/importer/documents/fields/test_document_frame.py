"""A text keeps its title, number, issuer and day; what its layout does not show is asked for."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.importer.documents.identify_document import identify_document
from generator.importer.documents.reading.text_source import read_source
from generator.read.documents.document_yaml import rows_of
from tests.support.cli import cunwu
from tests.support.importer.word_documents import SIGNED, index, read
from tests.support.importer.word_files import run, word_file
from tests.support.sample import lean_sample

TEXT, NUMBER, DAY = "请清理水渠。", "青村发〔2026〕7号", "2026年10月15日"


def centred(text: str) -> str:
    return f'<w:p><w:pPr><w:jc w:val="center"/></w:pPr>{run(text)}</w:p>'


@pytest.mark.parametrize(
    ("lines", "title", "number"),
    [
        ((NUMBER, "青石村村民委员会", "关于清渠的通知"), "青石村村民委员会关于清渠的通知", NUMBER),
        (("青石村村民委员会文件", NUMBER, "关于清渠的通知"), "关于清渠的通知", NUMBER),
        (("关于清渠的通告", NUMBER), "关于清渠的通告", NUMBER),
        (("关于印发用水办法", "的通知"), "关于印发用水办法的通知", None),
        (("公 告", "（第2号）"), "公告（第2号）", None),
        ((centred("清渠了，都来！"),), "清渠了，都来！", None),
        ((centred("青石村2026年冬季"), centred("清渠通知")), "青石村2026年冬季清渠通知", None),
    ],
)
def test_the_masthead_gives_the_whole_title_and_the_number(lines, title: str, number: str | None):
    reading = read("notice", *lines, TEXT, *SIGNED)

    assert [reading.fields.get(name) for name in ("标题", "文号", "正文")] == [title, number, TEXT]
    assert reading.notes == ()


@pytest.mark.parametrize(
    ("lines", "title", "notes"),
    [
        (("各位村民：", TEXT, "特此通知"), None, 0),
        ((NUMBER, TEXT), None, 0),
        (("各位村民", TEXT), "各位村民", 1),
    ],
)
def test_no_line_becomes_the_title_in_silence(lines, title: str | None, notes: int):
    reading = read("notice", *lines, *SIGNED)

    assert (reading.fields.get("标题"), len(reading.notes)) == (title, notes)


@pytest.mark.parametrize(
    ("lines", "issuer"),
    [
        (("青石村党支部  青石村村民委员会", DAY), "青石村党支部、青石村村民委员会"),
        (("青 石 村 委 会", DAY), "青石村委会"),
        (("示范县财政局", DAY), "示范县财政局"),
        (("招租单位：青石村股份经济合作社（盖章）", DAY), "青石村股份经济合作社"),
        ((DAY, "青石村村民委员会"), "青石村村民委员会"),
        (("谢谢配合", DAY), None),
    ],
)
def test_the_issuer_is_who_signs_beside_the_day(lines, issuer: str | None):
    reading = read("notice", "通知", TEXT, *lines)

    assert (reading.fields.get("发布"), reading.fields["日期"]) == (issuer, "2026-10-15")


def test_an_annex_stays_in_the_text_with_its_own_sign_off():
    annex = ("青石村股份经济合作社", "用水办法", "水费每季度收一次。", "清溪镇水管站", "2026年9月1日")

    reading = read("notice", "通知", TEXT, *SIGNED, *annex)

    assert (reading.fields["发布"], reading.fields["日期"]) == ("青石村村民委员会", "2026-10-15")
    assert reading.fields["正文"].split("\n") == [TEXT, *annex]


def test_a_notice_that_nobody_signed_has_the_issuer_of_its_title_and_no_day():
    lines = ("活动日期：2026年10月20日", "变更：地点改在村部。")

    reading = read("notice", "青石村村民委员会关于体检的通知", *lines)

    assert reading.fields == {
        "标题": "青石村村民委员会关于体检的通知",
        "发布": "青石村村民委员会",
        "正文": "\n".join(lines),
    }


@pytest.mark.parametrize(
    ("line", "last_day"),
    [
        ("缴费时间：即日起至2026年12月25日。", "2026-12-25"),
        ("截止日期：2026年12月25日", "2026-12-25"),
        ("截止2026年9月30日，已有80户缴费。", None),
    ],
)
def test_a_last_day_to_come_is_proposed_and_its_line_stays(line: str, last_day: str | None):
    reading = read("notice", "通知", line, *SIGNED)

    assert (reading.fields.get("截止日"), reading.fields["正文"]) == (last_day, line)


@pytest.mark.parametrize(
    ("lines", "item"),
    [
        (("告村民书", "各位村民：", "按村规民约，不得烧荒。", *SIGNED), "notice"),
        (("温馨提示", TEXT), "notice"),
        (("关于修订村规民约的公告", TEXT), "notice"),
        (("鱼塘承包合同", "承包期三年。", *SIGNED), ""),
    ],
)
def test_a_letter_is_a_notice_whatever_it_mentions(lines, item: str):
    assert identify_document("a.docx", read_source("a.docx", word_file(*lines)), index())[0] == item


def test_rules_keep_their_issuer_and_chapters_and_get_no_titles():
    contents = ("目录", "第一章 总则", "第二章 卫生")
    lines = ("第一章 总则", "第一条 提倡：节俭。", "第二章 卫生", "第二条 严禁：烧荒。")

    reading = read("village_rules", "村规民约", "（试行）", *contents, *lines, *SIGNED)

    assert (reading.fields["名称"], reading.fields["发布"]) == ("村规民约（试行）", "青石村村民委员会")
    assert rows_of(reading.fields, "条款") == [
        {"条": "1", "章": "第一章 总则", "内容": "提倡：节俭。"},
        {"条": "2", "章": "第二章 卫生", "内容": "严禁：烧荒。"},
    ]


def test_the_command_shows_the_whole_title_with_issuer_and_day_and_takes_another(tmp_path: Path):
    county, path = lean_sample(tmp_path / "county", "notice"), tmp_path / "a.docx"
    title = "青石村村民委员会关于做好2026年冬季农田水利设施清理维护和安全检查工作的通知"
    path.write_bytes(word_file(title, TEXT, *SIGNED))
    command = ("import", path, "--root", county, "--as-of", "2026-12-18")

    shown = cunwu(*command, "--dry-run").stdout
    cunwu(*command, "--set", "标题=清渠通知")

    assert all(text in shown for text in (title, "发布：青石村村民委员会", "日期：2026-10-15", "--set 标题="))
    assert "标题: 清渠通知" in (county / "content/qingxi/qingshi/notice/2026-10-15.yaml").read_text("utf-8")
