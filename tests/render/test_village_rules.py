"""Village rules are shown as adopted, and every page knows which edition is in force."""

from __future__ import annotations

from datetime import date

import pytest

from generator.desk.pages.board.group_message import group_message
from generator.render.answers.editions import current_edition
from generator.render.answers.village_answers import item_answers, item_lead
from generator.render.data.lookups.articles import shown_articles
from tests.support.pages.answers import text_of
from tests.support.pages.drawing import SmallCounty, draw, page_at
from tests.support.pages.statements import rules_fact

TODAY = date(2026, 10, 20)
STAGES = "步骤: [{步骤: 征集民意, 日期: 2021-01-05}]\n"
LATEST = "已公布的最新村规民约是2026年版"


def adopt(county: SmallCounty, articles: str, year: int = 2026, more: str = "") -> None:
    county.put(
        f"village_rules/{year}.yaml",
        f"名称: 村规民约\n通过日期: {year}-01-20\n{STAGES}{more}条款: {articles}\n",
    )


@pytest.mark.parametrize(
    "articles",
    [
        "{第一章 总则: {第一条: 守约。}, 第二章 卫生: {第一条: 扫路。, 第二条: 拴狗。}}",
        "[{章: 第一章 总则, 条款: [守约。]}, {章: 第二章, 标题: 卫生, 条文: [第一条 扫路。, 拴狗。]}]",
    ],
)
def test_chapters_keep_their_own_numbers(county: SmallCounty, articles: str):
    adopt(county, articles)

    edition = current_edition(county.book(TODAY))

    assert [
        (article.anchor, article.cited, *article.texts) for article in shown_articles(edition.text.articles)
    ] == [
        ("a1", "第一章 总则 第一条", "守约。"),
        ("a2", "第二章 卫生 第一条", "扫路。"),
        ("a3", "第二章 卫生 第二条", "拴狗。"),
    ]


@pytest.mark.parametrize(("article", "is_quoted"), [("拴狗。", True), ("由村民张建国负责。", False)])
def test_the_group_message_quotes_no_article_if_one_names_a_person(
    county: SmallCounty, article: str, is_quoted: bool
):
    adopt(county, f"[扫路。, {article}]")
    village = county.book(TODAY)

    text = group_message(village, village.items["village_rules"][0], "").text

    assert ("扫路。" in text, article in text) == (is_quoted, is_quoted)


def test_eighty_articles_keep_their_style_under_a_table_of_chapters(county: SmallCounty):
    ten = ", ".join(f"{number}、扫路。" for number in range(1, 11))
    adopt(county, "{" + ", ".join(f"第{number}章: [{ten}]" for number in range(1, 9)) + "}")

    html = page_at(county.site(TODAY), "village_rules/2026/").content

    assert html.count("扫路。") == 80
    assert 'id="a80"' in html
    assert html.count("<span>10、</span>") == html.count('<li><a href="#a') == 8


@pytest.mark.parametrize(("start", "year"), [("2026-10-20", 2026), ("2026-10-21", 2021)])
def test_an_edition_is_replaced_on_the_day_the_next_takes_effect(county: SmallCounty, start: str, year: int):
    adopt(county, "[扫路。]", 2021)
    adopt(county, "[拴狗。]", more=f"施行日期: {start}\n")
    book = county.book(TODAY)
    site = draw(book)

    assert rules_fact(book)[0] == f"{year}年版，共1条"
    for url in ("village_rules/", "topics/rules/", f"village_rules/{year}/"):
        assert page_at(site, url).description.startswith(f"现行村规民约是{year}年版")
    for url in ("village_rules/", "village_rules/2021/"):
        assert ("已停用" in text_of(site, url)) == (year == 2026)


def test_no_edition_is_called_current_while_a_later_is_held_back(county: SmallCounty):
    adopt(county, "[扫路。]", 2021)
    adopt(county, "[拴狗。]", more="施行日期: 不详\n")

    lead = item_lead(county.book(TODAY), "village_rules")

    assert "现行" not in lead.sentence
    assert lead.remarks == ("另有2026年版，待更正。",)


@pytest.mark.parametrize(
    ("heading", "year"),
    [("（征求意见稿）", 2021), ("（修订草案）", 2021), ("（草案）\n2026年3月1日村民会议通过", 2026)],
)
def test_a_draft_replaces_no_edition_until_it_is_adopted(county: SmallCounty, heading: str, year: int):
    adopt(county, "[扫路。]", 2021)
    county.put("village_rules/2026.md", f"# 村规民约{heading}\n\n第一条 本约自2026年4月1日起施行。\n")

    lead = item_lead(county.book(TODAY), "village_rules")

    assert lead.sentence.startswith(LATEST if year == 2026 else "现行村规民约是2021年版")
    assert ("另有2026年版，草案。" in lead.remarks) == (year == 2021)


