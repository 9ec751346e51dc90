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
BLOCKS = "article > :is(section, .ask):visible, [data-search-hits] li"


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


@pytest.fixture(scope="module")
def qingshi(willow: Page) -> Page:
    page = willow.context.new_page()
    page.goto(willow.url.partition("#")[0].replace("willow", "qingshi"))
    return page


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


def test_money_received_for_a_project_is_not_answered_with_its_price(willow: Page):
    ask(willow, "How much did we get for the bridge?")
    card = willow.locator("[data-answer]").inner_text()

    assert "30,000" in card
    assert "45,600" not in card


def test_a_complaint_is_answered_with_the_procedure_and_then_the_number(willow: Page):
    ask(willow, "Who do I complain to?")
    procedure, telephone, *_others = willow.locator(BLOCKS).all_inner_texts()

    assert "How do I raise a concern" in procedure
    assert "000-40010001" in telephone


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


def test_with_an_unknown_word_the_matching_pages_come_before_the_telephone(willow: Page):
    ask(willow, "How much did painting the footbridge cost?")
    refusal, page, *_others, telephone = willow.locator(BLOCKS).all_inner_texts()

    assert refusal == "No exact answer was found."
    assert "footbridge" in page
    assert "¥" not in page
    assert "000-40010001" in telephone


@pytest.mark.parametrize("question", ["footbridge", "canal repair cost", "2300", "支出", "dogs", "turnout"])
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


@pytest.mark.parametrize(
    ("question", "amounts"),
    [
        ("二组蓄水池最后花了多少钱", ["73,600"]),
        ("三组道路硬化的合同价是多少", ["126,000"]),
        ("三组道路硬化结算了多少钱", []),
        ("绿肥挣多少钱", []),
    ],
)
def test_a_chinese_question_gets_its_kind_of_amount_or_no_card(
    qingshi: Page, question: str, amounts: list[str]
):
    ask(qingshi, question)
    cards = "".join(qingshi.locator("[data-answer]").all_inner_texts())

    assert re.findall(r"¥([\d,]*\d)", cards)[:1] == amounts


def test_an_english_question_finds_a_chinese_record(qingshi: Page):
    ask(qingshi, "Who rents the fish pond?")

    assert "鱼塘" in qingshi.locator("[data-answer] [data-question]").first.inner_text()
