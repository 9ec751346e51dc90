"""Old phones: the sample in a Chromium that drops the styles which the oldest supported browser lacks."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page, Route, expect

from tests.support.browser.addresses import KINDS
from tests.support.browser.browsing import DESK, LARGE_TYPE
from tests.support.browser.fitting import lay_out_all_rows, misfits
from tests.support.pages.oldest_browser import aged

PHONE = {"width": 360, "height": 700}
LEDGER, LIST = "qingshi/finance/2026-09/", "qingshi/subsidy/2026Q3--elderly/"
FOLDED = (LEDGER, LIST, "qingshi/contracts/2026/")
MAIN = ("", "qingshi/", "qingshi/search/#q=村里有多少钱", *FOLDED)
FLEX_GAPS = """[...document.querySelectorAll("body *")].filter(box => {
  const style = getComputedStyle(box);
  return /flex/.test(style.display) && (parseFloat(style.rowGap) || parseFloat(style.columnGap));
}).map(box => `${box.parentNode.className} > ${box.tagName}.${box.className}`)"""
SPARED = "cells => cells.filter(cell => cell.textContent && cell.offsetWidth <= 1).length"


@pytest.fixture(scope="module")
def old(browser: Browser) -> Iterator[Page]:
    def age(route: Route) -> None:
        route.fulfill(content_type="text/css", body=aged(route.fetch().text()))

    with browser.new_context(viewport=PHONE, service_workers="block") as context:
        context.route("**/*.css", age)
        context.add_init_script("localStorage.clear()")
        yield context.new_page()


@pytest.mark.soak
@pytest.mark.parametrize("url", dict.fromkeys((*MAIN, *KINDS)))
def test_a_page_fits_and_no_flex_box_counts_on_a_gap(old: Page, address: str, url: str):
    old.goto(address + url, wait_until="networkidle" if "#" in url else "load")
    faults = set()
    for screen in (DESK, PHONE):
        old.set_viewport_size(screen)
        for _type in ("ordinary", "large"):
            faults.update(old.evaluate(FLEX_GAPS), misfits(old) if screen is PHONE else ())
            old.evaluate(LARGE_TYPE)

    assert not faults


@pytest.mark.soak
@pytest.mark.parametrize("url", FOLDED)
def test_a_table_is_no_longer_than_on_a_new_phone(old: Page, browser: Browser, address: str, url: str):
    def height(page: Page) -> int:
        page.goto(address + url)
        lay_out_all_rows(page)
        return int(page.locator("table.folds").first.evaluate("table => table.offsetHeight"))

    with browser.new_context(viewport=PHONE, service_workers="block") as new:
        assert 0 < height(old) <= height(new.new_page())


@pytest.mark.soak
def test_the_row_that_the_address_names_is_open_until_it_is_tapped(old: Page, address: str):
    old.goto(f"{address}{LEDGER}#n026")
    voucher = old.locator('#n026 [data-label="凭证号"]')
    expect(voucher).not_to_have_css("width", "1px")

    old.locator("#n026 .lead summary").first.click()
    expect(voucher).to_have_css("width", "1px")


@pytest.mark.soak
def test_buttons_stand_apart_and_grow_with_their_words(old: Page, address: str):
    old.goto(address + LIST)
    buttons = old.locator("[data-group]")
    buttons.nth(1).evaluate("button => button.firstChild.data = 'Neighbourhood 2'")
    first, second = (buttons.nth(n).evaluate("button => button.getBoundingClientRect()") for n in (0, 1))

    assert second["left"] - first["right"] >= 4
    assert second["height"] == 48


@pytest.mark.soak
@pytest.mark.parametrize("url", FOLDED)
def test_without_a_script_every_cell_is_shown(browser: Browser, address: str, url: str):
    with browser.new_context(viewport=PHONE, java_script_enabled=False) as context:
        page = context.new_page()
        page.goto(address + url)
        cells = page.locator("table.folds td")
        for screen in (PHONE, DESK):
            page.set_viewport_size(screen)
            assert cells.count()
            assert cells.evaluate_all(SPARED) == 0
