"""Village rules are shown as adopted, and every page knows which edition is in force."""

from __future__ import annotations

from datetime import date

import pytest

from generator.desk.pages.board.group_message import group_message
from generator.render.answers.editions import current_edition
from generator.render.answers.village_answers import item_answers, item_lead, lead_answer
from generator.render.data.lookups.articles import shown_articles
from generator.render.village.home_subjects import home_subjects
from generator.render.village.period.statute_view import statute_view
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
        "[第一章 总则, 第一条 守约。, 第二章 卫生, 第一条 扫路。, 第二条 拴狗。]",
        "[{第一章 总则: [第一条 守约。]}, {第二章 卫生: [第一条 扫路。, 第二条 拴狗。]}]",
        "{第一章 总则: {第一条: 守约。}, 第二章 卫生: {第一条: 扫路。, 第二条: 拴狗。}}",
        "[{章: 第一章 总则, 条款: [守约。]}, {章: 第二章, 标题: 卫生, 条文: [第一条 扫路。, 拴狗。]}]",
        "[{章: 第一章 总则, 内容: 守约。}, {章: 第二章 卫生, 条: 1, 内容: 扫路。}, 拴狗。]",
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


def test_an_amendment_is_worded_as_one(county: SmallCounty):
    adopt(county, "[扫路。]", more="修订日期: 2026-05-18\n")

    text = text_of(county.site(TODAY), "village_rules/2026/")

    assert "2026年5月18日修订" in text.replace(" ", "")


def test_an_unnumbered_passage_keeps_its_title(county: SmallCounty):
    adopt(county, "[扫路。]", more="违约处理: 由村委会批评教育。\n")

    assert "违约处理</h2>" in page_at(county.site(TODAY), "village_rules/2026/").content


def test_a_number_twice_in_one_chapter_is_refused(county: SmallCounty):
    adopt(county, "[第一章 总则, 第一条 守约。, 第一条 扫路。]")

    assert county.book(TODAY).items["village_rules"][0].is_held_back


def test_eighty_articles_keep_their_style_under_a_table_of_chapters(county: SmallCounty):
    ten = ", ".join(f"{number}、扫路。" for number in range(1, 11))
    adopt(county, "{" + ", ".join(f"第{number}章: [{ten}]" for number in range(1, 9)) + "}")

    html = page_at(county.site(TODAY), "village_rules/2026/").content

    assert html.count("扫路。") == 80
    assert 'id="a80"' in html
    assert html.count("<span>10、</span>") == html.count('<li><a href="#a') == 8


@pytest.mark.parametrize(
    ("former", "marks", "gone_title", "gone"),
    [
        (", 原条: 1", ["", "有修改", "新增"], "删去的条文", [3]),
        ("", ["", "新增或改写", "新增或改写"], "改写或删去的条文", [1, 3]),
        (", 原条: 9", ["", "新增或改写", "新增或改写"], "改写或删去的条文", [1, 3]),
    ],
)
def test_only_known_changes_are_claimed(county: SmallCounty, former, marks, gone_title, gone):
    adopt(county, "[每月扫路。, 拴狗。, 不赌博。]", 2021)
    adopt(county, f"[拴狗。, {{内容: 每周扫路。{former}}}, 防火。]")
    book = county.book(TODAY)

    view = statute_view(book, book.items["village_rules"][-1])

    assert [article.mark for article in view.articles] == marks
    assert (view.gone_title, [article.number for article in view.gone]) == (gone_title, gone)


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


def test_the_desks_message_quotes_the_first_three_articles(county: SmallCounty):
    adopt(county, "[扫路。, 拴狗。, 防火。, 敬老。]")
    book = county.book(TODAY)

    text = group_message(book, book.items["village_rules"][0], "").text

    assert "第一条\n扫路。" in text
    assert "防火。" in text
    assert "敬老。" not in text


