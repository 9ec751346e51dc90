"""The look at work: days that pass, rows that open, heads that stay, a desk's width, a township's page."""

from __future__ import annotations

import re
from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Locator, Page, Route

from tests.support.browser.browsing import DESK, PHONE

LIST, CONTRACTS = "qingshi/subsidy/2026Q3--elderly/", "qingshi/contracts/2026/"


@pytest.fixture
def page(browser: Browser) -> Iterator[Page]:
    with browser.new_context(viewport=PHONE, service_workers="block") as context:
        yield context.new_page()


def open_on(page: Page, url: str, day: str) -> None:
    """Open a page of the sample, whose strip names ``day`` as today."""

    def named(route: Route) -> None:
        response = route.fetch()
        text = re.sub(r'data-today datetime="[^"]+"', f'data-today datetime="{day}"', response.text())
        route.fulfill(response=response, body=text)

    page.route(url, named)
    page.goto(url)


def top_of(part: Locator) -> float:
    return float(part.evaluate("part => part.getBoundingClientRect().top"))


@pytest.mark.soak
@pytest.mark.parametrize(
    ("day", "left"),
    [
        ("2026-10-26", [25, 26, 29, 30]),
        ("2026-10-30", [25, 30]),
        ("2026-10-31", [25]),
        ("2026-11-05", []),
    ],
)
def test_days_that_have_passed_leave_the_home_page(page: Page, address: str, day: str, left: list[int]):
    open_on(page, f"{address}qingshi/", day)

    assert [int(tile.split()[-1]) for tile in page.locator(".dates .tile").all_inner_texts()] == left
    assert page.get_by_text("这几天的事").count() == bool(left)


def test_the_calendar_moves_folded_days_up_as_others_pass(page: Page, address: str):
    open_on(page, f"{address}qingshi/calendar/", "2026-10-29")
    card = page.locator("section", has_text="公示到哪一天")
    days = card.locator("[data-last]:visible").evaluate_all("lines => lines.map(line => line.dataset.last)")

    assert len(days) == 8
    assert days == sorted(days)
    assert days[0] == "2026-10-29"


@pytest.mark.soak
def test_an_opened_row_keeps_its_line_and_adds_the_rest_below(page: Page, address: str):
    page.goto(address + LIST)
    row = page.locator("table.rows tbody tr").nth(2)
    row.scroll_into_view_if_needed()
    line, rate = row.locator("td.lead, td.line"), row.locator("td.rate").first
    before = [cell.bounding_box() for cell in line.all()]
    assert rate.evaluate("cell => cell.offsetWidth") == 1

    row.click()

    assert [cell.bounding_box() for cell in line.all()] == before
    assert rate.evaluate("cell => cell.offsetWidth") > 200
    assert top_of(rate) > top_of(line.last)


@pytest.mark.soak
@pytest.mark.parametrize(("url", "screen"), [(LIST, PHONE), (CONTRACTS, PHONE), (CONTRACTS, DESK)])
def test_a_screen_reader_gets_a_cell_for_each_head_of_a_folded_row(page: Page, address: str, url, screen):
    page.set_viewport_size(screen)
    page.goto(address + url)
    nodes = page.context.new_cdp_session(page).send("Accessibility.getFullAXTree")["nodes"]
    roles = [node["role"]["value"] for node in nodes if not node["ignored"]]

    assert roles.count("cell") == roles.count("columnheader") * (roles.count("row") - 1) > 0


@pytest.mark.soak
@pytest.mark.parametrize(("url", "screen"), [(LIST, DESK), ("qingshi/finance_summary/2026Q3/", PHONE)])
def test_the_heads_of_a_long_table_stay_in_sight(page: Page, address: str, url, screen):
    page.set_viewport_size(screen)
    page.goto(address + url)
    table = page.locator("table.sheet, table.rows").first
    table.evaluate("table => scrollBy(0, table.getBoundingClientRect().top + 200)")

    assert top_of(table) < -100
    assert top_of(table.locator("thead th").first) == pytest.approx(0, abs=1)


def test_a_search_hit_leads_to_its_row_although_unfinished_ones_come_first(page: Page, address: str):
    page.goto(f"{address}qingshi/consultation/2026/#r1")

    assert page.locator("tr.found").get_attribute("id") == "n2026-01"
    assert "正在落实" in page.locator("table.rows tbody tr").first.inner_text()


@pytest.mark.soak
def test_contracts_on_a_desk_are_a_table_that_says_who_and_how_much(page: Page, address: str):
    page.set_viewport_size(DESK)
    page.goto(address + CONTRACTS)
    row = page.locator("table.rows tbody tr").first
    cells = [row.locator(f'[data-label^="{name}"]').first for name in ("承包方", "关系", "年租金", "欠收")]

    assert {top_of(cell) for cell in cells} == {top_of(row.locator(".lead"))}
    assert all(cell.evaluate("cell => cell.offsetWidth") > 60 for cell in cells)


@pytest.mark.soak
def test_a_township_s_page_shows_its_villages_money_and_leads_to_them(page: Page, address: str):
    page.goto(f"{address}qingxi/")
    card = page.locator(".accounts a", has_text="青石村")

    assert "66.9 万元" in card.inner_text()
    assert "截至2026年9月30日" in card.inner_text()
    card.click()
    page.wait_for_url(f"{address}qingshi/")


@pytest.mark.soak
def test_without_scripts_a_township_s_figures_are_one_tap_away(browser: Browser, address: str):
    with browser.new_context(viewport=PHONE, java_script_enabled=False) as context:
        page = context.new_page()
        page.goto(f"{address}qingxi/")
        page.get_by_role("link", name="看各村的账").click()

        assert "截至2026年8月31日" in page.locator(".accounts a", has_text="竹园村").inner_text()
