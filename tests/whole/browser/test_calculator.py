"""A household types its shares, age or 亩 on a phone, and reads what the published standard yields."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page

from tests.support.browser.axe import violations_of_whole

SHARES, AGE, AREA = "我家有几份？", "多少周岁？", "有多少亩？"
LAND = "这块地领哪项补贴？"


@pytest.fixture(scope="module")
def calculator(browser: Browser, address: str) -> Iterator[Page]:
    with browser.new_context(viewport={"width": 390, "height": 780}, service_workers="block") as context:
        page = context.new_page()
        page.goto(f"{address}qingshi/entitlement/")
        page.get_by_label(AGE).wait_for()
        yield page


def results(page: Page, label: str, typed: str) -> list[str]:
    page.get_by_label(label).fill(typed)
    return page.locator(".typed", has_text=label).locator("[role=status] b").all_inner_texts()


def test_shares_are_read_as_people_write_them(calculator: Page):
    expected = {
        **{
            "4": "200",
            "3.5": "175",
            "３．５": "175",
            "三点五": "175",
            "两份半": "125",
            "0": "0",
            " 4 份": "200",
        },
        **{"八十": "4,000", "十二": "600", "一百零二": "5,100", "一百二": "6,000", "1,036": "51,800"},
    }

    assert {typed: results(calculator, SHARES, typed) for typed in expected} == {
        typed: [f"{total} 元"] for typed, total in expected.items()
    }


def test_persons_are_not_taken_for_shares(calculator: Page):
    assert results(calculator, SHARES, "四口") == results(calculator, SHARES, "4个人") == []
    assert calculator.get_by_text("一人不一定是一份").is_visible()


def test_what_is_no_number_yields_no_figure(calculator: Page):
    for typed in (
        "-3",
        "负三",
        "abc",
        "七八",
        "3,5",
        "1e3",
        "3.5.1",
        "3 4",
        "三亩",
        "十十",
        "<b>",
        "9" * 16,
        "😀",
    ):
        assert results(calculator, SHARES, typed) == [], typed
        assert calculator.get_by_text("请填一个不小于 0 的数").is_visible(), typed


def test_an_age_finds_its_band_with_both_ends_included(calculator: Page):
    expected = {"79": [], "八十": [50], "89岁": [50], "90": [100], "一百": [300], "80.5": [], "200": []}

    for typed, rates in expected.items():
        assert results(calculator, AGE, typed) == [f"每月 {rate} 元" for rate in rates], typed
    assert calculator.get_by_text("本人身份证件、户口簿、社会保障卡").is_visible()


def test_an_area_is_multiplied_exactly_and_a_rounded_sum_says_so(calculator: Page):
    # 2.3 × 15.75 is 36.225, which a float holds as 36.22499…
    calculator.get_by_label(LAND).select_option("公益林管护补助")
    assert results(calculator, AREA, "2.3") == ["约 36.23 元"]
    calculator.get_by_label(LAND).select_option("耕地地力保护补贴")
    assert results(calculator, AREA, "2.3") == ["253 元"]


def test_the_bill_has_one_total_and_counts_each_field_once(browser: Browser, address: str):
    with browser.new_context(service_workers="block") as context:
        page = context.new_page()
        page.goto(f"{address}qingshi/entitlement/")
        for label, typed in ((SHARES, "4"), (AGE, "85"), (AREA, "5")):
            page.get_by_label(label).fill(typed)
        total = page.locator("[data-bill] .big")
        assert total.inner_text() == "1,350 元"  # 4 × 50 + 12 × 50 + 5 × 110

        page.get_by_role("button", name="再加一块地").click()
        page.get_by_label(LAND).last.select_option("公益林管护补助")
        page.get_by_label(AREA).last.fill("3")
        page.get_by_label(AGE).fill("68")
        assert total.inner_text() == "797.25 元"
        assert page.get_by_text("满80岁才能领").is_visible()


def test_an_area_is_read_in_mu_and_fen(calculator: Page):
    expected = {"一亩二分": "132", "八分": "88", "2亩3分": "253", "3亩5": "385", "十二亩半": "1,375"}
    expected |= {"一亩二分五": "137.50", "三分半": "38.50", "两亩三分半": "258.50"}
    expected |= {"3.5分": "38.50", "三点五分": "38.50", "2亩3.5分地": "258.50"}

    for typed, total in expected.items():
        assert results(calculator, AREA, typed)[0] == f"{total} 元", typed
    for typed in ("12分", "12.5分", "1.5亩2分", "亩二分", "一亩十二分"):
        assert results(calculator, AREA, typed) == [], typed


def test_a_subsidy_s_condition_stands_before_its_figure(calculator: Page):
    results(calculator, AREA, "2")
    first = calculator.locator(".typed", has_text=AREA).locator("[role=status] p").first.text_content()

    assert first.startswith("耕地地力保护补贴 · 承包耕地并实际耕种的农户220 元")


def test_typing_sends_nothing_and_the_result_is_accessible(calculator: Page):
    sent: list[str] = []
    calculator.on("request", lambda request: sent.append(request.url))

    assert results(calculator, AGE, "85") == ["每月 50 元"]
    assert sent == []
    assert violations_of_whole(calculator) == []
