"""The year's bill and the pages of its categories on a phone."""

from __future__ import annotations

import csv

import pytest
from playwright.sync_api import Browser

from tests.support.browser.browsing import PHONE
from tests.support.sample import ROOT

pytestmark = pytest.mark.soak


def test_a_kind_s_page_leads_to_its_payments_and_they_to_their_rows(browser: Browser, address: str):
    paid = [
        row
        for path in ROOT.glob("content/qingxi/qingshi/finance/2026-*.csv")
        for row in csv.DictReader(path.read_text("utf-8-sig").splitlines())
        if row["支出"] and row["类别"] != "内部转账"
    ]
    with browser.new_context(viewport=PHONE, java_script_enabled=False) as context:
        page = context.new_page()
        page.goto(f"{address}qingshi/year/")
        page.get_by_role("link", name="工程建设").click()
        page.get_by_role("link", name="看每一笔").click()
        page.wait_for_url("**/year/2026/payments/#k*")
        shown = page.locator(".paid > a:visible")
        assert shown.count() == sum(row["类别"] == "工程建设" for row in paid)

        page.get_by_role("link", name="看全部", exact=True).click()
        assert shown.count() == len(paid)

        shown.first.click()
        page.wait_for_url("**/finance/2026-07/#n*")
        assert "88,200.00" in page.locator("tr:target").inner_text()


def test_a_month_s_category_leads_to_the_village_s_place_among_similar_ones(browser: Browser, address: str):
    with browser.new_context(viewport=PHONE, service_workers="block") as context:
        page = context.new_page()
        page.goto(f"{address}qingshi/finance/2026-07/")
        page.get_by_role("button", name="维修养护").click()
        page.get_by_role("link", name="看这一类各月、各年的数").click()

        assert page.locator(".marked .flag").inner_text() == "青石村 53 元"
        assert page.locator(".marked circle").count() == 5


def test_without_scripts_the_comparison_is_a_link(browser: Browser, address: str):
    with browser.new_context(viewport=PHONE, java_script_enabled=False) as context:
        page = context.new_page()
        page.goto(f"{address}qingshi/year/out-weixiuyanghu/")
        page.get_by_role("link", name="看别的村是多少").click()

        assert "居中的15元" in "".join(page.locator("[data-chart]").inner_text().split())
