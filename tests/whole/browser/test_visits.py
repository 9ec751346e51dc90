"""The home page remembers a reader's visits on the phone only."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, BrowserContext, Page

from tests.support.browser.browsing import on_the_sample_s_day

HOME = "qingshi/"

REMEMBERED = "Object.keys(localStorage).some(key => key.startsWith('cunwuSeen'))"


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


def test_a_reader_s_history_is_sent_nowhere(phone: BrowserContext, address: str):
    sent: list[str] = []
    phone.on("request", lambda request: sent.append(f"{request.method} {request.url} {request.post_data}"))
    page = came_home(phone, address)

    assert page.evaluate(REMEMBERED)
    assert [line for line in sent if not line.startswith("GET ") or "?" in line] == []
    assert phone.cookies() == []
