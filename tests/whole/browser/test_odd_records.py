"""Odd records on a phone: two thousand rows, rare characters, endless words, sums beyond belief, and none."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page

from tests.support.browser.browsing import LARGE_TYPE, hosted, on_the_sample_s_day
from tests.support.browser.fitting import broken_figures, misfits
from tests.support.browser.odd_county import NAME, ROWS, odd_county
from tests.support.browser.searching import DONE

pytestmark = pytest.mark.soak

PAGES = (
    "odd/",
    "odd/finance/",
    "odd/finance/2026-05/",
    "odd/finance/2026-06/",
    "odd/year/",
    "odd/year/2026/payments/",
    "odd/finance_summary/2026Q3/",
    "odd/inventory/2025/",
    "odd/contracts/2026/",
    "odd/subsidy/2026Q3--elderly/",
    "odd/notice/2026-08-03/",
    "odd/debts/",
    "odd/calendar/",
    "odd/search/",
    "bare/",
    "qingxi/",
    "",
)
WIDTHS = [(1280, 360), pytest.param((390,), marks=pytest.mark.soak)]
SAID = ".md-content :is(.say, [data-sentence])"


@pytest.fixture(scope="module")
def address(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    with hosted(odd_county(tmp_path_factory.mktemp("odd") / "county") / "site") as base:
        yield base


@pytest.fixture(scope="module")
def phone(browser: Browser) -> Iterator[Page]:
    with browser.new_context(viewport={"width": 390, "height": 844}, service_workers="block") as context:
        on_the_sample_s_day(context)
        yield context.new_page()


@pytest.fixture(scope="module")
def long_ledger(browser: Browser, address: str) -> Iterator[Page]:
    """Yield the page of two thousand rows, which takes seconds to load."""
    with browser.new_context(viewport={"width": 390, "height": 844}, service_workers="block") as context:
        on_the_sample_s_day(context)
        page = context.new_page()
        page.goto(address + "odd/finance/2026-09/", timeout=120_000)
        yield page


def faults(page: Page, widths: tuple[int, ...]) -> list[tuple[bool, int, str]]:
    """Return what is cut or broken in ordinary and in large type."""
    problems = []
    for is_large in (False, True):
        assert page.evaluate("document.documentElement.classList.contains('elder')") is is_large
        for width in widths:
            page.set_viewport_size({"width": width, "height": 844})
            problems += [(is_large, width, fault) for fault in misfits(page) + broken_figures(page)]
        page.evaluate(LARGE_TYPE)
    return problems


@pytest.mark.parametrize("widths", WIDTHS, ids=str)
@pytest.mark.parametrize("url", PAGES)
def test_nothing_is_cut_and_no_figure_is_broken(phone: Page, address: str, url: str, widths: tuple[int, ...]):
    phone.goto(address + url)

    assert faults(phone, widths) == []


@pytest.mark.parametrize("widths", WIDTHS, ids=str)
def test_a_long_ledger_is_not_cut_either(long_ledger: Page, widths: tuple[int, ...]):
    assert faults(long_ledger, widths) == []


def test_the_width_check_notices_a_table_that_is_too_wide(phone: Page, address: str):
    phone.goto(address + "odd/finance/2026-06/")
    phone.evaluate("document.querySelector('table.rows').style.minWidth = '900px'")
    assert any(fault.startswith("article 9") for fault in misfits(phone))

    phone.goto(address + "odd/finance/2026-06/")
    phone.evaluate(
        "document.querySelector('.adds dd').style.cssText = 'flex: none; width: 3em; white-space: normal;"
        " overflow-wrap: anywhere'"
    )
    assert broken_figures(phone) == ["-1,234.56"]


def test_a_first_period_is_compared_with_nothing(phone: Page, long_ledger: Page, address: str):
    pages = [long_ledger.locator(SAID).all_inner_texts()]
    for url in ("finance/2026-06/", "finance_summary/2026Q3/"):
        phone.goto(f"{address}odd/{url}")
        pages.append(phone.locator(SAID).all_inner_texts())

    assert all(pages)
    assert not any("上期" in text or "上一期" in text for page_text in pages for text in page_text)


def test_sums_are_worded_in_yuan_wan_yi_and_ten_thousands_of_yi(phone: Page, long_ledger: Page, address: str):
    assert "支出 1,008.99 元" in long_ledger.locator(SAID).first.inner_text()
    assert long_ledger.locator(".adds > div > *").all_text_contents()[:2] == [
        "月初有",
        "-999,999,999,999.99 元",
    ]

    phone.goto(address + "odd/")
    assert phone.locator(".big").inner_text().split() == ["1.0", "万亿元"]


def test_months_that_are_missing_are_named_in_one_sentence(phone: Page, address: str):
    phone.goto(address + "odd/")

    assert phone.locator("p.held").all_inner_texts() == [
        "2026年5月 财务收支待更正，本页未计入（结余除外）",
        # July and August count by the third quarter's statement.
        "2026年1至4月还没有公开，本页未计入（结余除外）",
    ]


def test_two_thousand_rows_come_a_hundred_at_a_time(long_ledger: Page, address: str):
    rows = long_ledger.locator("table.rows tbody tr:visible")
    more = long_ledger.get_by_role("button", name="再看 100 条")
    more.wait_for(state="visible")
    assert (rows.count(), more.inner_text()) == (100, f"已显示 100 条，共 {ROWS} 条，再看 100 条")
    more.click()
    assert rows.count() == 200
    long_ledger.goto(address + "odd/finance/2026-09/#n0350")
    long_ledger.locator("#n0350").wait_for(state="visible")


def test_rare_characters_stand_in_the_name_the_title_and_the_masks(phone: Page, address: str):
    phone.goto(address + "odd/subsidy/2026Q3--elderly/")

    assert NAME in phone.title()
    assert phone.locator("td.lead").all_inner_texts() == ["𬱖**", "䶮**", "欧阳**"]
    assert "䶮𬱖" not in phone.content().replace(NAME, "")


@pytest.mark.parametrize("typed", ["𬱖水", "䶮山", "五龙口"])
def test_a_village_with_rare_characters_is_found_by_any_part_of_its_name(
    phone: Page, address: str, typed: str
):
    phone.goto(address)
    phone.get_by_label("找我的村").fill(typed)

    assert phone.locator("[data-filter-list] tbody th:visible b").all_inner_texts() == [NAME]


def test_rare_characters_are_searched_for(phone: Page, address: str):
    phone.goto(address + "odd/search/")
    phone.locator("[data-search] input").fill("䶮山第 1999 笔")
    phone.wait_for_function(DONE)

    assert "2026年9月 财务收支" in phone.locator("[data-search-hits] li").first.inner_text()


def test_one_record_none_and_a_heading_alone_each_say_what_they_are(phone: Page, address: str):
    phone.goto(address + "odd/contracts/2026/")
    assert phone.locator("caption").inner_text() == "共1条"

    phone.goto(address + "odd/debts/")
    assert "债权债务无公开事项" in phone.locator("article").inner_text()

    phone.goto(address + "odd/finance/2026-05/")
    assert "本表有 1 处待更正" in phone.locator("article").inner_text()
    assert phone.locator("table.rows").count() == 0

    phone.goto(address + "bare/")
    assert phone.locator("h1").inner_text() == "新设村"
    assert phone.locator(".big").count() == 0
    assert "逾期" in phone.locator("#missing").inner_text()
