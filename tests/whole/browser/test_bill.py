"""A month's bill on a small phone: filters, and sharing a row."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal

import pytest
from playwright.sync_api import Browser, Page

from tests.support.browser.browsing import hosted
from tests.support.browser.passing_on import WATCH_PEN, shared
from tests.support.build.sample_site import build
from tests.support.counties import written
from tests.support.pages.drawing import TOWNSHIP, VILLAGE
from tests.support.sample import lean_sample, since_august

SCREEN = {"width": 360, "height": 740}
SEPTEMBER = "qingshi/finance/2026-09/"
MIXED = "liuhe/finance/2026-08/"
HEAD = "日期,摘要,账户,类别,收入,支出\n"
BY_ACCOUNT = """\
2026-08-01,上月结转,银行,上月结转,90000,
2026-08-05,付王建国修渠款,银行,维修养护,,800
2026-08-20,还借款,银行,归还借款,,5000
2026-08-01,上月结转,现金,上月结转,500,
2026-08-03,买纸,现金,办公费,,30
2026-08-05,退回买纸款,现金,办公费,,-30
"""


@pytest.fixture(scope="module")
def address(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    root = since_august(lean_sample(tmp_path_factory.mktemp("bill") / "county", "finance"))
    written(root, "content/yunxi/township.yaml", TOWNSHIP)
    written(root, "content/yunxi/liuhe/village.yaml", VILLAGE)
    written(root, "content/yunxi/liuhe/finance/2026-08.csv", HEAD + BY_ACCOUNT)
    build(root)
    with hosted(root / "site") as base:
        yield base


@pytest.fixture
def page(browser: Browser, address: str) -> Iterator[Page]:
    with browser.new_context(viewport=SCREEN, base_url=address, service_workers="block") as context:
        context.add_init_script(WATCH_PEN)
        yield context.new_page()


def visit(page: Page, url: str) -> None:
    page.goto(url)
    page.locator(".entries tr[data-r]").first.wait_for(state="attached")


def press(page: Page, words: str) -> None:
    page.locator(".entries button", has_text=words).first.click()


def total(page: Page, side: str) -> Decimal:
    cells = page.locator(f".entries td.{side}:visible").all_text_contents()
    return sum((Decimal(cell.replace(",", "")) for cell in cells), Decimal(0))


def test_the_rows_of_each_side_and_of_each_bar_add_up_to_its_figure(page: Page):
    visit(page, SEPTEMBER)
    for name, side in (("支出", "out"), ("收入", "in")):
        press(page, name)
        assert f"{total(page, side):,} 元" in page.locator(".adds:visible > div", has_text=name).inner_text()
    for bar in page.locator("#went a").all():
        bar.click()
        assert f"{total(page, 'out'):,}" == bar.locator("b").inner_text()


def test_the_months_script_is_requested_while_the_styles_are_on_the_way(page: Page):
    page.route("**/assets/cunwu.*.css", lambda route: None)

    with page.expect_request("**/assets/bill.*.js") as requested:
        page.goto(SEPTEMBER, wait_until="commit")

    assert requested.value.resource_type == "script"


@pytest.mark.parametrize(
    ("row", "expected", "untold"),
    [("n002", "支出 800.00 元", "王"), ("n003", "不计收支", "支出")],
)
def test_a_shared_row_names_nobody_and_keeps_its_caveat(page: Page, row: str, expected: str, untold: str):
    visit(page, f"{MIXED}#{row}")
    picture, text = shared(page)

    assert expected in text
    assert untold not in text + picture.words
