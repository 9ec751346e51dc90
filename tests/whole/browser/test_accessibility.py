"""Accessibility: axe finds nothing on a page of any kind, in any mode, by AAA's measure of contrast."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import pytest
from playwright.sync_api import Browser, Page

from tests.support.browser.addresses import FURTHER_KINDS, KINDS
from tests.support.browser.axe import bring_axe, violations
from tests.support.browser.browsing import DESK, LARGE_TYPE, PHONE
from tests.support.soak import in_turn

# The screen, the colours, and whether the type is large.
VIEWS = {
    "phone": (PHONE, "light", False),
    "desk in the dark": (DESK, "dark", False),
    "large type": (PHONE, "light", True),
    "phone in the dark": (PHONE, "dark", False),
    "desk": (DESK, "light", False),
}


@pytest.fixture(scope="module")
def page(browser: Browser) -> Iterator[Page]:
    with browser.new_context(service_workers="block") as context:
        yield context.new_page()


def line_of(violation: dict[str, Any]) -> str:
    """Return a violation in a line: its rule, and the first element that breaks it."""
    node = violation["nodes"][0]
    return (
        f"{violation['id']} ({len(violation['nodes'])}): {node['html'][:160]}: {node['failureSummary'][:300]}"
    )


@pytest.mark.parametrize(("url", "view"), in_turn(KINDS, VIEWS, *FURTHER_KINDS))
def test_axe_finds_nothing_on_a_page_of_any_kind_by_day_or_in_the_dark(
    page: Page, address: str, url: str, view: str
):
    viewport, scheme, is_large = VIEWS[view]
    page.emulate_media(color_scheme=scheme)
    page.set_viewport_size(viewport)
    page.goto(address + url)
    if is_large:
        page.evaluate(f"{LARGE_TYPE}; localStorage.clear()")
        page.evaluate("document.getAnimations().forEach(animation => animation.finish())")
    assert page.evaluate("document.documentElement.classList.contains('elder')") is is_large
    bring_axe(page)
    # Drawn whole: what the bar hides until one scrolls would pass for a target too small.
    page.set_viewport_size({**viewport, "height": page.evaluate("document.documentElement.scrollHeight")})

    assert [line_of(violation) for violation in violations(page)] == []


@pytest.mark.soak
@pytest.mark.parametrize(("grey", "rule"), [("#777", "color-contrast-enhanced"), ("#ccc", "color-contrast")])
def test_axe_would_tell_of_a_grey_too_pale(browser: Browser, address: str, grey: str, rule: str):
    with browser.new_context(viewport=PHONE, service_workers="block") as context:
        page = context.new_page()
        page.goto(address + "qingshi/")
        page.evaluate(f"document.querySelector('#money .big').style.color = '{grey}'")
        bring_axe(page)
        rules = {violation["id"] for violation in violations(page)}

    assert rule in rules
