"""A month's bill on a small phone: filters, owners, printing, and sharing a row."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.support.browser.browsing import hosted
from tests.support.browser.passing_on import WATCH_PEN, shared
from tests.support.build.sample_site import build
from tests.support.git.recording import Records
from tests.support.pages.drawing import TOWNSHIP, VILLAGE
from tests.support.sample import copy_sample

SCREEN = {"width": 360, "height": 740}
SEPTEMBER = "qingshi/finance/2026-09/"
MIXED = "liuhe/finance/2026-08/"
GROUPS = "qili/finance/2026-09/"
HEAD = "日期,摘要,账户,类别,收入,支出\n"
BY_ACCOUNT = """\
2026-08-01,上月结转,银行,上月结转,90000,
2026-08-05,付王建国修渠款,银行,维修养护,,800
2026-08-20,还借款,银行,归还借款,,5000
2026-08-01,上月结转,现金,上月结转,500,
2026-08-03,买纸,现金,办公费,,30
2026-08-05,退回买纸款,现金,办公费,,-30
"""
SEEN = "rows => rows.filter(row => row.offsetHeight > 9).map(row => row.id)"


def ledger_of_groups(count: int) -> str:
    """Return a month in which the committee has 9,000, and group n opens with 1,000 and spends n."""
    text = "日期,摘要,主体,收入,支出,结余\n2026-09-01,上月结转,村委会,,,9000\n"
    for number in range(1, count + 1):
        text += f"2026-09-01,上月结转,{number}组,,,1000\n"
        text += f"2026-09-09,修渠,{number}组,,{number},{1000 - number}\n"
    return text


def bill_county(root: Path) -> Path:
    """Return a demonstration whose September was corrected, with two small villages beside it."""
    copy_sample(root, "qingxi/qingshi", items=("finance",))
    records, file = Records(root), "content/qingxi/qingshi/finance/2026-09.csv"
    right = (root / file).read_text("utf-8")
    (root / file).unlink()
    records.write(file, right.replace("公厕疏通", "公厕清扫"))
    records.write("content/yunxi/township.yaml", TOWNSHIP)
    records.write("content/yunxi/liuhe/village.yaml", VILLAGE)
    records.write("content/yunxi/liuhe/finance/2026-08.csv", HEAD + BY_ACCOUNT)
    records.write(
        "content/yunxi/qili/village.yaml", 'slug: qili\nname: 七里村\ncode: "999801277000"\nkind: village\n'
    )
    records.write("content/yunxi/qili/finance/2026-09.csv", ledger_of_groups(40))
    records.commit("2026-10-01")
    records.write(file, right)
    records.commit("2026-10-18", "更正\n\n更正原因: 摘要写错\n")
    return root


@pytest.fixture(scope="module")
def address(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    root = bill_county(tmp_path_factory.mktemp("bill") / "county")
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


def seen(page: Page) -> list[str]:
    return list(page.locator(".entries tbody tr").evaluate_all(SEEN))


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


def test_one_tap_finds_the_corrected_entries_of_a_long_month(page: Page):
    visit(page, SEPTEMBER)
    page.locator("#corrections a:visible").click()
    assert seen(page) == ["n019"]
    page.locator("#n019 summary").click()
    expect(page.get_by_text("摘要写错")).to_be_visible()


def test_an_owners_bars_add_up_to_that_owners_entries(page: Page):
    visit(page, f"{SEPTEMBER}#owner-1")
    expect(page.locator(".owner.chosen")).to_be_visible()
    bars = page.locator("a[data-only]:visible b").all_inner_texts()
    press(page, "支出")

    assert sum(Decimal(bar.replace(",", "")) for bar in bars) == total(page, "out") > 0
    expect(page.locator("[data-role=expense]:visible")).to_contain_text(f"{total(page, 'out'):,}")


def test_the_table_is_whole_for_a_screen_reader_on_paper_and_without_script(page: Page, browser: Browser):
    visit(page, SEPTEMBER)
    filed = [f"n{number:03}" for number in range(1, 43)]
    assert page.locator("#bill tbody").get_by_role("cell").count() == 42 * 12
    press(page, "收入")
    page.emulate_media(media="print")
    assert seen(page) == filed
    with browser.new_context(viewport=SCREEN, java_script_enabled=False) as context:
        plain = context.new_page()
        plain.goto(page.url)
        assert seen(plain) == filed


def test_the_months_script_is_requested_while_the_styles_are_on_the_way(page: Page):
    page.route("**/assets/cunwu.*.css", lambda route: None)

    with page.expect_request("**/assets/bill.*.js") as requested:
        page.goto(SEPTEMBER, wait_until="commit")

    assert requested.value.resource_type == "script"


@pytest.mark.parametrize(
    ("row", "expected", "untold"),
    [("n002", "支出 800.00 元", "王"), ("n003", "不计收支", "支出"), ("n005", "退回或冲销 30 元", "800")],
)
def test_a_shared_row_names_nobody_and_keeps_its_caveat(page: Page, row: str, expected: str, untold: str):
    visit(page, f"{MIXED}#{row}")
    picture, text = shared(page)

    assert expected in text
    assert untold not in text + picture.words


def test_a_chosen_group_has_only_its_own_entries_until_the_reader_goes_back(page: Page):
    visit(page, GROUPS)
    payments = page.locator("#bill tr.went:visible")

    page.locator(".owners").get_by_text("37组", exact=True).click()
    expect(payments).to_have_count(1)
    expect(payments).to_contain_text("37.00")

    page.go_back()
    expect(payments).to_have_count(40)
