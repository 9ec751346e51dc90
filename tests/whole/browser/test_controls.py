"""What a control says stays true while the reader goes on: names, groups and copying."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.support.browser.browsing import DESK, LARGE_TYPE

SCREEN = {"width": 360, "height": 640}
MONTH = "qingshi/finance/2026-09/"
# Qingshi's list has one 向某己 in the third group, and another in the sixth.
LIST = "subsidy/2026Q3--elderly/"


@pytest.fixture
def page(browser: Browser, address: str) -> Iterator[Page]:
    with browser.new_context(viewport=SCREEN, base_url=address, service_workers="block") as context:
        context.grant_permissions(["clipboard-read", "clipboard-write"])
        yield context.new_page()


def visit(page: Page, url: str) -> None:
    page.goto(url, wait_until="networkidle")


def tap_group(page: Page, group: str) -> None:
    page.locator(f'[data-group="{group}"]').click()


def ask_about(page: Page, row: str) -> None:
    page.locator(f"#{row} summary").first.click()
    page.get_by_role("link", name="问这一笔").click()


def test_the_name_box_keeps_to_the_chosen_group_and_says_that_others_have_a_match(page: Page):
    page.set_viewport_size(DESK)
    visit(page, f"qingshi/{LIST}")
    rows = page.locator(".payees tbody tr:visible")
    status = page.locator("[data-name-box] [role=status]")
    tap_group(page, "二组")
    page.get_by_label("输入姓名").fill("向大己")

    expect(rows).to_have_count(0)
    expect(status).to_contain_text("二组里没有找到")
    expect(page.locator(".payees caption")).to_be_hidden()

    tap_group(page, "二组")
    expect(rows.locator(".day")).to_have_text(["三组", "六组"])
    expect(status).not_to_contain_text("没有找到")


def test_the_message_describes_the_entry_and_is_copied_only_until_another_is_chosen(page: Page):
    visit(page, MONTH)
    ask_about(page, "n005")
    page.get_by_role("button", name="复制", exact=True).click()
    expect(page.get_by_role("button", name="已复制")).to_be_visible()
    copied = page.evaluate("navigator.clipboard.readText()")
    for words in ("qingshi-finance-2026-09-005", "9月3日", "收二组鱼塘承包费", "18,000.00 元"):
        assert words in copied

    ask_about(page, "n010")
    expect(page.locator("[data-copied]")).to_contain_text("4,500.00 元")
    expect(page.get_by_role("button", name="已复制")).to_have_count(0)


def test_a_township_s_own_page_lists_its_late_villages(page: Page):
    page.goto("qingxi/")

    expect(page.locator("#late a", has_text="竹园村")).to_contain_text("还没有公开")


def test_a_voucher_number_is_not_taken_for_an_entrys_number(page: Page):
    visit(page, MONTH)
    ask_about(page, "n005")
    # Entry 026 has the voucher 记-021.
    endings = {"记-021": "-026", "记21": "-026", "021": "-021", "第21号": "-021", "收021": ""}

    for typed, ending in endings.items():
        page.locator("#ask-row").fill(typed)
        expect(page.locator("[data-ref]")).to_have_text(f"qingshi-finance-2026-09{ending}")


def test_the_panel_names_the_entry_on_its_first_screen_in_large_type(page: Page):
    visit(page, MONTH)
    page.evaluate(LARGE_TYPE)
    ask_about(page, "n026")

    expect(page.locator("#ask").get_by_text("三组道路硬化第二次付款").first).to_be_in_viewport(ratio=1)
    expect(page.locator("#ask")).not_to_contain_text("问这一页")
    links = page.locator("#ask details a.btn").evaluate_all("links => links.map(link => link.href)")
    assert links == [
        "https://cunwu.example/wen?ref=qingshi-finance-2026-09-026",
        "mailto:wen@cunwu.example?subject=qingshi-finance-2026-09-026",
    ]
