"""Search answers only about the subject that was asked for, and the finders accept a name among words."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page

from tests.support.browser.browsing import hosted
from tests.support.browser.searching import ask
from tests.support.english_county import VILLAGE, EnglishCounty
from tests.support.languages import speak

LEDGER = """\
date,description,category,income,expense
2026-10-01,Opening balance,,52000,
2026-10-08,Road patching,Construction,,3000
2026-10-09,Canal repair,Construction,,2500
2026-10-12,Harvest fête,Office costs,,417
2026-10-13,Computer,Office costs,,4170
"""
ELECTION = """\
registered_voters: 812
turnout: 702
candidates:
  - {name: Zhou Jia, post: Chair, votes: 421, result: elected}
  - {name: Wu Yi, post: Chair, votes: 251, result: not elected}
  - {name: He An, post: Deputy chair, votes: 455, result: elected}
  - {name: Feng Ding, post: Member, votes: 378, result: elected}
"""
OLD_RULES = "adopted: 2021-05-01\narticles:\n  - Do not dump rubbish.\n"
NEW_RULES = "adopted: 2026-09-25\narticles:\n  - Do not dump rubbish.\n  - Keep dogs on a lead.\n"


@pytest.fixture(scope="module")
def english_site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    county = EnglishCounty(tmp_path_factory.mktemp("subjects"))
    speak(county.root, "en")
    county.write(f"{VILLAGE}/finance/2026-10.csv", LEDGER)
    county.write(f"{VILLAGE}/election/2026-09-20.yaml", ELECTION)
    county.write(f"{VILLAGE}/village_rules/2021-05-01.yaml", OLD_RULES)
    county.write(f"{VILLAGE}/village_rules/2026-09-25.yaml", NEW_RULES)
    county.commit("Publish the records")
    county.run("build")
    with hosted(county.root / "site") as base:
        yield base


@pytest.fixture(scope="module")
def page(browser: Browser) -> Iterator[Page]:
    with browser.new_context(service_workers="block") as context:
        yield context.new_page()


def opened(page: Page, url: str) -> Page:
    if page.url.partition("#")[0] != url:
        page.goto(url)
    return page


def answer_to(page: Page, question: str) -> str:
    """Return the leading sentences of the cards that answer a question."""
    ask(page, question)
    return " ".join(page.locator("[data-answer] [data-sentence]").all_text_contents())


@pytest.mark.parametrize(
    ("question", "answer"),
    [
        ("What changed in the village rules?", "added (1 article)"),
        ("Have the rules been amended?", "added (1 article)"),
        ("What did the village spend most on in 2026?", "“Construction”, with ¥5,500"),
        ("Who is the deputy chair?", "He An"),
        ("Who is the chair?", "Zhou Jia"),
        ("Who are the members?", "Feng Ding"),
        ("zhou jia", "Zhou Jia elected Chair"),
        ("Who is He An?", "He An elected Deputy chair"),
        ("How many votes did Feng Ding get?", "Feng Ding received 378 votes"),
        ("Which villages are late?", "late"),
    ],
)
def test_an_english_question_gets_its_answer(page: Page, english_site: str, question: str, answer: str):
    assert answer in answer_to(opened(page, f"{english_site}qingshi/search/"), question)


@pytest.mark.parametrize(
    "question",
    [
        *("Wu Yi", "How many votes did Wu Yi get?", "Who is Zhou Jiang?", "How much is Zhou Jia paid?"),
        *("Who is the treasurer?", "What changed in the election?", "Did the rule on dogs change?"),
        *("What did we spend least on?", "Who is late with the rent?", "Which village spent the most?"),
        *("How many members are there?", "Who is on the election committee?"),
    ],
)
def test_an_english_question_on_something_else_gets_no_answer(page: Page, english_site: str, question: str):
    assert answer_to(opened(page, f"{english_site}qingshi/search/"), question) == ""


@pytest.mark.parametrize("words", ["fete", "FÊTE", "417"])
def test_accents_and_numbers_match(page: Page, english_site: str, words: str):
    text = " ".join(ask(opened(page, f"{english_site}qingshi/search/"), words).all_inner_texts())

    assert "Harvest fête" in text
    assert "Computer" not in text


@pytest.mark.parametrize(
    ("question", "answer"),
    [
        ("村规民约改了什么", "新增（5 条）"),
        ("村规民约有没有改过", "新增（5 条）"),
        ("今年哪方面花钱最多", "「工程建设」"),
        ("委员有哪些", "己氏秧田"),
        ("丙氏秋兰", "副主任是丙氏秋兰"),
        ("丁氏平川担任什么职务", "一组组长是丁氏平川"),
        ("辰氏银杏是谁", "辰氏银杏（主任）"),
        ("丙氏秋兰得了多少票", "副主任丙氏秋兰得"),
    ],
)
def test_a_chinese_question_gets_its_answer(page: Page, address: str, question: str, answer: str):
    assert answer in answer_to(opened(page, f"{address}qingshi/search/"), question)


@pytest.mark.parametrize(
    "question",
    ["乙氏石岩", "选举结果改过吗", "选举查出什么问题", "丙氏秋兰多大岁数", "选举委员会有谁", "补贴发晚了吗"],
)
def test_a_chinese_question_on_something_else_gets_no_answer(page: Page, address: str, question: str):
    assert answer_to(opened(page, f"{address}qingshi/search/"), question) == ""


def test_the_county_search_says_what_it_searches_and_leads_to_entries(page: Page, english_site: str):
    ask(opened(page, f"{english_site}search/"), "Road patching")
    assert "titles of records" in page.locator("[data-search-count]").inner_text()

    ask(page, "Qingshi road patching").get_by_role("link", name="Ask this in Qingshi").click()
    page.locator("[data-search-hits] li", has_text="¥3,000").first.wait_for()


def test_the_county_search_says_who_is_late(page: Page, address: str):
    hits = ask(opened(page, f"{address}search/"), "哪些村逾期了")

    hits.filter(has_text="清溪镇").filter(has_text="竹园村").wait_for()


@pytest.mark.parametrize("words", ["青石村委会", "清溪镇青石村", "Qingshi Village"])
def test_the_finder_accepts_a_name_among_other_words(page: Page, address: str, words: str):
    opened(page, address).get_by_label("找我的村").fill(words)

    assert page.locator("[data-filter-list] tbody th:visible b").all_inner_texts() == ["青石村"]
    assert page.locator("[data-no-village]").inner_text() == ""


def test_the_finder_says_when_no_village_matches(page: Page, address: str):
    opened(page, address).get_by_label("找我的村").fill("魑魅村")

    assert "没有找到" in page.locator("[data-no-village]").inner_text()
