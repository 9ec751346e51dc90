"""The name box finds a name that the list has partly hidden, and never rules such a name out."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

import pytest
from playwright.sync_api import Browser, Page

from generator.render.village.payment_lists import name_box_script

BOX = (
    '<div data-name-box data-none="none" data-possible="possible" data-unsure="unsure">'
    '<input><div role="status"></div></div><ul data-groups="组"></ul>'
)


@pytest.fixture(scope="module")
def page(browser: Browser) -> Iterator[Page]:
    with browser.new_context(service_workers="block") as context:
        yield context.new_page()


def look_up(page: Page, names: Sequence[str], typed: str) -> tuple[list[str], str]:
    """Return the names that stay visible, and the box's message."""
    rows = "".join(
        f'<tr><td class="lead">{name}</td><td data-label="组" hidden>一组</td></tr>' for name in names
    )
    script = name_box_script().content.decode()
    page.set_content(f'<div>{BOX}<table class="rows">{rows}</table></div><script>{script}</script>')
    page.locator("input").fill(typed)
    return page.locator("tr:not(.off)").all_inner_texts(), page.get_by_role("status").inner_text()


@pytest.mark.parametrize(
    ("listed", "typed"),
    [
        ("钱*乙", "钱小乙"),
        ("钱*乙", "钱小"),
        ("钱＊乙（一组）", "钱小乙"),
        ("钱某", "钱小乙"),
        ("钱××", "钱乙"),
        ("钱○乙", "钱某乙"),
        ("钱XX", "钱𠮷乙"),
        ("***", "钱小乙"),
        ("Qian X**", "qian xin"),
        ("Q*** Xin", "Xin Qian"),
        ("(name withheld)", "Qian Xin"),
    ],
)
def test_a_masked_name_is_a_possible_match(page: Page, listed: str, typed: str):
    assert look_up(page, ["赵*甲", listed, "孙大丙"], typed) == ([listed], "possible")


@pytest.mark.parametrize("typed", ["钱小丙", "孙小乙", "钱乙乙丙", ".+"])
def test_a_name_that_no_mask_allows_is_not_ruled_out(page: Page, typed: str):
    assert look_up(page, ["赵*甲", "钱*乙"], typed) == ([], "unsure")


def test_a_full_name_is_a_certain_match(page: Page):
    assert look_up(page, ["赵*甲", "孙大丙"], "孙大丙") == (["孙大丙"], "")


@pytest.mark.parametrize(
    ("typed", "shown"), [("孙大丙 一组", ["孙大丙"]), ("一组孙大丙", ["孙大丙"]), ("孙大丙 二组", [])]
)
def test_a_name_may_be_typed_with_its_own_group(page: Page, typed: str, shown: list[str]):
    assert look_up(page, ["赵小甲", "孙大丙"], typed)[0] == shown


def test_an_x_in_a_latin_name_hides_nothing(page: Page):
    assert look_up(page, ["Qian Xin"], "Qian Lin") == ([], "none")
