"""The browser moves days up as others pass, and leads a search hit to its row."""

from __future__ import annotations

import re
from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page, Route

from tests.support.browser.browsing import PHONE


@pytest.fixture
def page(browser: Browser) -> Iterator[Page]:
    with browser.new_context(viewport=PHONE, service_workers="block") as context:
        yield context.new_page()


def open_on(page: Page, url: str, day: str) -> None:
    """Open a page of the sample, whose strip names ``day`` as today."""

    def named(route: Route) -> None:
        response = route.fetch()
        text = re.sub(r'data-today datetime="[^"]+"', f'data-today datetime="{day}"', response.text())
        route.fulfill(response=response, body=text)

    page.route(url, named)
    page.goto(url)


def test_the_calendar_moves_folded_days_up_as_others_pass(page: Page, address: str):
    open_on(page, f"{address}qingshi/calendar/", "2026-10-29")
    card = page.locator("section", has_text="公示到哪一天")
    days = card.locator("[data-last]:visible").evaluate_all("lines => lines.map(line => line.dataset.last)")

    assert len(days) == 8
    assert days == sorted(days)
    assert days[0] == "2026-10-29"


def test_a_search_hit_leads_to_its_row_although_unfinished_ones_come_first(page: Page, address: str):
    page.goto(f"{address}qingshi/consultation/2026/#r1")

    assert page.locator("tr.found").get_attribute("id") == "n2026-01"
    assert "正在落实" in page.locator("table.rows tbody tr").first.inner_text()
