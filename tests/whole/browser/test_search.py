"""Search in a real browser: what readers type, how they type it, and what they are led to."""

from __future__ import annotations

import gzip
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.support.browser.browsing import hosted
from tests.support.browser.searching import ask, ask_for_all, titles

PHONE = {"width": 360, "height": 780}
# What a reader of 青石村 would type, and where it must lead; none was copied from the page.
ASKED = [
    ("路燈壞了", "2026年 群众诉求办理"),
    ("门面 招租", "村口 3 号门面公开招租"),
    ("8,400.00", "2026年9月 财务收支"),
    ("9月27日", "2026年9月 财务收支"),
    ("修路", "三组道路硬化"),
    ("gaoling", "补贴发放"),
    ("魑魅魍魉", ""),
]
# Letters and characters that lead to a village first.
NAMED = [("qsc", "青石村"), ("qing shi", "青石村"), ("竹園", "竹园村"), ("bz", "")]


@pytest.fixture(scope="module")
def address(sample: Path) -> Iterator[str]:
    with hosted(sample / "site") as base:
        yield base


@pytest.fixture(scope="module")
def village(browser: Browser, address: str) -> Iterator[Page]:
    """Return the village's search page, its data loaded."""
    yield from opened(browser, address + "qingshi/search/")


@pytest.fixture(scope="module")
def county(browser: Browser, address: str) -> Iterator[Page]:
    """Return the county's search page, its data loaded."""
    yield from opened(browser, address + "search/")


@pytest.fixture
def fresh(browser: Browser) -> Iterator[Page]:
    with browser.new_context(viewport=PHONE, service_workers="block") as context:
        yield context.new_page()


def opened(browser: Browser, url: str) -> Iterator[Page]:
    with browser.new_context(viewport=PHONE, service_workers="block") as context:
        page = context.new_page()
        page.goto(url)
        yield page


@pytest.mark.parametrize(("query", "title"), ASKED)
def test_a_village_answers_what_a_reader_types(village: Page, query: str, title: str):
    hit_titles = titles(ask_for_all(village, query))
    answered = "".join(village.locator("[data-question]").all_inner_texts())

    assert title in hit_titles or title in answered if title else hit_titles == []


@pytest.mark.parametrize(("query", "name"), NAMED)
def test_a_village_is_found_by_name_pinyin_and_initials(county: Page, query: str, name: str):
    hit_titles = titles(ask(county, query))

    assert hit_titles[:1] == [name] if name else hit_titles == []


def test_the_county_finds_titles_in_every_township(county: Page):
    assert titles(ask(county, "停水通知")) == ["青石村：三组蓄水池清淤停水通知"]
    assert titles(ask(county, "石桥 2026年9月")) != []
    county.get_by_label("找哪里").select_option(label="白云镇")
    assert titles(ask(county, "停水通知")) == []
    county.get_by_label("找哪里").select_option(label="全县各乡镇")


def test_a_sum_finds_no_longer_number(village: Page):
    marks = ask(village, "840").locator("mark").all_inner_texts()

    assert set(marks) <= {"840"}
    assert "8400" not in " ".join(ask(village, "840").all_inner_texts())


@pytest.mark.parametrize(
    ("words", "name"),
    [("青石村委会", "青石村"), ("清溪镇青石村", "青石村"), ("Qingshi Village", "青石村"), ("竹園", "竹园村")],
)
def test_the_front_page_finds_a_name_in_any_spelling(fresh: Page, address: str, words: str, name: str):
    fresh.goto(address)
    fresh.get_by_label("找我的村").fill(words)

    expect(fresh.locator("[data-filter-list] tbody th:visible b")).to_have_text([name])
    assert fresh.locator("[data-no-village]").inner_text() == ""


def test_a_kept_index_gives_no_sums_of_a_list_after_its_display(village: Page):
    ask(village, "低保有几户")
    assert "名单上低保有 5 户" in village.locator("[data-answer]").inner_text()
    village.evaluate("() => { window.realToday = cunwuToday; window.cunwuToday = () => '2026-12-01'; }")
    ask_for_all(village, "低保有几户")
    shown = village.locator("article").inner_text()
    village.evaluate("() => { window.cunwuToday = window.realToday; }")

    assert "名单上低保有" not in shown


def test_odd_questions_get_a_reply_and_put_no_markup_on_the_page(village: Page):
    errors: list[str] = []
    village.on("pageerror", lambda error: errors.append(error.message))
    for question in ("😀👍🏻", "<img src=x>电视</p>", "a" * 500, "9" * 500, "？", "%", "constructor"):
        ask(village, question)

        assert village.locator("article img, [data-answer]").count() == 0, question
    assert errors == []


def test_the_index_that_a_first_answer_needs_is_below_100_kb_packed(sample: Path):
    files = [
        "search/words.json",
        "qingshi/search/answers.json",
        "county/search/answers.json",
        "qingshi/search/0.json",
    ]

    assert sum(len(gzip.compress((sample / "site" / file).read_bytes(), 6)) for file in files) < 100_000


def test_a_query_goes_to_no_server(fresh: Page, address: str):
    asked: list[str] = []
    fresh.on("request", lambda request: asked.append(request.url))
    fresh.goto(address + "qingshi/search/")
    ask(fresh, "wodemingzi").count()
    fresh.reload()
    fresh.wait_for_load_state("networkidle")

    assert fresh.get_by_role("searchbox").input_value() == "wodemingzi"
    assert [url for url in asked if "wodemingzi" in url] == []