def test_neither_details_nor_answers_call_an_amendment_an_adoption(county: SmallCounty):
    adopt(county, "[扫路。]", more="修订日期: 2026-05-18\n表决: {会议: 村民会议, 同意: 400}\n")
    book = county.book(TODAY)

    page = page_at(draw(book), "village_rules/2026/").content

    assert "<dt>修订日期</dt>" in page
    assert "村民会议通过" not in page
    assert item_answers(book, "village_rules")[1].sentence.replace(" ", "").endswith("5月18日修订。")


def test_rules_with_a_numbered_supplement_are_not_counted(county: SmallCounty):
    county.put("village_rules/2026.txt", "1、扫路。\n2、拴狗。\n补充（2026年3月6日通过）\n①防火。\n②节水。\n")

    assert rules_fact(county.book(TODAY))[0] == "2026年版"


@pytest.mark.parametrize(("title", "is_cited"), [("村规民约", True), ("股份经济合作社章程", False)])
def test_only_the_village_rules_cite_their_statute(county: SmallCounty, title: str, is_cited: bool):
    county.put("village_rules/2026.yaml", f"名称: {title}\n条款: [守约。]\n")

    page = page_at(county.site(TODAY), "village_rules/2026/").content

    assert ("依据：《村民委员会组织法》" in page) == is_cited


@pytest.mark.parametrize(
    "preamble",
    [
        "上一版（2021年5月9日通过）继续有效。",
        "如村民同意，本约自2026年3月1日起施行。",
        "2026年1月3日村民代表会议通过，1月18日交全村表决。",
    ],
)
def test_rules_are_not_dated_by_another_approval(county: SmallCounty, preamble: str):
    county.put("village_rules/2026.md", f"# 村规民约\n{preamble}\n\n第一条 拴狗。\n")
    county.put("words.csv", f"item,column,word,standard\nvillage_rules,title,{preamble},accept\n")

    assert item_lead(county.book(TODAY), "village_rules").sentence == f"{LATEST}，共1条。"


@pytest.mark.parametrize(("preamble", "is_marked"), [("序言: 只管租户。\n", True), ("", True)])
def test_a_changed_preamble_shows_its_previous_wording(county: SmallCounty, preamble: str, is_marked: bool):
    adopt(county, "[扫路。]", 2024, "序言: 全村共守。\n")
    adopt(county, "[扫路。]", 2026, preamble)

    assert ("</b> 全村共守。" in page_at(county.site(TODAY), "village_rules/2026/").content) == is_marked


@pytest.mark.parametrize(
    ("opening", "expected"),
    [
        ("通过日期：2026年2月30日", [(3, "cell-type")]),
        ("Adopted:", [(3, "cell-required")]),
        ("通过日期：\n\n2026年2月3日", []),
        ("通过日期：2026年2月", []),
        ("Eligible: 300\n\nPresent: 350\n\nFor: 400", [(3, "ballots-exceed"), (3, "votes-split")]),
        ("实到：100户\n赞成：200", []),
    ],
)
def test_labelled_values_in_markdown_are_validated(
    county: SmallCounty, opening: str, expected: list[tuple[int, str]]
):
    county.put(
        "village_rules/2026.md", f"# 村规民约\n\n{opening}\n\n第一条 填表：\n\n日期：\n\n第二条 扫路。\n"
    )

    (rules,) = county.book(TODAY).items["village_rules"]

    assert sorted((finding.place.line, finding.code) for finding in rules.findings) == expected


def publish_texts(county: SmallCounty, second_article: str) -> None:
    start = "# 柳河村村规民约\n\n第一条 养犬必须拴绳。\n\n第二条 "
    county.put("village_rules/2025.md", f"{start}每户每年缴纳卫生费50元。\n")
    county.put("village_rules/2026.md", f"{start}{second_article}\n\n第三条 禁止焚烧秸秆。\n")


def test_the_index_tells_undated_editions_apart_and_calls_none_current(county: SmallCounty):
    publish_texts(county, "扫路。")

    text = text_of(county.site(TODAY), "village_rules/")

    for words in ("柳河村村规民约（2025年）", "柳河村村规民约（2026年）", "看原文"):
        assert words in text
    assert "现行" not in text
