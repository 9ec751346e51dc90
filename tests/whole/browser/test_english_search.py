"""English search answers from English records, and gives no figure for a word that it does not know."""

from __future__ import annotations

import re
import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page

from tests.support.browser.browsing import hosted
from tests.support.browser.searching import ask
from tests.support.build.sample_site import build
from tests.support.languages import speak
from tests.support.sample import copy_sample, since_august

PROJECT = Path(__file__).parents[3]


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Path:
    root = since_august(copy_sample(tmp_path_factory.mktemp("english") / "county", "qingxi/qingshi"))
    for folder in ("content/riverside", "content_private/riverside"):
        shutil.copytree(PROJECT / folder, root / folder)
    speak(root, "zh-Hans", "en")
    build(root)
    return root / "site"


@pytest.fixture(scope="module")
def willow(site: Path, browser: Browser) -> Iterator[Page]:
    with hosted(site) as address, browser.new_context(service_workers="block") as context:
        page = context.new_page()
        page.goto(f"{address}en/willow/search/")
        yield page


@pytest.mark.parametrize(
    ("question", "figure"),
    [
        ("How much did the orchard make?", "¥31,130"),
        ("How much is the rice subsidy?", "¥40"),
        ("How much rice subsidy was paid in total?", "¥1,180"),
        ("How much did the bridge cost?", "¥45,600"),
        ("How much was the bridge?", "¥45,600"),
        ("What was the budget for the bridge?", "¥48,000"),
        ("What was the contract price of the bridge?", "¥46,000"),
        ("What was the price of the bridge contract?", "¥46,000"),
        ("How much did we spend on the bridge?", "¥43,320"),
    ],
)
def test_the_first_amount_is_of_the_kind_that_was_asked_for(willow: Page, question: str, figure: str):
    ask(willow, question)

    assert re.findall(r"¥[\d,]*\d", willow.locator("[data-answer]").inner_text())[0] == figure


@pytest.mark.parametrize(
    "question",
    [
        "How much did the bridge make?",
        "How much has the orchard made per mu?",
        "How much profit did the orchard make?",
        "How much was paid in stove grants?",
        "What is the rate of the machinery subsidy?",
        "Who paid for the bridge?",
        "How much did the school cost?",
        "How much did we spend in May?",
        "How much did we spend since August?",
        "How much will we spend?",
        "How much did we spend per household?",
        "How much did we spend on the orchard?",
        "How much do I pay for rubbish?",
        "What was the largest income?",
        "Who is the deputy chair?",
    ],
)
def test_an_answer_about_something_else_is_not_given(willow: Page, question: str):
    ask(willow, question)

    assert willow.locator("[data-answer]").count() == 0


@pytest.mark.parametrize("question", ["footbridge", "支出"])
def test_the_results_of_an_english_village_have_no_chinese(willow: Page, question: str):
    ask(willow, question)
    shown = "".join(willow.locator("[data-answer], [data-search-hits] li").all_inner_texts())

    assert shown
    assert re.findall("[一-鿿，]", shown) == []


def test_a_candidate_is_not_found_by_name(willow: Page):
    assert ask(willow, "Zhou Jia").count() == 0


def test_no_name_on_a_list_is_in_the_english_index(site: Path):
    rows = (PROJECT / "content_private/riverside/willow/subsidy/2026Q3--paddy-rice.csv").read_text("utf-8")
    names = re.findall("[A-Z][a-z]+ [A-Z][a-z]+", rows)
    index = (site / "en/willow/search/en-0.json").read_text("utf-8")

    assert names
    assert [name for name in names if name in index] == []
