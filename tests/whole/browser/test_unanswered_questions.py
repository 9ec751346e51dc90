"""Search says first that it has no answer, and never leads with a figure about something else."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page

from tests.support.browser.searching import ask

BLOCKS = "article > :is(section, h2, .ask):visible, [data-search-hits] li"
# The sample has something similar to each of these, but no answer.
UNANSWERED = (
    "养老金一个月多少",
    "五组修路花了多少",
    "六组账上还有多少钱",
    "残疾人补贴一个月多少",
    "明年分红多少",
    "2020年低保名单",
    "How much did group 5's road cost?",
)


@pytest.fixture(scope="module")
def village(browser: Browser, address: str) -> Iterator[Page]:
    with browser.new_context(viewport={"width": 360, "height": 700}, service_workers="block") as context:
        page = context.new_page()
        page.goto(address + "qingshi/search/")
        yield page


@pytest.mark.parametrize("question", UNANSWERED)
def test_the_refusal_and_the_telephone_come_before_what_is_related(village: Page, question: str):
    ask(village, question)
    refusal, telephone, heading = village.locator(BLOCKS).all_inner_texts()[:3]
    call = village.get_by_role("link", name="打 000-10010001")

    assert (refusal, heading) == ("没有正好对上的答案。", "相关内容，仅供参考")
    assert "000-10010001" in telephone
    assert call.evaluate("link => link.getBoundingClientRect().bottom + scrollY") < 630


def test_a_related_page_is_listed_without_its_total(village: Page):
    related = "".join(ask(village, "五组修路花了多少").all_inner_texts())

    assert "工程项目" in related
    assert "297,800" not in related


def test_a_quantity_is_shown_with_the_unit_of_its_row(village: Page):
    row = ask(village, "其他村干部").filter(has_text="数量").first.inner_text()

    assert "3个月" in row
    assert "1,500元/月" in row


def test_a_question_about_neighbours_finds_the_comparison(village: Page):
    hits = ask(village, "我们村比邻村花得多吗")

    assert hits.locator("a[href$='households/#qingshi']").count() == 1
