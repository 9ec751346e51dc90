"""A site that has only English answers questions without the Chinese word lists and index."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page

from tests.support.browser.browsing import hosted
from tests.support.browser.searching import ask
from tests.support.english_county import PAYEES, VILLAGE, EnglishCounty
from tests.support.languages import speak

LEDGER = """\
date,description,category,income,expense
2026-10-01,Opening balance,,52000,
2026-10-20,Canal repair,Construction,,7200.50
2026-10-21,Canal repair refund,Construction,,-200
2026-10-22,Printer toner,Office costs,,350
"""


@pytest.fixture(scope="module")
def search(tmp_path_factory: pytest.TempPathFactory, browser: Browser) -> Iterator[Page]:
    county = EnglishCounty(tmp_path_factory.mktemp("english"))
    speak(county.root, "en")
    county.write(f"{VILLAGE}/finance/2026-10.csv", LEDGER)
    county.import_list(PAYEES, "--display", "--against", "850")
    county.commit("Publish October")
    county.run("build")
    with hosted(county.root / "site") as address, browser.new_context(service_workers="block") as context:
        page = context.new_page()
        page.goto(f"{address}qingshi/search/")
        yield page


@pytest.mark.parametrize(
    ("question", "answer"),
    [
        ("How much money is left?", "¥44,649.50"),
        ("How much did we spend on the canal in 2026?", "¥7,000.50"),
        ("350", "Printer toner"),
    ],
)
def test_a_question_is_answered(search: Page, question: str, answer: str):
    ask(search, question)

    assert answer in search.locator("article").inner_text()


@pytest.mark.parametrize("words", ["subsidy", "Subsidies"])
def test_the_word_subsidy_finds_the_card_of_the_list(search: Page, words: str):
    ask(search, words)

    assert search.locator("[data-schemes]:visible a[href*='subsidy/2026Q3']").count() == 1
