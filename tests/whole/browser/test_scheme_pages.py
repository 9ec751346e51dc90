"""A villager finds her name on a list, and her rate on the scheme's page."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.support.browser.axe import violations_of_whole

LIST = "qingshi/subsidy/2026Q3--elderly/"


@pytest.fixture
def phone(browser: Browser) -> Iterator[Page]:
    with browser.new_context(viewport={"width": 360, "height": 740}, service_workers="block") as context:
        yield context.new_page()


def test_the_name_box_stores_no_name_and_then_restores_the_chosen_group(phone: Page, address: str):
    phone.goto(address + LIST)
    rows = phone.locator(".payees tbody tr:visible")
    box = phone.get_by_label("输入姓名")
    phone.locator('[data-group="一组"]').click()
    first_group = rows.all_inner_texts()

    box.fill("覃 某庚")
    expect(rows.first).to_contain_text("覃某庚")
    assert "某庚" not in phone.evaluate("JSON.stringify([localStorage, decodeURI(location.href)])")
    box.fill("无此人")
    expect(phone.get_by_text("你家可能就在里面")).to_be_visible()
    box.fill("")
    assert rows.all_inner_texts() == first_group


def test_a_scheme_calculates_with_the_county_rates_of_that_scheme_alone(phone: Page, address: str):
    phone.goto(f"{address}qingshi/entitlement/elderly/")

    phone.get_by_label("多少周岁？").fill("91")

    expect(phone.locator(".typed [role=status] b")).to_have_text("每月 100 元")
    expect(phone.locator(".rates dd")).to_have_text(["50元/月", "100元/月", "300元/月"])
    expect(phone.locator("[data-scheme]")).to_have_count(1)
    assert phone.request.get(phone.locator("[data-claim] a").get_attribute("href")).ok
    assert not violations_of_whole(phone)
