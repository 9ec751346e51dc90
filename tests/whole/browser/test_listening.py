"""听 reads the answer and what matters; where the browser cannot speak, it says what to do."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page

from tests.support.browser.browsing import PHONE
from tests.support.browser.passing_on import VOICE, heard

LEDGER = "qingshi/finance/2026-09/"


@pytest.fixture
def page(browser: Browser) -> Iterator[Page]:
    with browser.new_context(viewport=PHONE, service_workers="block") as context:
        context.add_init_script(VOICE)
        yield context.new_page()


def test_figures_are_said_as_people_say_them(page: Page, address: str):
    page.goto(address + LEDGER)
    page.evaluate(
        "text => document.querySelector('[data-sentence]').textContent = text",
        "-1,000.50 元；10.5 万元；100,010 元；0.05 元；2026-03-05 17:00；1–9 月；55 元/亩；000-10010001；",
    )

    assert heard(page)[1:9] == [
        "负一千元五角；",
        "十点五万元；",
        "十万零一十元；",
        "五分；",
        "二零二六年3月5日17点；",
        "1到9月；",
        "五十五元每亩；",
        "零零零，幺零零幺零零零幺；",
    ]