def test_no_edition_is_called_current_while_a_later_is_held_back(county: SmallCounty):
    adopt(county, "[扫路。]", 2021)
    adopt(county, "[拴狗。]", more="施行日期: 不详\n")

    lead = item_lead(county.book(TODAY), "village_rules")

    assert "现行" not in lead.sentence
    assert lead.remarks == ("另有2026年版，待更正。",)


def test_a_countys_own_layout_still_shows_articles_and_warning(county: SmallCounty):
    county.write("site_config/theme/items/village_rules.html.j2", '{% extends "layouts/_page.html.j2" %}')
    adopt(county, "[扫路。]", 2021)
    adopt(county, "[拴狗。]")

    text = text_of(county.site(TODAY), "village_rules/2021/")

    assert "扫路。" in text
    assert "这是以前的版本" in text


def test_undated_markdown_is_shown_as_text_without_a_day(county: SmallCounty):
    county.put("village_rules/2026.md", "# 公约\n第一条 <script>扫路</script>。\n## 附则\n照办。")

    page = page_at(county.site(TODAY), "village_rules/2026/")

    assert page.description.startswith(f"{LATEST}，共1条。")
    assert "&lt;script&gt;扫路" in page.content


def test_two_editions_of_one_year_have_different_names(county: SmallCounty):
    adopt(county, "[扫路。]")
    county.put("village_rules/2026年9月修订.md", "第一条 拴狗。\n")

    assert rules_fact(county.book(TODAY))[0] == "2026年9月版，共1条"


def test_an_edition_is_not_dated_before_the_one_that_it_replaces(county: SmallCounty):
    adopt(county, "[扫路。]", 2022)
    county.put("village_rules/2026.md", "第一条 本约自2018年4月1日起施行。\n")

    assert item_lead(county.book(TODAY), "village_rules").sentence == f"{LATEST}，共1条。"


def test_rules_with_a_repeated_number_have_no_count(county: SmallCounty):
    county.put("village_rules/2026.md", "一、扫路。\n二、拴狗。\n二、防火。\n")

    page = page_at(county.site(TODAY), "village_rules/2026/")

    assert page.description.startswith(f"{LATEST}。")
    assert "二、防火。" in page.content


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


def test_running_text_is_not_said_to_omit_its_stages(county: SmallCounty):
    county.put("village_rules/2026.txt", "村规民约\n本约经征求意见、表决，已报镇里备案。\n第一条 扫路。\n")

    text = text_of(county.site(TODAY), "village_rules/2026/")

    assert "已报镇里备案" in text
    assert "记录未显示" not in text


@pytest.mark.parametrize("title", ["柳河村红白理事会章程", "柳河村一组村规民约"])
def test_another_text_keeps_its_title_and_replaces_nothing(county: SmallCounty, title: str):
    adopt(county, "[扫路。]", 2021)
    county.put("village_rules/2026.yaml", f"名称: {title}\n通过日期: 2026-03-01\n{STAGES}条款: [从简。]\n")
    book = county.book(TODAY)

    general, other = book.items["village_rules"]

    assert lead_answer(book, other).sentence.startswith(f"现行{title}是")
    assert (statute_view(book, general).note, statute_view(book, other).gone) == ("", ())
    assert item_lead(book, "village_rules").sentence.startswith("村规民约2021年版")


@pytest.mark.parametrize(
    ("head", "note"),
    [
        ("名称: 云溪镇柳河村村规民约（2026年第二次修订）\n通过日期: 2026-03-01", "已停用"),
        ("名称: 柳河村规民约\n通过日期: 2026-03-01", "已停用"),
        ("名称: 村规民约", "另有新版"),
    ],
)
def test_only_a_dated_edition_ends_the_earlier_one(county: SmallCounty, head: str, note: str):
    adopt(county, "[扫路。]", 2021)
    county.put("village_rules/2026.yaml", f"{head}\n{STAGES}条款: [从简。]\n")
    book = county.book(TODAY)

    assert statute_view(book, book.items["village_rules"][0]).note == note


