"""发到群里: one tap gives a picture and a text that say what the page says."""

from __future__ import annotations

import csv
from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page

from generator.core.language.embedded_messages import file_with_chinese_messages
from tests.support.browser.browsing import PHONE
from tests.support.browser.passing_on import WATCH_PEN, shared
from tests.support.sample import ROOT

LEDGER = "qingshi/finance/2026-09/"


@pytest.fixture
def page(browser: Browser) -> Iterator[Page]:
    permissions = ["clipboard-read", "clipboard-write"]
    with browser.new_context(viewport=PHONE, permissions=permissions, service_workers="block") as context:
        context.add_init_script(WATCH_PEN)
        yield context.new_page()


def own_address(page: Page) -> str:
    return str(page.locator("footer .cw-code p").first.text_content())


def test_a_month_is_shared_as_a_picture_with_its_main_figures(page: Page, address: str):
    page.goto(address + LEDGER)
    assert page.evaluate("window.cunwuPicture") is None
    picture, text = shared(page)

    assert (picture.image.size, picture.misfits, picture.address) == ((750, 1334), [], own_address(page))
    for words in (
        "青石村",
        "66.9万元",
        "669,029.07元",
        "50,534.92元",
        "36,256.80元",
        "10月25日起发分红",
        "演示数据",
    ):
        assert words in picture.words
    assert picture.words.index("12,000元") < picture.words.index("8,400元") < picture.words.index("2,460元")
    assert "9月30日账上有 669,029.07 元" in text

    page.get_by_role("button", name="复制文字").click()
    page.get_by_text("已复制").wait_for()
    assert page.evaluate("navigator.clipboard.readText()") == text
    page.keyboard.press("Escape")
    assert page.evaluate("document.activeElement.textContent") == "发到群里"


def test_a_list_on_display_is_passed_on_without_any_name(page: Page, address: str):
    source = ROOT / "content_private/qingxi/qingshi/subsidy/2026Q3--elderly.csv"
    names = [row[2] for row in list(csv.reader(source.read_text("utf-8").splitlines()))[1:]]
    page.goto(address + "qingshi/subsidy/2026Q3--elderly/")
    assert names[0] in page.content()
    picture, text = shared(page)

    assert [name for name in names if name in picture.words + text] == []
    assert "高龄津贴" in picture.words


def add_picture_scripts(page: Page) -> None:
    for name in ("qr.js", "picture.js"):
        source = (ROOT / "generator/render/mkdocs/theme/assets" / name).read_bytes()
        page.add_script_tag(content=file_with_chinese_messages(source, ".js").decode())


def test_the_heading_of_the_days_keeps_to_one_line_beside_their_number(page: Page):
    add_picture_scripts(page)
    days = [{"when": "2月28日截止", "text": "缴费"}] * 19
    page.evaluate("cunwuPicture", {"title": "杨湾村", "days": days, "today": "2026年12月27日"})

    assert "从2026年12月27日起，记住这几天" in page.evaluate("drawn.map(one => one[0])")
