"""Without network: pages seen once open again; lists of persons, downloads and what is gone do not."""

from __future__ import annotations

import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, BrowserContext, Page

from tests.support.browser.browsing import hosted, on_the_sample_s_day
from tests.support.build.sample_site import copy_site

LEDGER = "qingshi/finance/2026-09/"
PASSING = "qingshi/subsidy/2026Q3--elderly/"
CLOSED = "qingshi/subsidy/2026Q1--farmland/"
TITLES = "qingshi/search/titles.json"
DOWNLOAD = "qingshi/data/finance-2026-09.csv"
KEPT = """async () => {
  const found = [];
  for (const name of await caches.keys())
    for (const request of await (await caches.open(name)).keys()) found.push(request.url);
  return found;
}"""


@pytest.fixture
def site(sample: Path, tmp_path: Path) -> Path:
    """Return a copy of the public site, for a test to change."""
    return copy_site(sample, tmp_path / "web" / "site").parent


@pytest.fixture
def address(site: Path) -> Iterator[str]:
    with hosted(site) as base:
        yield f"{base}site/"


@pytest.fixture
def phone(browser: Browser, address: str) -> Iterator[BrowserContext]:
    """Return a phone on which the keeper of pages is at work."""
    with browser.new_context(viewport={"width": 390, "height": 844}) as context:
        on_the_sample_s_day(context)
        page = context.new_page()
        page.goto(address)
        page.evaluate("navigator.serviceWorker.ready")
        page.wait_for_function("navigator.serviceWorker.controller !== null")
        yield context


def kept(page: Page, address: str) -> set[str]:
    """Return the addresses below the site of all that is on the phone."""
    return {url.removeprefix(address) for url in page.evaluate(KEPT)}


def seen(context: BrowserContext, address: str, url: str) -> Page:
    """Open a page and wait until it has been kept, or would have been."""
    page = context.pages[0]
    page.goto(address + url)
    page.wait_for_load_state("networkidle")
    page.wait_for_timeout(300)
    return page


def test_a_list_of_persons_is_not_kept_when_it_is_the_very_first_page(browser: Browser, address: str):
    with browser.new_context() as context:
        page = context.new_page()
        page.goto(address + PASSING)
        page.wait_for_function("navigator.serviceWorker.controller !== null")
        page.wait_for_timeout(1000)

        assert [url for url in kept(page, address) if url.startswith("qingshi/subsidy")] == []


def test_a_list_of_persons_on_display_is_never_kept(phone: BrowserContext, address: str):
    page = seen(phone, address, PASSING)
    names = page.locator("td.lead").all_inner_texts()
    assert len(names) > 3
    assert [url for url in kept(page, address) if url.startswith("qingshi/subsidy")] == []

    phone.set_offline(True)
    page.reload()

    assert page.get_by_text("没有存在这台手机上").is_visible()
    assert page.url.startswith(f"{address}offline/")


def test_a_page_that_turns_into_a_list_of_persons_is_forgotten(
    phone: BrowserContext, address: str, site: Path
):
    page = seen(phone, address, CLOSED)
    assert CLOSED in kept(page, address)
    shutil.copy(site / "site" / PASSING / "index.html", site / "site" / CLOSED / "index.html")
    seen(phone, address, CLOSED)

    assert CLOSED not in kept(page, address)


def test_a_page_that_is_gone_is_forgotten(phone: BrowserContext, address: str, site: Path):
    page = seen(phone, address, LEDGER)
    (site / "site" / LEDGER / "index.html").unlink()
    seen(phone, address, LEDGER)

    assert LEDGER not in kept(page, address)


def test_downloads_and_feeds_are_never_kept(phone: BrowserContext, address: str):
    page = seen(phone, address, LEDGER)
    for url in (DOWNLOAD, "qingshi/feed.xml", "qingshi/calendar.ics", "qingshi/data/datapackage.json"):
        assert page.evaluate("url => fetch(url).then(answer => answer.status)", address + url) == 200
    page.wait_for_timeout(300)

    cached = kept(page, address)
    assert {url for url in cached if not url.endswith("/") and not url.startswith("assets/")} <= {"", TITLES}
    assert LEDGER in cached