def test_neither_details_nor_answers_call_an_amendment_an_adoption(county: SmallCounty):
    adopt(county, "[扫路。]", more="修订日期: 2026-05-18\n表决: {会议: 村民会议, 同意: 400}\n")
    book = county.book(TODAY)

    page = page_at(draw(book), "village_rules/2026/").content

    assert "<dt>修订日期</dt>" in page
    assert "村民会议通过" not in page
    assert item_answers(book, "village_rules")[1].sentence.replace(" ", "").endswith("5月18日修订。")


def test_a_markdown_table_keeps_its_empty_cells_and_stays_text(county: SmallCounty):
    county.put("village_rules/2026.md", "第一条 收费如下：\n\n| 项目 | 标准 |\n|---|---|\n|| <img>2元 |\n")

    assert "<td></td> <td>&lt;img&gt;2元</td>" in page_at(county.site(TODAY), "village_rules/2026/").content


def test_rules_with_a_numbered_supplement_are_not_counted(county: SmallCounty):
    county.put("village_rules/2026.txt", "1、扫路。\n2、拴狗。\n补充（2026年3月6日通过）\n①防火。\n②节水。\n")

    assert rules_fact(county.book(TODAY))[0] == "2026年版"


def test_rules_that_are_mostly_unnumbered_are_not_counted(county: SmallCounty):
    county.put("village_rules/2026.yaml", "条款: [守法。, 敬老。, 节水。, 补充: [（1）扫路。, （2）拴狗。]]")

    assert rules_fact(county.book(TODAY))[0] == "2026年版"


def test_rules_with_a_chapter_of_unnumbered_text_are_not_counted(county: SmallCounty):
    county.put("village_rules/2026.md", "## 一、卫生\n1. 扫路。\n2. 拴狗。\n\n## 二、敬老\n常回家。\n")

    assert rules_fact(county.book(TODAY))[0] == "2026年版"


def test_the_points_of_an_annex_are_not_counted_as_articles(county: SmallCounty):
    county.put("village_rules/2026.md", "第一条 扫路。\n\n附件：办法\n\n第一条 从简。\n")

    assert rules_fact(county.book(TODAY))[0] == "2026年版"


@pytest.mark.parametrize(("title", "is_cited"), [("村规民约", True), ("股份经济合作社章程", False)])
def test_only_the_village_rules_cite_their_statute(county: SmallCounty, title: str, is_cited: bool):
    county.put("village_rules/2026.yaml", f"名称: {title}\n条款: [守约。]\n")

    page = page_at(county.site(TODAY), "village_rules/2026/").content

    assert ("依据：《村民委员会组织法》" in page) == is_cited


def test_rules_replace_no_edition_before_their_adoption_date(county: SmallCounty):
    adopt(county, "[扫路。]", 2021)
    county.put("village_rules/2026.md", "# 村规民约\n2026年12月1日村民会议通过\n\n第一条 拴狗。\n")

    assert item_lead(county.book(TODAY), "village_rules").sentence.startswith("现行村规民约是2021年版")


def test_rules_that_announce_their_vote_are_not_called_adopted(county: SmallCounty):
    preamble = "2026年9月1日经村两委讨论通过，拟于2026年12月1日提交村民会议表决。"
    county.put("village_rules/2026.md", f"# 村规民约\n{preamble}\n\n第一条 拴狗。\n")
    county.put("words.csv", f"item,column,word,standard\nvillage_rules,title,{preamble},accept\n")

    assert item_lead(county.book(TODAY), "village_rules").sentence == f"{LATEST}，共1条。"


