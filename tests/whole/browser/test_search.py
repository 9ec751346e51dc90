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
    ("路灯", "2026年 群众诉求办理"),
    ("路燈壞了", "2026年 群众诉求办理"),
    ("清淤", "三组蓄水池清淤停水通知"),
    ("提前备水", "三组蓄水池清淤停水通知"),
    ("门面 招租", "村口 3 号门面公开招租"),
    ("門面公開招租", "村口 3 号门面公开招租"),
    ("拴养", "青石村村规民约（2026 年版）"),
    ("酒席", "青石村村规民约（2026 年版）"),
    ("電動車", "青石村村规民约（2026 年版）"),
    ("8400", "2026年9月 财务收支"),
    ("8,400.00", "2026年9月 财务收支"),
    ("８４００", "2026年9月 财务收支"),
    ("山坪塘", "2026年9月 财务收支"),
    ("记-017", "2026年9月 财务收支"),
    ("9月27日", "2026年9月 财务收支"),
    ("村干部 报酬", "2026年9月 财务收支"),
    ("2026年8月 财务", "2026年8月 财务收支"),
    ("财务收支2026年8月", "2026年8月 财务收支"),
    ("资产负债", "资产负债表"),
    ("医保", "办理 2026 年城乡居民医保的提醒"),
    ("q-2026-004", "2026年 群众诉求办理"),
    ("信用社", "2026年第三季度 债权债务"),
    ("修路", "2026年9月 财务收支"),
    ("修路", "三组道路硬化"),
    ("结婚", "青石村村规民约（2026 年版）"),
    ("养猪", "青石村村规民约（2026 年版）"),
    ("高龄津贴", "补贴发放"),
    ("gaoling", "补贴发放"),
    ("gddl", "补贴发放"),
    ("村长", "干部名册"),
    ("耕地地力保护补贴", "补贴发放"),
    ("12000元", "2026年9月 财务收支"),
    ("耕地补贴", "补贴发放"),
    ("三组修路", "三组道路硬化"),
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


def test_matches_are_marked_and_counted(village: Page):
    hits = ask_for_all(village, "路灯")

    assert village.get_by_role("status").inner_text() == f"共 {hits.count()} 条"
    assert set(hits.locator("mark").all_inner_texts()) >= {"路灯"}
    assert hits.locator("a:not(:has(mark))").count() == 0


def test_a_payment_is_found_as_a_sentence(village: Page):
    hits = ask(village, "第二次付款").all_inner_texts()

    assert any("9月18日，三组道路硬化第二次付款（项目 2026-02），支出 12,000 元" in text for text in hits)


def test_a_query_goes_to_no_server(fresh: Page, address: str):
    asked: list[str] = []
    fresh.on("request", lambda request: asked.append(request.url))
    fresh.goto(address + "qingshi/search/")
    ask(fresh, "wodemingzi").count()
    fresh.reload()
    fresh.wait_for_load_state("networkidle")

    assert fresh.get_by_role("searchbox").input_value() == "wodemingzi"
    assert [url for url in asked if "wodemingzi" in url] == []


def test_without_scripts_the_page_says_so_and_lists_all_items_from_a_to_z(browser: Browser, address: str):
    with browser.new_context(viewport=PHONE, java_script_enabled=False) as context:
        page = context.new_page()
        page.goto(address + "qingshi/search/")

        assert page.get_by_text("不能搜索").is_visible()
        assert page.get_by_role("searchbox").is_visible() is False
        letters = page.get_by_role("heading", level=3).all_inner_texts()
        assert letters == sorted(letters)
        assert len(letters) > 10
        assert page.locator("article").get_by_role("link", name="财务收支", exact=True).is_visible()
