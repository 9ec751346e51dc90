"""The sample county on a phone: real Chromium at 390 × 844, walked as a villager would."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import Browser, BrowserContext, Locator, Page, Request, Response

from tests.support.browser.addresses import KINDS
from tests.support.browser.browsing import DESK, LARGE_TYPE, PHONE, on_the_sample_s_day
from tests.support.web import served

DEMO = "演示数据：均为虚构"
BAR = 63
TEXT_SIZE = "parseFloat(getComputedStyle(document.querySelector('article')).fontSize)"
HIDDEN_WIDTH = "(article => article.scrollWidth - article.clientWidth)(document.querySelector('article'))"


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

    def follow(self, link: Locator, url: str) -> None:
        """Tap ``link``, which must lead to ``url``, and hold the page there to the same."""
        link.click()
        self.page.wait_for_url(self.base + url, wait_until="load")
        self.check()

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


def test_typing_what_no_village_is_called_hides_all_and_clearing_shows_all(phone: Watch):
    page = phone.open("")
    search = page.get_by_label("找我的村")
    search.fill("没有这个村")
    assert page.locator("[data-filter-list] tbody th:visible").count() == 0

    search.fill("")
    assert page.locator("[data-filter-list] tbody th:visible").count() == 7


@pytest.mark.parametrize("url", KINDS)
def test_a_page_of_each_kind_fits_phone_and_desk_in_ordinary_and_in_large_type(phone: Watch, url: str):
    page = phone.open(url)
    assert page.evaluate(TEXT_SIZE) == 18
    page.get_by_role("button", name="大字").click()

    phone.check()
    assert page.evaluate(TEXT_SIZE) == 24

    page.set_viewport_size(DESK)
    for _type in ("large", "ordinary"):
        phone.check()
        assert page.evaluate(HIDDEN_WIDTH) == 0
        page.evaluate(LARGE_TYPE)


def test_the_audit_board_fits_too(browser: Browser, board: str):
    with browser.new_context(viewport=PHONE) as context:
        Watch(context, board).open("")


@pytest.mark.parametrize("village", ["qingshi", "zhuyuan", "shiqiao", "hexin"])
def test_the_balance_is_on_the_first_screen_of_a_village_s_home(phone: Watch, village: str):
    phone.open(f"{village}/")

    for screen in (PHONE, {"width": 360, "height": 640}):
        phone.page.set_viewport_size(screen)
        for _type in ("ordinary", "large"):
            assert phone.bottom_of(".big") <= screen["height"] - BAR
            phone.page.evaluate(LARGE_TYPE)


def test_the_subjects_and_two_dates_are_on_the_first_screen_of_a_village_s_home(phone: Watch):
    phone.open("qingshi/")

    assert phone.bottom_of(".dates li:nth-child(2)") <= PHONE["height"] - BAR


def test_without_javascript_every_village_is_on_the_portal(browser: Browser, address: str):
    with browser.new_context(viewport=PHONE, java_script_enabled=False) as context:
        page = context.new_page()
        page.goto(address)

        assert page.locator("[data-filter-list] tbody th:visible").count() == 7


def test_a_ledger_s_charts_are_in_view_and_its_accounts_open_at_a_tap(phone: Watch):
    page = phone.open("qingshi/finance/")
    assert page.locator(".trend").is_visible()
    assert page.locator(".flows").is_visible()
    account = page.get_by_role("table", name="村民小组（元）")
    assert account.is_visible() is False

    page.get_by_text("3 本账合计，分开看").click()
    assert account.is_visible()
    phone.check()


def test_a_page_is_read_aloud_in_order_answer_first(phone: Watch):
    page = phone.open("qingshi/finance/2026-09/")
    headings = page.get_by_role("heading").all_inner_texts()

    assert headings[:4] == ["2026年9月 财务收支", "每一笔", "钱放在哪", "钱花在哪"]
    assert headings[-2:] == ["有疑问，找谁问", "这一页有 2 条答复"]