@pytest.mark.parametrize(
    "preamble",
    [
        "经2026年1月3日村两委研究通过，并于1月18日提交村民会议表决通过。",
        "现公布修改稿。原村规民约于2021年5月9日通过，目前继续有效。",
        "2026年1月3日村两委会议通过",
        "上一版（2021年5月9日通过）继续有效。",
        "如村民同意，本约自2026年3月1日起施行。",
        "自2026年9月1日起执行新水价。",
        "2026年6月8日村两委提出修改意见。",
        "2026年1月3日村民代表会议通过，1月18日交全村表决。",
    ],
)
def test_rules_are_not_dated_by_another_approval(county: SmallCounty, preamble: str):
    county.put("village_rules/2026.md", f"# 村规民约\n{preamble}\n\n第一条 拴狗。\n")
    county.put("words.csv", f"item,column,word,standard\nvillage_rules,title,{preamble},accept\n")

    assert item_lead(county.book(TODAY), "village_rules").sentence == f"{LATEST}，共1条。"


@pytest.mark.parametrize(
    ("suffix", "text"),
    [
        ("md", "第一条 本约经2026年1月2日村民会议通过，先试半年。\n"),
        ("yaml", "通过日期: 2026-01-02\n条款: [先试半年。]\n"),
    ],
)
def test_freely_written_rules_are_only_called_the_latest(county: SmallCounty, suffix: str, text: str):
    adopt(county, "[扫路。]", 2021)
    county.put(f"village_rules/2026.{suffix}", text)
    book = county.book(TODAY)

    assert item_lead(book, "village_rules").sentence == f"{LATEST}，共1条，2026年1月2日通过。"
    assert statute_view(book, book.items["village_rules"][0]).note == "另有新版"


@pytest.mark.parametrize(
    ("preamble", "is_marked"), [("序言: 只管租户。\n", True), ("", True), ("序言: 全村 共守。\n", False)]
)
def test_a_changed_preamble_shows_its_previous_wording(county: SmallCounty, preamble: str, is_marked: bool):
    adopt(county, "[扫路。]", 2024, "序言: 全村共守。\n")
    adopt(county, "[扫路。]", 2026, preamble)

    assert ("</b> 全村共守。" in page_at(county.site(TODAY), "village_rules/2026/").content) == is_marked


@pytest.mark.parametrize(
    ("opening", "expected"),
    [
        ("通过日期：2026年2月30日", [(3, "cell-type")]),
        ("Adopted on 2026-02-30", [(3, "cell-type")]),
        ("通过日期：", [(3, "cell-required")]),
        ("Adopted:", [(3, "cell-required")]),
        ("通过日期：\n\n2026年2月3日", []),
        ("通过日期：2026年2月", []),
        ("应到：300\n实到：350人\n赞成：400", [(3, "votes-exceed"), (3, "votes-split")]),
        ("Eligible: 300\n\nPresent: 350\n\nFor: 400", [(3, "votes-exceed"), (3, "votes-split")]),
        ("应到：300\n实到：250\n赞成：200", []),
        ("实到：100户\n赞成：200", []),
        ("实到：30\n实到：250\n赞成：200", []),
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


@pytest.mark.parametrize(
    ("second_article", "counts"),
    [
        ("每户每年缴纳卫生费80元。", [("有修改", "1 条"), ("新增", "1 条")]),
        ("保洁由集体出钱。", [("新增或改写", "2 条")]),
    ],
)
def test_the_home_page_counts_a_changed_article_once(county: SmallCounty, second_article: str, counts):
    publish_texts(county, second_article)

    *_others, rules = home_subjects(county.book(TODAY), None)

    assert [(row.label, row.figure) for row in rules.rows] == counts


def test_the_index_tells_undated_editions_apart_and_calls_none_current(county: SmallCounty):
    publish_texts(county, "扫路。")

    text = text_of(county.site(TODAY), "village_rules/")

    for words in ("柳河村村规民约（2025年）", "柳河村村规民约（2026年）", "看原文"):
        assert words in text
    assert "现行" not in text


def test_only_an_edition_that_records_its_drafting_has_that_fold(county: SmallCounty):
    adopt(county, "[扫路。]", 2021)
    publish_texts(county, "扫路。")
    site = county.site(TODAY)

    assert "制定经过" in text_of(site, "village_rules/2021/")
    assert "制定经过" not in text_of(site, "village_rules/2026/")
