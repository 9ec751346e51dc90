"""Search says first that it has no answer, and never leads with a figure about something else."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page

from tests.support.browser.searching import ask

BLOCKS = "article > :is(section, h2, .ask):visible, [data-search-hits] li"
# The sample has something similar to each of these, but no answer.
UNANSWERED = (
    *("养老金一个月多少", "管账的会计是哪个", "五组修路花了多少", "六组账上还有多少钱", "护林员叫啥"),
    *("残疾人补贴一个月多少", "残疾人补贴什么时候发", "残疾人补贴", "医保能报销多少钱", "会计工资"),
    *("五组的路修好了没", "五组鱼塘包给谁了", "明年分红多少", "养牛有补贴吗", "2020年低保名单"),
    *("彩礼不能超过多少", "结婚证咋办", "路灯是哪个装的", "How much did group 5's road cost?"),
)


@pytest.fixture(scope="module")
def village(browser: Browser, address: str) -> Iterator[Page]:
    with browser.new_context(viewport={"width": 360, "height": 700}, service_workers="block") as context:
        page = context.new_page()
        page.goto(address + "qingshi/search/")
        yield page


@pytest.mark.soak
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


@pytest.mark.soak
def test_a_question_about_hospitality_gets_the_ledger_s_rows(village: Page, address: str):
    with village.context.new_page() as page:
        page.goto(address + "tongzi/search/")
        ask(page, "请客吃饭花了多少")
        line = page.locator("[data-answer] [data-line] a")

        assert "接待客商餐费和烟酒" in line.inner_text()
        assert "3,120" in line.inner_text()
        assert line.evaluate("link => link.href") == address + "tongzi/finance/2026-08/#n012"


@pytest.mark.soak
@pytest.mark.parametrize(
    ("question", "label"),
    [("What did the road cost?", "Road repair"), ("How much was spent on banquets?", "Banquet")],
)
def test_an_english_question_finds_the_rows_of_an_english_ledger(village: Page, question: str, label: str):
    rows = ["2026-09-01\tRoad repair\t\t出账 32.00 元", "2026-09-02\tBanquet\t\t出账 48.00 元"]
    index = {"pages": [["finance/2026-09/", "Ledger", "", [["r", 0, rows]]]], "more": 0, "name": "Qingshi"}
    with village.context.new_page() as page:
        page.route("**/qingshi/search/0.json", lambda route: route.fulfill(json=index))
        page.route("**/qingshi/search/answers.json", lambda route: route.fulfill(json=[]))
        page.goto(village.url.partition("#")[0])

        assert label in ask(page, question).first.inner_text()


def test_a_quantity_is_shown_with_the_unit_of_its_row(village: Page):
    row = ask(village, "其他村干部").filter(has_text="数量").first.inner_text()

    assert "3个月" in row
    assert "1,500元/月" in row


def test_a_question_about_neighbours_finds_the_comparison(village: Page):
    hits = ask(village, "我们村比邻村花得多吗")

    assert hits.locator("a[href$='households/#qingshi']").count() == 1
