"""Inside another app's web view a page says how to get what is missing there."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser

from tests.support.browser.browsing import hosted
from tests.support.browser.fitting import misfits

pytestmark = pytest.mark.soak

WECHAT = "Mozilla/5.0 (Linux; Android 13; wv) Chrome/116.0 Mobile Safari/537.36 MicroMessenger/8.0"
IN_IPHONE_APP = "Mozilla/5.0 (iPhone; CPU iPhone OS 17_5 like Mac OS X) AppleWebKit/605.1.15 Mobile/15E148"
NO_VOICE, NO_WORKER = "delete window.speechSynthesis", "delete Navigator.prototype.serviceWorker"


@pytest.fixture(scope="module")
def address(sample: Path) -> Iterator[str]:
    with hosted(sample / "site") as base:
        yield base


@pytest.mark.parametrize(
    ("agent", "lack", "count"),
    [(WECHAT, NO_VOICE, 0), (IN_IPHONE_APP, NO_WORKER, 1), (f"{IN_IPHONE_APP} Safari/604.1", NO_WORKER, 0)],
)
def test_only_a_web_view_is_sent_to_the_browser(
    browser: Browser, address: str, agent: str, lack: str, count: int
):
    with browser.new_context(user_agent=agent, viewport={"width": 360, "height": 700}) as context:
        context.add_init_script(lack)
        page = context.new_page()
        page.goto(f"{address}qingshi/finance/2026-09/")

        assert page.get_by_text("在浏览器打开").count() == count
        assert misfits(page) == []


@pytest.mark.parametrize(("agent", "count"), [(WECHAT, 1), (f"{IN_IPHONE_APP} Safari/604.1", 0)])
def test_a_download_in_an_app_says_to_open_the_browser(
    browser: Browser, address: str, agent: str, count: int
):
    with browser.new_context(user_agent=agent, viewport={"width": 360, "height": 700}) as context:
        page = context.new_page()
        page.goto(f"{address}qingshi/calendar/")
        page.evaluate("() => { window.said = []; window.alert = text => said.push(text); }")

        page.get_by_text("存到手机日历").click()

        assert sum("在浏览器打开" in text for text in page.evaluate("said")) == count
