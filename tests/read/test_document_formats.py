"""Elections and rules are read from CSV, Markdown, plain text and loose YAML."""

from __future__ import annotations

import pytest

from generator.compare.changes.rows.file_diff import compare_versions
from generator.read.documents.document_file import read_document
from generator.read.record_path import parse_record_path
from generator.read.tables.table_reader import TableReader
from generator.render.data.lookups.articles import read_articles
from tests.support.counties import sample_config

TALLY = "姓名,职务,得票,结果\n甲春,主任,301,当选\n乙夏,主任,180,未当选\n"
PAIR = "[{姓名: 甲春, 得票: 301, 结果: 当选}, {姓名: 乙夏, 得票: 180, 结果: 落选}]"
UNMARKED = "[{姓名: 甲春, 总得票数: 301}, {姓名: 乙夏, No. of votes: 180}]"
ENGLISH = "[{Name: 甲春, votes: 301, elected: true}, {name: 乙夏, votes: 180, result: Not elected}]"


def read(name: str, suffix: str, text: str):
    item = sample_config().catalogue.versions[name][-1]
    parts = {part: TableReader(schema) for part, schema in item.parts.items()}
    return read_document(text.encode("gb18030"), f"2026.{suffix}", TableReader(item.schema), parts)


@pytest.mark.parametrize(
    ("suffix", "text"),
    [
        ("yaml", f"参加投票: 500\n选举方式: 无记名投票\n监票人: [丙秋, 丁冬]\n候选人: {{主任: {PAIR}}}"),
        ("csv", "参加投票,500\n姓名,得票,备注\n主任\n甲春,301,当选\n乙夏,180,落选\n,选举委员会,2月8日\n"),
        ("yaml", f"election: {{voted: 500, positions: [{{title: 主任, candidates: {ENGLISH}}}]}}"),
        ("yaml", "人数: {参加投票: 500}\n主任: {甲春: 301}\n另选他人: 乙夏180票\n结论: 甲春当选"),
        ("csv", "实到,500\n姓名,职务,得票\n甲春,主任,301\n乙夏,主任,180\n经计票，甲春当选主任。"),
        ("yaml", f"参加投票: 500\n主任: {{当选: 甲春, 候选人: {UNMARKED}}}"),
        ("csv", "实到,500\n姓名,职务,同意\n甲春,主任,301\n乙夏,主任,180\n当选人,主任,甲春"),
    ],
)
def test_a_tally_has_one_reading_in_any_layout(suffix: str, text: str):
    _head, parts, findings = read("election", suffix, text)

    assert findings == []
    assert parts["投票"].keys(("轮次", "投票日", "参加投票")) == [("首次投票", None, 500)]
    assert parts["候选人"].keys(("姓名", "职务", "得票", "结果")) == [
        ("甲春", "主任", 301, "当选"),
        ("乙夏", "主任", 180, "未当选"),
    ]


@pytest.mark.parametrize(
    ("suffix", "text", "code"),
    [
        ("csv", "姓名,得票,合计得票\n甲春,200,301\n", "yaml-duplicate-key"),
        ("csv", TALLY.replace("结果", "结杲"), "key-unknown"),
        ("csv", TALLY.replace("301", "1,301"), "row-cells"),
        ("yaml", f"候选人: {PAIR.replace('301', '1,301')}", "yaml-quotes"),
        ("yaml", f"候选人: {PAIR}\n自填: {{丙秋: 6}}", "key-unknown"),
        ("yaml", f"候选人: {UNMARKED}\n说明: 当选的有甲春，乙夏", "winner-unmatched"),
    ],
)
def test_a_slip_is_one_finding(suffix: str, text: str, code: str):
    assert [finding.code for finding in read("election", suffix, text)[2]] == [code]


@pytest.mark.parametrize(("named", "outcome"), [("", None), ("甲春", "当选")])
def test_only_the_record_names_a_winner(named: str, outcome: str | None):
    parts = read("election", "yaml", f"应选: 1\n当选人: {named}\n候选人: {{甲春: 301, 乙夏: 180}}")[1]

    assert parts["候选人"].keys(("得票", "结果")) == [(301, outcome), (180, outcome and "未当选")]


def test_names_and_addresses_are_no_rules():
    _head, parts, findings = read("village_rules", "yaml", "条款: [扫路。]\n起草: 甲春\n住址: 东头第三家。")

    assert parts["条款"].texts["内容"] == ["扫路。"]
    assert [finding.code for finding in findings] == ["extra-unshown"]


