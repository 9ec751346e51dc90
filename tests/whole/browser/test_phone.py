"""The sample county on a phone: real Chromium at 390 × 844, walked as a villager would."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import Browser, BrowserContext, Page, Request, Response

from tests.support.browser.browsing import LARGE_TYPE, PHONE, on_the_sample_s_day
from tests.support.web import served

DEMO = "演示数据：均为虚构"
BAR = 63


class Watch:
    """A page that is watched: every complaint of the browser and every stray request is kept."""

    def __init__(self, context: BrowserContext, base: str) -> None:
        self.page: Page = context.new_page()
        self.base = base
        self.complaints: list[str] = []
        self.page.on("console", lambda message: self._keep("console", message.type, message.text))
        self.page.on("pageerror", lambda error: self._keep("error", str(error)))
        self.page.on("requestfailed", self._look_at_failure)
        self.page.on("request", self._look_at_request)
        self.page.on("response", self._look_at_response)

    def _keep(self, *words: str) -> None:
        self.complaints.append(" ".join(words))

    def _look_at_failure(self, request: Request) -> None:
        # Leaving a page cancels what its script was still fetching.
        if (request.resource_type, request.failure) != ("fetch", "net::ERR_ABORTED"):
            self._keep("failed", request.url)

    def _look_at_request(self, request: Request) -> None:
        if urlsplit(request.url).netloc != urlsplit(self.base).netloc:
            self._keep("stray", request.url)

    def _look_at_response(self, response: Response) -> None:
        if response.status >= 400:
            self._keep("status", str(response.status), response.url)

    def open(self, url: str) -> Page:
        """Go to ``url`` of the site, and hold the page to what every page must keep to."""
        self.page.goto(self.base + url)
        self.check()
        return self.page

    def check(self) -> None:
        """Assert what holds for every page, however it was reached."""
        url = self.page.url
        wide, view = self.page.evaluate("[document.documentElement.scrollWidth, innerWidth]")
        assert wide <= view, f"{url} scrolls sideways: {wide} > {view}"
        self.page.get_by_text(DEMO).wait_for(state="visible")
        assert self.complaints == [], url

    def bottom_of(self, selector: str) -> float:
        """Return where the first ``selector`` ends, counted from the top of the page."""
        box = self.page.locator(selector).first.bounding_box()
        assert box is not None
        return box["y"] + box["height"]


@pytest.fixture(scope="module")
def board(sample: Path) -> Iterator[str]:
    """Serve the audit board on this machine; yield its address."""
    with served(sample / "site-audit") as address:
        yield address


@pytest.fixture(scope="module")
def shared_phone(browser: Browser, address: str) -> Iterator[Watch]:
    with browser.new_context(viewport=PHONE, has_touch=True) as context:
        on_the_sample_s_day(context)
        yield Watch(context, address)


@pytest.fixture
def phone(shared_phone: Watch) -> Iterator[Watch]:
    shared_phone.complaints.clear()
    shared_phone.page.set_viewport_size(PHONE)
    yield shared_phone
    shared_phone.page.evaluate("localStorage.clear()")


def test_the_audit_board_fits_too(browser: Browser, board: str):
    with browser.new_context(viewport=PHONE) as context:
        Watch(context, board).open("")


def test_the_balance_is_on_the_first_screen_of_a_village_s_home(phone: Watch):
    phone.open("qingshi/")

    for screen in (PHONE, {"width": 360, "height": 640}):
        phone.page.set_viewport_size(screen)
        for _type in ("ordinary", "large"):
            assert phone.bottom_of(".big") <= screen["height"] - BAR
            phone.page.evaluate(LARGE_TYPE)


def test_without_javascript_every_village_is_on_the_portal(browser: Browser, address: str):
    with browser.new_context(viewport=PHONE, java_script_enabled=False) as context:
        page = context.new_page()
        page.goto(address)

        assert page.locator("[data-filter-list] tbody th:visible").count() == 5


def test_a_long_label_of_a_figure_wraps_in_large_type(phone: Watch):
    page = phone.open("qingshi/election/2026-04-18/")
    page.evaluate(LARGE_TYPE)
    page.locator("article > details > summary").first.click()
    figure = page.locator("table.rows td.num[data-label]:visible").first
    figure.evaluate("cell => cell.dataset.label = 'Votes needed to be elected in the first round'")

    phone.check()
