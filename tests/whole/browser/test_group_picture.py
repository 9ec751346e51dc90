"""发到群里: one tap gives a picture and a text that say what the page says."""

from __future__ import annotations

import csv
from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page

from tests.support.browser.browsing import PHONE
from tests.support.browser.passing_on import WATCH_PEN, shared
from tests.support.sample import ROOT


@pytest.fixture
def page(browser: Browser) -> Iterator[Page]:
    permissions = ["clipboard-read", "clipboard-write"]
    with browser.new_context(viewport=PHONE, permissions=permissions, service_workers="block") as context:
        context.add_init_script(WATCH_PEN)
        yield context.new_page()


def test_a_list_on_display_is_passed_on_without_any_name(page: Page, address: str):
    source = ROOT / "content_private/qingxi/qingshi/subsidy/2026Q3--elderly.csv"
    names = [row[2] for row in list(csv.reader(source.read_text("utf-8").splitlines()))[1:]]
    page.goto(address + "qingshi/subsidy/2026Q3--elderly/")
    assert names[0] in page.content()
    picture, text = shared(page)

    assert [name for name in names if name in picture.words + text] == []
    assert "高龄津贴" in picture.words