def test_front_matter_displaces_no_line_of_the_text():
    head = read("village_rules", "md", "---\ntitle: 公约\n前言: 共守。\n---\n# 十不准\n互勉。\n1. 扫路。")[0]

    assert head.texts["序言"] == ["十不准\n共守。\n互勉。"]


CHAPTERS = ["总则|第一条|守约。", "卫生|第二条|不得：|（一）烧荒；|（二）倒土。", "第三条|拴狗。"]
LINES = "总则\n第一条 守约。\n卫生\n第二条 不得：\n（一）烧荒；\n（二）倒土。\n第三条 拴狗。"
POINTS = "[（一）烧荒；, （二）倒土。]"


@pytest.mark.parametrize(
    ("suffix", "text", "shown"),
    [
        ("yaml", "条款:\n- " + LINES.replace("\n", "\n- "), CHAPTERS),
        ("yaml", f"条款: {{总则: [守约。], 卫生: [{{第二条 不得: {POINTS}}}, 第三条 拴狗。]}}", CHAPTERS),
        (
            "yaml",
            f"chapters:\n- {{title: 总则, articles: [守约。]}}\n"
            f"- {{title: 卫生, articles: [{{text: 不得：, points: {POINTS}}}, 拴狗。]}}",
            CHAPTERS,
        ),
        ("yaml", "条款:\n- 第一章：\n  - 守约。\n  - 拴狗。", ["第一章|第一条|守约。", "第二条|拴狗。"]),
        (
            "yaml",
            "宗旨: 共守。\n章:\n- {章: 卫生, 条款: [{内容: 扫路。, 罚: 5元}], 例外: 雨天免。}\n违约: 批评。",
            ["宗旨|共守。", "卫生|第一条|扫路。|罚：5元", "例外|雨天免。", "违约|批评。"],
        ),
        ("yaml", "条款: {卫生: 扫路。}", ["第一条|卫生|扫路。"]),
        ("md", "# 公约\n## 卫生\n- 扫路\n  - 每周\n- 拴狗", ["卫生|· 扫路|· 每周", "· 拴狗"]),
        ("md", "# 公约\n## 卫生\n扫路。\n## 安全\n防火。", ["卫生|扫路。", "安全|防火。"]),
        ("md", "**第一条** 找张**或李** <b>说</b>。", ["第一条|找张**或李** 说。"]),
        (
            "md",
            "# Rules\n## Article 1: Dogs\nTie them\nup at night.",
            ["Article 1|Dogs|Tie them up at night."],
        ),
    ],
)
def test_headings_numbers_and_points_keep_their_place(suffix: str, text: str, shown: list[str]):
    _head, parts, findings = read("village_rules", suffix, text)

    articles = read_articles(parts["条款"])

    assert findings == []
    assert [
        "|".join(filter(None, (*article.opens, article.label, article.title, *article.texts)))
        for article in articles
    ] == shown


@pytest.mark.parametrize(
    ("text", "day"),
    [
        ("# 公约\n（2026年6月8日村民会议通过）\n一、扫路。", "2026-06-08"),
        ("---\ntitle: 公约\nadopted: 2026-06-08\n---\n一、扫路。", "2026-06-08"),
        ("# 公约\n一、扫路。\n溪口村村民委员会\n2026年6月8日", ""),
        ("# 公约\n一、2020年6月8日通过的公约同时废止。", ""),
    ],
)
def test_rules_are_dated_only_by_their_own_adoption(text: str, day: str):
    head = read("village_rules", "md", text)[0]

    assert (head.texts["名称"], head.texts["通过日期"]) == (["公约"], [day])


@pytest.mark.parametrize(
    ("name", "before", "after", "changed"),
    [
        ("village_rules/2026.txt", LINES, LINES.replace("烧荒", "放火"), [("条款", 1)]),
        (
            "election/2026.yaml",
            f"候选人: {PAIR}",
            f"起草人: 甲春\n候选人: {PAIR.replace('{', '{特长: 木工, ')}",
            [],
        ),
    ],
)
def test_a_diff_has_the_rows_that_are_shown(name: str, before: str, after: str, changed):
    subject = parse_record_path(f"content/dong/xi/{name}", sample_config())

    changes = compare_versions(before.encode(), after.encode("utf-16"), subject)

    assert changes.refusal is None
    assert [(table.part, len(table.entered.changed)) for table in changes.tables] == changed
