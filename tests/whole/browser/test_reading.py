"""Reading at ease: the bar under the thumb, long tables in parts, heads that stay in sight."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, BrowserContext


@pytest.fixture
def elder(browser: Browser) -> Iterator[BrowserContext]:
    with browser.new_context(
        viewport={"width": 360, "height": 780}, has_touch=True, service_workers="block"
    ) as context:
        context.add_init_script("localStorage.cunwuElder = 'yes';")
        yield context


def test_targets_in_large_type_are_sixty_pixels_high(elder: BrowserContext, address: str):
    page = elder.new_page()
    page.goto(address + "qingshi/")
    low = page.evaluate("""[...document.querySelectorAll('a, button, summary, label')]
        .filter(e => e.checkVisibility() && !e.closest('p') && e.getBoundingClientRect().top >= 0)
        .filter(e => e.textContent && e.getBoundingClientRect().height < 60).map(e => e.textContent)""")
    assert low == []
