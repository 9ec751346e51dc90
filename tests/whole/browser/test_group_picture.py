"""发到群里: one tap gives a picture and a text that say what the page says."""

from __future__ import annotations

import csv
from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.support.browser.browsing import PHONE
from tests.support.browser.passing_on import WATCH_PEN, shared
from tests.support.sample import ROOT

RULES = "qingshi/village_rules/2026/"


@pytest.fixture
def page(browser: Browser) -> Iterator[Page]:
    permissions = ["clipboard-read", "clipboard-write"]
    with browser.new_context(viewport=PHONE, permissions=permissions, service_workers="block") as context:
        context.add_init_script(WATCH_PEN)
        yield context.new_page()


def test_a_list_on_display_is_passed_on_without_any_name(page: Page, address: str):
    source = ROOT / "content_private/qingxi/qingshi/subsidy/2026Q3--elderly.csv"
    names = [row[2] for row in list(csv.reader(source.read_text("utf-8").splitlines()))[1:]]
    page.goto(address + "qingshi/subsidy/2026Q3--elderly/")
    assert names[0] in page.content()
    picture, text = shared(page)

    assert [name for name in names if name in picture.words + text] == []
    assert "高龄津贴" in picture.words


@pytest.mark.parametrize(
    ("url", "expected", "untold"),
    [
        ("qingshi/year/2026/payments/#kfd3540", ("工程建设", "1至9月", "4笔", "159,900"), "447,634"),
        (f"{RULES}#a10", ("第十条", "少办酒席", "2026年版"), "第一条"),
    ],
)
def test_the_chosen_part_is_shared_with_its_link(
    page: Page, address: str, url: str, expected: tuple[str, ...], untold: str
):
    page.goto(address + url)
    picture, text = shared(page)

    assert [words for words in expected if words not in picture.words] == []
    assert [words for words in expected if words not in text.replace(" ", "")] == []
    assert untold not in picture.words + text
    assert picture.address.endswith(url)
    assert text.endswith(url)
    assert picture.misfits == []


def test_an_article_is_not_shared_after_the_reader_has_scrolled_to_the_top(page: Page, address: str):
    page.goto(f"{address}{RULES}#a10")
    page.evaluate("scrollTo(0, 0)")
    _picture, text = shared(page)

    assert "第一条" in text
    assert text.endswith(RULES)


@pytest.mark.parametrize("takes_files", [True, False])
def test_the_share_sheet_gets_the_picture_or_else_the_text(page: Page, address: str, takes_files: bool):
    page.goto(address + RULES)
    # This browser has no share sheet.
    page.evaluate(
        """takesFiles => {
            navigator.canShare = () => takesFiles;
            navigator.share = async sent => { window.sent = sent.text || sent.files[0].type; };
        }""",
        takes_files,
    )
    _picture, text = shared(page)
    page.get_by_role("dialog").get_by_role("button", name="转发").click()

    assert page.evaluate("sent") == ("image/png" if takes_files else text)


def test_the_text_is_copied_without_https(page: Page, address: str):
    page.goto(address + RULES)
    # A page without https has no navigator.clipboard.
    page.evaluate("window.clipboard = navigator.clipboard; delete Navigator.prototype.clipboard")
    _picture, text = shared(page)
    page.get_by_role("button", name="复制文字").click()

    assert page.evaluate("clipboard.readText()") == text


def test_a_double_tap_on_close_presses_nothing_behind_it(page: Page, address: str):
    page.goto(address + RULES)
    menu = page.locator("button.cw-bar__menu")
    box = menu.bounding_box()
    assert box is not None
    shared(page)

    # The panel's timer must not run out on a busy machine.
    page.clock.install(time=0)
    page.clock.pause_at(60)
    page.get_by_role("button", name="关闭").click()
    page.mouse.click(box["x"] + box["width"] / 2, box["y"] + box["height"] / 2)
    expect(menu).to_have_attribute("aria-expanded", "false")

    page.clock.run_for(500)
    menu.click()
    expect(menu).to_have_attribute("aria-expanded", "true")
