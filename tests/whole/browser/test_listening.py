"""听 reads the answer and what matters; where the browser cannot speak, it says what to do."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page

from tests.support.browser.browsing import PHONE
from tests.support.browser.passing_on import VOICE, heard

LEDGER = "qingshi/finance/2026-09/"
WECHAT = "Mozilla/5.0 (Linux; Android 13; wv) Chrome/116.0 Mobile Safari/537.36 MicroMessenger/8.0"


@pytest.fixture
def page(browser: Browser) -> Iterator[Page]:
    with browser.new_context(viewport=PHONE, service_workers="block") as context:
        context.add_init_script(VOICE)
        yield context.new_page()


@pytest.mark.soak
def test_a_month_is_read_as_its_answer_and_not_row_by_row(page: Page, address: str):
    page.goto(address + LEDGER)
    text = "".join(heard(page))

    assert "收入五万零五百三十四元九角二分" in text
    assert "9月30日账上有六十六万九千零二十九元零七分" in text
    assert ("一万两千元" in text, "宽带费" in text, len(text) < 300) == (True, False, True)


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


@pytest.mark.soak
def test_the_home_page_the_portal_and_a_notice_are_read(page: Page, address: str):
    for url, words in (
        ("qingshi/", "发分红"),
        ("", "高龄津贴"),
        ("qingshi/notice/2026-08-03--water/", "停水"),
    ):
        page.goto(address + url)
        assert words in "".join(heard(page)[url != "" :]), url


@pytest.mark.soak
def test_rules_are_read_in_short_pieces_and_can_be_stopped(page: Page, address: str):
    page.goto(address + "qingshi/village_rules/2026/")
    pieces = heard(page)
    assert (len(pieces) > 10, max(map(len, pieces)) <= 80) == (True, True)

    page.evaluate("window.slow = true")
    page.get_by_role("button", name="听这页").click()
    page.get_by_role("button", name="停止").click()
    assert (page.evaluate("spoken.length"), page.get_by_role("button", name="听这页").count()) == (1, 1)


@pytest.mark.soak
def test_an_answer_that_search_has_drawn_is_read_by_its_own_button(page: Page, address: str):
    page.goto(address + "qingshi/search/#q=村里欠了多少钱")

    assert "十三万七千八百元" in heard(page, "听答案")[0]


@pytest.mark.soak
@pytest.mark.parametrize(
    ("agent", "lack", "advice"),
    [
        (WECHAT, "delete window.speechSynthesis", "在浏览器打开"),
        (WECHAT, "speechSynthesis.speak = () => {}", "在浏览器打开"),
        (None, "speechSynthesis.getVoices = () => [{lang: 'en-US'}]", "用别的浏览器打开"),
    ],
)
def test_a_browser_that_cannot_speak_says_how_to_open_the_page_elsewhere(
    browser: Browser, address: str, agent: str | None, lack: str, advice: str
):
    with browser.new_context(user_agent=agent, viewport=PHONE, service_workers="block") as context:
        context.add_init_script(lack)
        context.clock.install()
        page = context.new_page()
        page.goto(address + LEDGER)
        page.get_by_role("button", name="听这页").click()
        page.locator("[data-speaking], [role=dialog]").wait_for()
        context.clock.fast_forward(5_000)

        assert advice in page.get_by_role("dialog").inner_text()
        assert page.locator("[data-speaking]").count() == 0


@pytest.mark.soak
def test_a_dividend_is_heard_with_its_day_and_remark(page: Page, address: str):
    page.goto(address + "qingshi/entitlement/")
    assert "不发现金" in "".join(heard(page))

    page.get_by_label("我家有几份？").fill("4")
    assert "10月25日起发放。" in "".join(heard(page)).partition("二百元")[2]
