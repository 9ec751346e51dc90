"""The sample as a visitor meets it: receipts open, and one's own village is marked among its like."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.support.browser.browsing import PHONE, hosted

pytestmark = pytest.mark.soak


@pytest.fixture(scope="module")
def address(sample: Path) -> Iterator[str]:
    with hosted(sample / "site") as base:
        yield base


@pytest.fixture
def page(browser: Browser) -> Iterator[Page]:
    with browser.new_context(viewport=PHONE, service_workers="block") as context:
        yield context.new_page()


def test_the_largest_payment_of_september_has_a_receipt_that_loads(page: Page, address: str):
    page.goto(address + "qingshi/finance/2026-09/")
    source = page.locator('img[alt="工程款收据"]').evaluate("picture => picture.src")

    assert page.request.get(source).body().startswith(b"\xff\xd8")


def test_a_village_that_comes_to_the_comparison_is_marked_at_its_own_figures(page: Page, address: str):
    page.goto(address + "qingshi/year/")
    page.get_by_role("link", name="和户数相近的村比").click()

    # The third quarter, divided by 386: 50,214.53, 45,368.10, 93,433.79 and 144,428.40.
    expect(page.locator(".marked [data-figure]")).to_have_text(["130", "118", "242", "374"])
    for card in page.locator(".marked").all():
        ring = float(str(card.locator(".mine").get_attribute("cx")).rstrip("%"))
        dots = [float(str(dot.get_attribute("cx")).rstrip("%")) for dot in card.locator("circle").all()]
        assert len(dots) == 5
        assert round(ring, 1) in dots
    page.get_by_role("link", name="回到青石村").click()
    assert page.url == address + "qingshi/"


def test_a_village_without_its_like_is_told_so_and_an_unknown_one_marks_nothing(page: Page, address: str):
    page.goto(address + "households/#zhuyuan")
    expect(page.get_by_text("竹园村不在下面的比较里")).to_be_visible()
    assert page.locator(".marked").count() == 0

    page.goto(address + "households/#nowhere")

    expect(page.get_by_text("会标出本村")).to_be_visible()
    assert page.locator("[data-peers]:visible").count() == 4
