"""Coming back and passing on: what changed since the last visit, a page in short, what it weighs."""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, BrowserContext, Page

from tests.support.browser.browsing import hosted, on_the_sample_s_day
from tests.support.build.sample_site import copy_site

HOME = "qingshi/"
TITLES = "qingshi/search/titles.json"

FIRST_VISIT, SECOND_PAGE = 60_000, 12_000
REMEMBERED = "Object.keys(localStorage).some(key => key.startsWith('cunwuSeen'))"


@pytest.fixture
def site(sample: Path, tmp_path: Path) -> Path:
    """Return a copy of the public site, for a test to change."""
    return copy_site(sample, tmp_path / "site")


@pytest.fixture
def address(site: Path) -> Iterator[str]:
    with hosted(site) as base:
        yield base


@pytest.fixture
def phone(browser: Browser) -> Iterator[BrowserContext]:
    with browser.new_context(viewport={"width": 360, "height": 780}, service_workers="block") as context:
        on_the_sample_s_day(context)
        yield context


def came_home(context: BrowserContext, address: str) -> Page:
    page = context.new_page()
    page.goto(address + HOME)
    page.wait_for_function(REMEMBERED)
    page.wait_for_load_state("networkidle")
    return page


def disclose(site: Path) -> None:
    """Publish one page more and correct another, as a later build would."""
    path = site / TITLES
    titles = json.loads(path.read_bytes())
    entry = next(page for page in titles["pages"] if page[0] == "finance/2026-08/")
    entry[3] = "0badcafe"
    titles["pages"].append(["finance/2026-10/", "2026年10月 财务收支", "2026-11-10", "12345678"])
    path.write_bytes(json.dumps(titles, ensure_ascii=False).encode())
    home = site / HOME / "index.html"
    text = home.read_text(encoding="utf-8")
    mark = text.partition('data-mark="')[2][:8]
    home.write_text(text.replace(f'data-mark="{mark}"', 'data-mark="feedbeef"'), encoding="utf-8")


def test_new_and_changed_pages_are_marked_until_the_reader_has_seen_them(
    phone: BrowserContext, address: str, site: Path
):
    assert came_home(phone, address).get_by_text("上次来看").count() == 0
    disclose(site)
    for _visit in range(2):
        page = came_home(phone, address)
        box = page.locator("[data-changes]")
        assert "新公开 1 项，改动 1 项" in box.inner_text()
        assert [link.get_attribute("href") for link in box.get_by_role("link").all()] == [
            "finance/2026-10/",
            "finance/2026-08/",
        ]

    page.get_by_role("button", name="看过了").click()
    assert box.is_visible() is False
    assert came_home(phone, address).get_by_text("上次来看").count() == 0


def test_a_reader_s_history_is_sent_nowhere(phone: BrowserContext, address: str):
    sent: list[str] = []
    phone.on("request", lambda request: sent.append(f"{request.method} {request.url} {request.post_data}"))
    page = came_home(phone, address)

    assert page.evaluate(REMEMBERED)
    assert [line for line in sent if not line.startswith("GET ") or "?" in line] == []
    assert phone.cookies() == []


def wait_until_nothing_is_sent(page: Page, sent: list[tuple[str, int]]) -> None:
    """Wait for half a quiet second. Playwright's "networkidle" never comes once sw.js is checked again."""
    count = None
    while count != len(sent):
        count = len(sent)
        page.wait_for_timeout(500)


def test_a_first_visit_is_not_heavy_and_the_next_page_is_light(browser: Browser, sample: Path):
    sent: list[tuple[str, int]] = []
    with hosted(sample / "site", sent) as address, browser.new_context() as context:
        page = context.new_page()
        page.goto(address + HOME)
        page.evaluate("navigator.serviceWorker.ready")
        page.wait_for_function("navigator.serviceWorker.controller !== null")
        page.wait_for_function(REMEMBERED)
        page.wait_for_load_state("networkidle")
        first = sum(size for _path, size in sent)
        assert 0 < first <= FIRST_VISIT, sent

        sent.clear()
        page.goto(address + "qingshi/finance/2026-08/")
        wait_until_nothing_is_sent(page, sent)
        # The browser checks sw.js at a time of its own choosing, and not for this page.
        second = sum(size for path, size in sent if path != "/sw.js")
        assert 0 < second <= SECOND_PAGE, sent
