"""The browser marks a village among similar ones, on pages that name none of them."""

from __future__ import annotations

import shutil
from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.support.browser.addresses import PREFIX
from tests.support.browser.browsing import PHONE
from tests.support.build.sample_site import build
from tests.support.sample import ROOT, lean_sample
from tests.support.web import served_below


@pytest.fixture(scope="module")
def address(system_tools: None, tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """Serve the ledgers of five villages of one size, the fewest that are compared.

    The shared sample has only three, because it leaves out the villages with English records.
    """
    chinese = ("qingxi/qingshi", "baiyun/shiqiao", "yunling/tongzi")
    root = lean_sample(tmp_path_factory.mktemp("peers"), "finance", villages=chinese)
    for village in ("content/yunling/fengxiang", "content/yunling/meiling"):
        shutil.copytree(ROOT / village / "finance", root / village / "finance")
        shutil.copy(ROOT / village / "village.yaml", root / village)
    build(root)
    with served_below(root / "site", PREFIX, tmp_path_factory.mktemp("web")) as address:
        yield address


@pytest.fixture
def page(browser: Browser) -> Iterator[Page]:
    with browser.new_context(viewport=PHONE, service_workers="block") as context:
        yield context.new_page()


def test_a_village_that_comes_to_the_comparison_is_marked_at_its_own_figures(page: Page, address: str):
    page.goto(address + "qingshi/year/")
    page.get_by_role("link", name="和户数相近的村比").click()

    # The third quarter, divided by 386: 50,214.53, 45,368.10, 93,433.79 and 144,428.40.
    expect(page.locator(".marked [data-figure]")).to_have_text(["130", "118", "242", "374"])


def test_a_month_s_category_leads_to_the_village_s_place_among_similar_ones(page: Page, address: str):
    page.goto(f"{address}qingshi/finance/2026-07/")
    page.get_by_role("button", name="维修养护").click()
    page.get_by_role("link", name="看这一类各月、各年的数").click()

    assert page.locator(".marked .flag").inner_text() == "青石村 53 元"
    assert page.locator(".marked circle").count() == 5
