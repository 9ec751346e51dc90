"""Accessibility: axe finds nothing on a page of any kind. The pages take the views in turn."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import cycle
from typing import Any

import pytest
from playwright.sync_api import Browser, Page

from tests.support.browser.addresses import KINDS
from tests.support.browser.axe import bring_axe, violations
from tests.support.browser.browsing import DESK, LARGE_TYPE, PHONE
from tests.support.browser.watched import SIDEWAYS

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


@pytest.mark.parametrize(("url", "view"), list(zip(KINDS, cycle(VIEWS))))
def test_a_page_of_each_kind_fits_its_screen_and_passes_axe(page: Page, address: str, url: str, view: str):
    viewport, scheme, is_large = VIEWS[view]
    page.emulate_media(color_scheme=scheme)
    page.set_viewport_size(viewport)
    page.goto(address + url)
    if is_large:
        page.evaluate(f"{LARGE_TYPE}; localStorage.clear()")
        page.evaluate("document.getAnimations().forEach(animation => animation.finish())")
    assert page.evaluate("document.documentElement.classList.contains('elder')") is is_large
    assert page.evaluate(SIDEWAYS) <= 0
    bring_axe(page)
    # Drawn whole: what the bar hides until one scrolls would pass for a target too small.
    page.set_viewport_size({**viewport, "height": page.evaluate("document.documentElement.scrollHeight")})

    assert [line_of(violation) for violation in violations(page)] == []
