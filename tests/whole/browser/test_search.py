"""Search in a real browser: what readers type, how they type it, and what they are led to."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page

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


def test_a_query_goes_to_no_server(fresh: Page, address: str):
    asked: list[str] = []
    fresh.on("request", lambda request: asked.append(request.url))
    fresh.goto(address + "qingshi/search/")
    ask(fresh, "wodemingzi").count()
    fresh.reload()
    fresh.wait_for_load_state("networkidle")

    assert fresh.get_by_role("searchbox").input_value() == "wodemingzi"
    assert [url for url in asked if "wodemingzi" in url] == []
