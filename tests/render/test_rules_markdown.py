"""Village rules look like their Markdown preview, and are plain text everywhere else."""

from __future__ import annotations

import re
from datetime import date

import pytest

from generator.read.documents.document_file import read_document
from generator.read.tables.table_reader import TableReader
from generator.render.data.lookups.articles import shown_articles
from generator.subjects.rules.article import articles_in_table
from tests.support.counties import sample_config
from tests.support.pages.drawing import SmallCounty, page_at

LINK = '<a href="https://example.org/a" rel="nofollow noopener noreferrer">{}</a>'


def read(text: str):
    item = sample_config().catalogue.versions["village_rules"][-1]
    readers = {part: TableReader(schema) for part, schema in item.parts.items()}
    head, parts, _findings = read_document(text.encode(), "2026.md", TableReader(item.schema), readers)
    return parts["条款"], head.layouts


def articles(text: str):
    return shown_articles(articles_in_table(*read(text)))


@pytest.mark.parametrize(
    ("source", "html"),
    [
        ("严禁**焚烧秸秆**和**倒土**。", "严禁<strong>焚烧秸秆</strong>和<strong>倒土</strong>。"),
        ("自2026**年起**罚款**50**元。", "自2026<strong>年起</strong>罚款<strong>50</strong>元。"),
        ("于**2026**年，超过50%**以上**的", "于<strong>2026</strong>年，超过50%<strong>以上</strong>的"),
        ("依据**《组织法》**制定。", "依据<strong>《组织法》</strong>制定。"),
        ("关于**“一户一宅”**和**（二）**项", "关于<strong>“一户一宅”</strong>和<strong>（二）</strong>项"),
        (
            "按（一）**办理**，见**【附件】**。",
            "按（一）<strong>办理</strong>，见<strong>【附件】</strong>。",
        ),
        ("关于**卫生**和**毁林**。", "关于<strong>卫生</strong>和<strong>毁林</strong>。"),
        ("由王**负责，严禁**毁林**。", "由王**负责，严禁<strong>毁林</strong>。"),
        ("关于**卫生**，王**负责。", "关于<strong>卫生</strong>，王**负责。"),
        ("王**（组长）依据**《办法》**找李**。", "王**（组长）依据<strong>《办法》</strong>找李**。"),
        ("Pay **$50** by **1 May**.", "Pay <strong>$50</strong> by <strong>1 May</strong>."),
        ("**注意：**防火。", "<strong>注意：</strong>防火。"),
        ("【防火】**不**烧荒。", "<strong>不</strong>烧荒。"),
        ("**不**烧荒。第二条 拴狗。", "<strong>不</strong>烧荒。"),
        ("Dogs _stay on\na lead_ in `B`.", "Dogs <em>stay on a lead</em> in <code>B</code>."),
        ("See [the list](https://example.org/a).", f"See {LINK.format('the list')}."),
        ("见[办法][1]。\n\n[1]: https://example.org/a", f"见{LINK.format('办法')}。"),
        ("见<https://example.org/a>。", f"见{LINK.format('https://example.org/a')}。"),
        ("见![地图](https://example.org/a)。", f"见{LINK.format('地图')}。"),
        ('见<a href="https://example.org/a" onclick="x()">办法</a>。', f"见{LINK.format('办法')}。"),
        ("见[甲](javascript:x())、[乙](//example.org)、[丙](附件.md)。", "见甲、乙、丙。"),
        ("<b>不</b><u>烧</u><img src=x>。", "<strong>不</strong>烧&lt;img src=x&gt;。"),
    ],
)
def test_inline_markup_is_rendered(source: str, html: str):
    assert [block.html for block in articles(f"第一条 {source}")[0].blocks] == [html]


@pytest.mark.parametrize(
    "text",
    [
        "3*4米和5*6米",
        "长*宽*高",
        "(1+2)*3*4",
        "王**和李**",
        "王**、李**和赵**负责",
        "王**（组长）和李**（会计）",
        "王***和李***",
        "1**号和2**号",
        "138**5678或139**1234",
        "x**2 + 3**2",
        "王*明和李*华",
        "138****0000或139****0000",
        "____年____月",
        "镇发[2024](12号)",
    ],
)
def test_signs_that_are_not_markup_stay(text: str):
    assert articles(f"第一条 {text}。")[0].blocks[0].html == f"{text}。"


def test_plain_text_has_the_words_and_addresses_without_markup():
    (article,) = articles("第一条 按**本村**[办法](https://example.org/a)收。\n\n项目|标准\n--|--\n水|`2`")

    assert article.texts == ("按本村办法（https://example.org/a）收。", "项目 ｜ 标准", "水 ｜ 2")


def test_a_masked_paragraph_loses_its_link():
    table, layouts = read("第一条 见[办法](https://example.org/王建国)。")
    masked = "见办法（https://example.org/王某某）。"

    (article,) = shown_articles(articles_in_table(table.with_words({"内容": [masked]}), layouts))

    assert article.blocks[0].html == masked


def test_a_table_among_repeated_numbers_is_whole_and_moves_no_anchor():
    shown = articles("第一条 收费。\n\n|项目|标准|\n|-|-|\n|水|2|\n\n第一条 拴狗。")

    assert [row.texts for row in shown[1].blocks[0].rows] == [("项目", "标准"), ("水", "2")]
    assert shown[-1].anchor == "a4"


def test_the_page_formats_the_preamble_and_nests_lists(county: SmallCounty):
    text = "# 公约\n\n大家**共守**。\n\n第一条 扫路。\n\n* 每天\n\t* 门前\n* 每月\n\n\t3. 水沟\n"
    county.put("village_rules/2026.md", text)

    page = page_at(county.site(date(2026, 10, 20)), "village_rules/2026/").content

    html = re.sub(r'\n|</?p\b[^>]*>| class="\w+"', "", page)
    assert "大家<strong>共守</strong>。" in html
    assert "<ul><li>每天<ul><li>门前</li></ul></li><li>每月<ul><li>3. 水沟</li></ul></li></ul>" in html


def test_a_number_that_only_heads_another_heading_is_shown_as_written():
    shown = articles("## Article I\n### Offices\nThe office is in the hall.")

    assert [block.blocks[0].html for block in shown] == [
        "<strong>Article I</strong>",
        "The office is in the hall.",
    ]
