"""Search answers only about the subject that was asked for, and the finders accept a name among words."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page

from tests.support.browser.searching import ask


@pytest.fixture(scope="module")
def page(browser: Browser) -> Iterator[Page]:
    with browser.new_context(service_workers="block") as context:
        yield context.new_page()


def opened(page: Page, url: str) -> Page:
    if page.url.partition("#")[0] != url:
        page.goto(url)
    return page


def answer_to(page: Page, question: str) -> str:
    """Return the leading sentences of the cards that answer a question."""
    ask(page, question)
    return " ".join(page.locator("[data-answer] [data-sentence]").all_text_contents())


@pytest.mark.parametrize(
    "question",
    ["乙氏石岩", "选举结果改过吗", "选举查出什么问题", "丙氏秋兰多大岁数", "选举委员会有谁", "补贴发晚了吗"],
)
def test_a_chinese_question_on_something_else_gets_no_answer(page: Page, address: str, question: str):
    assert answer_to(opened(page, f"{address}qingshi/search/"), question) == ""


@pytest.mark.parametrize("words", ["青石村委会", "清溪镇青石村", "Qingshi Village"])
def test_the_finder_accepts_a_name_among_other_words(page: Page, address: str, words: str):
    opened(page, address).get_by_label("找我的村").fill(words)

    assert page.locator("[data-filter-list] tbody th:visible b").all_inner_texts() == ["青石村"]
    assert page.locator("[data-no-village]").inner_text() == ""
