"""Reading at ease: the bar under the thumb, long tables in parts, heads that stay in sight."""

from __future__ import annotations

import re
from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, BrowserContext, Page, Route

from tests.support.browser.browsing import DESK, PHONE

LEDGER = "qingshi/finance/2026-09/"


@pytest.fixture
def elder(browser: Browser) -> Iterator[BrowserContext]:
    with browser.new_context(
        viewport={"width": 360, "height": 780}, has_touch=True, service_workers="block"
    ) as context:
        context.add_init_script("localStorage.cunwuElder = 'yes';")
        yield context


def with_rows(page: Page, count: int) -> None:
    """Let every page's table have ``count`` rows, each with an address of its own."""

    def fill(route: Route) -> None:
        response = route.fetch()
        text = response.text()
        body = re.search(r"<tbody>(.*?)</tbody>", text, re.DOTALL)
        assert body is not None
        row = re.search(r"<tr.*?</tr>", body[1], re.DOTALL)
        assert row is not None
        rows = "".join(re.sub(r"<tr[^>]*>", f'<tr id="r{n}">', row[0], count=1) for n in range(1, count + 1))
        route.fulfill(response=response, body=text.replace(body[1], rows))

    page.route("**/finance/2026-09/", fill)


@pytest.mark.soak
def test_the_bar_under_the_thumb_leads_to_what_is_most_asked_for(browser: Browser, address: str):
    with browser.new_context(viewport=PHONE, service_workers="block") as context:
        page = context.new_page()
        page.goto(address + LEDGER)
        bar = page.get_by_role("navigation", name="常用")
        for name, url in (("问一句", "search/"), ("首页", "")):
            bar.get_by_role("link", name=name).click()
            page.wait_for_url(f"{address}qingshi/{url}")
        box = bar.bounding_box()
        assert box is not None
        assert box["y"] + box["height"] == PHONE["height"]
        assert all(link.bounding_box()["height"] >= 48 for link in bar.get_by_role("link").all())  # type: ignore[index]


@pytest.mark.soak
def test_a_desk_has_the_bar_in_its_header(browser: Browser, address: str):
    with browser.new_context(viewport=DESK, service_workers="block") as context:
        page = context.new_page()
        page.goto(address + LEDGER)
        bar = page.get_by_role("navigation", name="常用")
        box = bar.bounding_box()
        notice = page.locator(".cw-demo").bounding_box()
        assert box is not None
        assert notice is not None
        assert box["y"] + box["height"] <= notice["height"] + 68
        assert {"财务", "补贴", "选举", "村规民约", "问一句", "听这页", "发到群里"} <= set(
            bar.inner_text().split()
        )


def test_targets_in_large_type_are_sixty_pixels_high(elder: BrowserContext, address: str):
    page = elder.new_page()
    page.goto(address + "qingshi/")
    low = page.evaluate("""[...document.querySelectorAll('a, button, summary, label')]
        .filter(e => e.checkVisibility() && !e.closest('p') && e.getBoundingClientRect().top >= 0)
        .filter(e => e.textContent && e.getBoundingClientRect().height < 60).map(e => e.textContent)""")
    assert low == []


@pytest.mark.soak
def test_without_scripts_all_rows_are_there(browser: Browser, address: str):
    with browser.new_context(viewport=PHONE, java_script_enabled=False) as context:
        page = context.new_page()
        with_rows(page, 201)
        page.goto(address + LEDGER)
        assert page.locator("#r201").is_visible()


@pytest.mark.soak
@pytest.mark.parametrize("url", ["qingshi/", LEDGER, "qingshi/election/2026-04-18/", "404.html"])
def test_the_bar_covers_nothing_at_the_end_of_a_page(browser: Browser, address: str, url: str):
    with browser.new_context(viewport={"width": 320, "height": 568}, service_workers="block") as context:
        page = context.new_page()
        page.goto(address + url)
        page.evaluate("window.scrollTo(0, document.documentElement.scrollHeight)")
        foot = page.locator("footer").bounding_box()
        bar = page.locator(".cw-tabs")
        if bar.count():
            box = bar.bounding_box()
            assert foot is not None
            assert box is not None
            assert foot["y"] + foot["height"] <= box["y"] + 1
