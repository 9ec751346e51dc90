"""What a control says stays true while the reader goes on: names, groups, copying, sharing and saving."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.support.browser.browsing import DESK, LARGE_TYPE, hosted
from tests.support.browser.passing_on import WATCH_PEN, shared
from tests.support.build.sample_site import build
from tests.support.git.recording import Records
from tests.support.languages import speak
from tests.support.sample import copy_sample

SCREEN = {"width": 360, "height": 640}
MONTH = "qingshi/finance/2026-09/"
# Qingshi's list has one 向某己 in the third group, and another in the sixth.
LIST = "subsidy/2026Q3--elderly/"
ITEMS = ("finance", "subsidy", "subsidy_standard", "distribution")


@pytest.fixture(scope="module")
def address(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    root = copy_sample(tmp_path_factory.mktemp("controls") / "county", "qingxi", "_county", items=ITEMS)
    speak(root, "zh-Hans", "en")
    records = Records(root)
    ledger = "content/qingxi/qingshi/finance/2026-09.csv"
    right = (root / ledger).read_text("utf-8")
    (root / ledger).unlink()
    records.write(ledger, right.replace("第二次付款", "第三次付款"))
    records.commit("2026-10-01")
    records.write(ledger, right)
    records.commit("2026-10-18", "更正\n\n更正原因: 摘要写错\n")
    build(root)
    with hosted(root / "site") as base:
        yield base


@pytest.fixture
def page(browser: Browser, address: str) -> Iterator[Page]:
    with browser.new_context(viewport=SCREEN, base_url=address, service_workers="block") as context:
        context.grant_permissions(["clipboard-read", "clipboard-write"])
        context.add_init_script(WATCH_PEN)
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


def test_a_match_in_the_chosen_group_shows_its_group(page: Page):
    visit(page, f"qingshi/{LIST}")
    page.get_by_label("输入姓名").fill("向大己")
    tap_group(page, "六组")

    group = page.locator(".payees tbody tr:visible .day")
    expect(group).to_have_text(["六组"])
    assert group.bounding_box()["width"] > 20


def test_a_group_is_remembered_for_its_own_village_in_every_language(page: Page):
    chosen = page.locator("[data-group][aria-current]")
    visit(page, f"qingshi/{LIST}")
    tap_group(page, "二组")

    visit(page, f"zhuyuan/{LIST}")
    expect(page.locator('[data-group="二组"]')).to_be_visible()
    expect(chosen).to_have_count(0)
    visit(page, f"en/qingshi/{LIST}")
    expect(chosen).to_have_attribute("data-group", "Group 2")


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


def test_the_number_box_takes_only_the_number_of_an_entry(page: Page):
    visit(page, MONTH)
    page.locator(".ask summary").click()
    warning = page.get_by_text("这一页上没有这个号")

    page.get_by_label("问第几号").fill("5")
    expect(page.locator("[data-ref]")).to_have_text("qingshi-finance-2026-09-005")
    expect(warning).to_have_count(0)

    page.get_by_label("问第几号").fill("999")
    expect(page.locator("[data-ref]")).to_have_text("qingshi-finance-2026-09")
    expect(warning).to_be_visible()


def test_share_gives_an_open_entry_only_while_it_is_on_the_screen(page: Page):
    visit(page, f"{MONTH}#n026")
    picture, _text = shared(page)
    assert picture.address.endswith("#n026")

    page.get_by_role("button", name="关闭", exact=True).click()
    page.wait_for_function("navigation.canGoForward")
    page.evaluate("scrollTo(0, 0)")
    picture, _text = shared(page)
    assert "单笔账目" not in picture.words


@pytest.mark.parametrize("is_closed_by_button", [False, True])
def test_back_closes_the_share_panel_and_then_leaves_the_page(page: Page, address: str, is_closed_by_button):
    page.goto("qingshi/")
    page.goto(MONTH)
    shared(page)

    if is_closed_by_button:
        page.get_by_role("button", name="关闭", exact=True).click()
        page.wait_for_function("navigation.canGoForward")
    else:
        page.go_back()
    expect(page.get_by_role("dialog")).to_have_count(0)
    expect(page).to_have_url(address + MONTH)

    page.go_back()
    expect(page).to_have_url(f"{address}qingshi/")


@pytest.mark.parametrize("url", ["zhuyuan/", "zhuyuan/finance/2026-08/"])
def test_a_shared_picture_says_that_the_next_month_is_missing(page: Page, url: str):
    visit(page, url)
    picture, _text = shared(page)

    assert "2026年9月的还没有公开" in picture.words


def test_a_link_from_the_corrections_shows_the_entry_s_description_in_large_text(page: Page):
    visit(page, "qingshi/corrections/")
    page.evaluate(LARGE_TYPE)
    page.locator('a[href$="#n026"]').first.click()
    page.wait_for_load_state("networkidle")

    assert page.locator("#n026").bounding_box()["height"] > SCREEN["height"]
    expect(page.locator("#n026 .lead summary").first).to_be_in_viewport(ratio=1)


@pytest.mark.parametrize("place", ["#owner-2", "#n005"])
def test_a_change_of_language_keeps_the_chosen_owner(page: Page, place: str):
    visit(page, f"{MONTH}#owner-2")
    page.locator(".owner.chosen").wait_for(state="attached")
    page.evaluate("place => { location.hash = place }", place)
    page.locator(".cw-tongues a[lang=en]").first.click()

    assert page.locator(".owner.chosen").get_attribute("data-owner") == "Village collective"


def test_a_change_of_language_keeps_the_entry(page: Page, address: str):
    visit(page, f"{MONTH}#n005")
    page.locator(".cw-tongues a[lang=en]").first.click()

    expect(page).to_have_url(f"{address}en/{MONTH}#n005")


def test_the_calculator_takes_a_number_with_its_own_unit_and_no_other(page: Page):
    visit(page, "en/qingshi/entitlement/")
    cases = [
        ("How many shares?", "4 shares", "4 × ¥50 per share"),
        ("How many mu?", "5 mu", "5 × ¥110 per mu"),
        ("How many mu?", "5 acres", "Enter a number"),
        ("Age in years", "85 Years", "¥50 per month"),
        ("Age in years", "85 months", "Type the age in whole years"),
    ]

    for label, typed, result in cases:
        page.get_by_label(label).first.fill(typed)
        expect(page.locator(".typed", has_text=label).first).to_contain_text(result)


def test_saved_on_this_phone_is_said_only_until_a_number_changes(page: Page):
    visit(page, "qingshi/entitlement/")
    status = page.locator("[data-household] [role=status]")
    page.get_by_label("多少周岁？").fill("85")
    page.get_by_role("button", name="记住我家").click()
    expect(status).to_contain_text("这部手机")

    page.get_by_label("多少周岁？").fill("91")
    expect(status).to_be_empty()


def test_a_township_s_own_page_lists_its_late_villages(page: Page):
    page.goto("qingxi/")

    expect(page.locator("#late a", has_text="竹园村")).to_contain_text("还没有公开")


def test_without_scripts_a_township_s_late_villages_are_one_tap_away(browser: Browser, address: str):
    with browser.new_context(viewport=SCREEN, java_script_enabled=False) as context:
        page = context.new_page()
        page.goto(f"{address}qingxi/")
        page.get_by_role("link", name="各村按时公开了吗").click()

        expect(page.locator("#late:target")).to_contain_text("竹园村")
