"""A month's bill on a small phone: the first screen, filters, folds, links to rows, and sharing one."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.support.browser.browsing import CHROMIUM, FLAGS, hosted
from tests.support.browser.passing_on import WATCH_PEN, shared
from tests.support.build.sample_site import build
from tests.support.git.recording import Records
from tests.support.languages import speak
from tests.support.pages.drawing import TOWNSHIP, VILLAGE
from tests.support.sample import copy_sample

SCREEN = {"width": 360, "height": 740}
SEPTEMBER, MIXED, LONG = "qingshi/finance/2026-09/", "liuhe/finance/2026-08/", "liuhe/finance/2026-09/"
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
POINTS = """\
编号,日期,户号,项目,事由,得分,扣兑,结余,审定
J-0001,2026-01-01,QS-1-003,期初,原有,,,135,
J-0002,2026-03-01,QS-1-003,义务劳动,清沟,10,,145,小组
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
    """Return a demonstration in two languages whose September was corrected, with two odd months beside."""
    speak(copy_sample(root, "qingxi/qingshi", items=("finance", "petitions")), "zh-Hans", "en")
    records, file = Records(root), "content/qingxi/qingshi/finance/2026-09.csv"
    right = (root / file).read_text("utf-8")
    (root / file).unlink()
    records.write(file, right.replace("公厕疏通", "公厕清扫"))
    records.write("content/yunxi/township.yaml", TOWNSHIP)
    records.write("content/yunxi/liuhe/village.yaml", VILLAGE)
    records.write("content/yunxi/liuhe/finance/2026-08.csv", HEAD + BY_ACCOUNT)
    records.write("content/yunxi/liuhe/points/2026.csv", POINTS)
    kinds = (["办公费,,2"] * 9 + ["租赁收入,7,"]) * 300
    rows = (f"2026-09-{n // 100 + 1:02},第 {n} 笔,银行,{kind}\n" for n, kind in enumerate(kinds))
    records.write("content/yunxi/liuhe/finance/2026-09.csv", HEAD + "".join(rows))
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


@pytest.mark.soak
def test_the_first_payment_of_a_corrected_month_is_whole_above_the_bottom_bar(page: Page):
    visit(page, SEPTEMBER)

    assert seen(page)[0] == "n005"
    for part in (".cw-demo", "#owners", "#corrections a", "[href='#went']", "#n005"):
        box = page.locator(part).first.bounding_box()
        assert 0 <= box["y"] <= page.locator(".cw-tabs").bounding_box()["y"] - box["height"], part


@pytest.mark.soak
def test_rows_are_marked_for_a_receipt_a_reply_and_a_correction(page: Page):
    visit(page, SEPTEMBER)
    marks = page.locator(":is(#n018, #n019, #n026) [data-mark]:visible")

    assert [mark.get_attribute("data-mark") for mark in marks.all()] == ["更正过 1 次", "有票据", "有答复"]


def test_the_rows_of_each_side_and_of_each_bar_add_up_to_its_figure(page: Page):
    visit(page, SEPTEMBER)
    for name, side in (("支出", "out"), ("收入", "in")):
        press(page, name)
        assert f"{total(page, side):,} 元" in page.locator(".adds:visible > div", has_text=name).inner_text()
    for bar in page.locator("#went a").all():
        bar.click()
        assert f"{total(page, 'out'):,}" == bar.locator("b").inner_text()


@pytest.mark.soak
def test_openings_are_listed_only_with_the_other_entries(page: Page):
    visit(page, SEPTEMBER)
    assert len(seen(page)) == 42 - 4
    press(page, "筛选")
    press(page, "其他")
    assert seen(page) == ["n001", "n002", "n003", "n004", "n016", "n017"]


def test_one_tap_finds_the_corrected_entries_of_a_long_month(page: Page):
    visit(page, SEPTEMBER)
    page.locator("#corrections a:visible").click()
    assert seen(page) == ["n019"]
    page.locator("#n019 summary").click()
    expect(page.get_by_text("摘要写错")).to_be_visible()


@pytest.mark.soak
def test_a_link_shows_a_row_that_is_folded_or_filtered_out(page: Page):
    visit(page, f"{SEPTEMBER}#r2")
    assert "n002" in seen(page)
    for hiding in (".sift >> text=收入", ".owners >> text=村委会"):
        page.locator(hiding).click()
        expect(page.locator("#n026")).to_be_hidden()
        page.goto(f"{SEPTEMBER}#n026")
        expect(page.locator("#n026.open")).to_be_in_viewport()


def test_an_owners_bars_add_up_to_that_owners_entries(page: Page):
    visit(page, f"{SEPTEMBER}#owner-1")
    expect(page.locator(".owner.chosen")).to_be_visible()
    bars = page.locator("a[data-only]:visible b").all_inner_texts()
    press(page, "支出")

    assert sum(Decimal(bar.replace(",", "")) for bar in bars) == total(page, "out") > 0
    expect(page.locator("[data-role=expense]:visible")).to_contain_text(f"{total(page, 'out'):,}")


@pytest.mark.soak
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


@pytest.mark.soak
def test_a_row_far_from_the_screen_is_laid_out_when_it_comes_near(page: Page):
    visit(page, LONG)
    is_laid_out = "cell => cell.checkVisibility({ contentVisibilityAuto: true })"
    far_cell = page.locator("#bill .lead", has_text="第 99 笔")
    assert not far_cell.evaluate(is_laid_out)

    far_cell.scroll_into_view_if_needed()

    page.wait_for_function(is_laid_out, arg=far_cell.element_handle())


@pytest.mark.soak
def test_a_screen_reader_has_the_rows_that_are_far_from_the_screen(browser: Browser, address: str):
    flags = [*FLAGS, "--force-renderer-accessibility"]
    with browser.browser_type.launch(executable_path=CHROMIUM, args=flags) as reading_aloud:
        page = reading_aloud.new_page(viewport=SCREEN)
        visit(page, address + SEPTEMBER)

        tree = page.context.new_cdp_session(page).send("Accessibility.getFullAXTree")

    assert sum(node["role"]["value"] == "cell" for node in tree["nodes"]) == 42 * 12


def test_the_months_script_is_requested_while_the_styles_are_on_the_way(page: Page):
    page.route("**/assets/cunwu.*.css", lambda route: None)

    with page.expect_request("**/assets/bill.*.js") as requested:
        page.goto(SEPTEMBER, wait_until="commit")

    assert requested.value.resource_type == "script"


@pytest.mark.soak
def test_a_ledger_of_one_entity_is_filtered_by_account(page: Page):
    visit(page, MIXED)
    press(page, "筛选")
    page.locator("[data-group='现金']").click()
    assert seen(page) == ["n004", "n005", "n006"]


@pytest.mark.soak
def test_a_narrow_bill_is_printed_large_and_its_marks_smaller(page: Page):
    visit(page, MIXED)
    page.emulate_media(media="print")
    row, mark = page.locator("#n003 .lead, #n003 .chip").evaluate_all(
        "parts => parts.map(part => parseFloat(getComputedStyle(part).fontSize))"
    )
    assert row >= 12 > mark


@pytest.mark.soak
def test_moved_rows_are_printed_in_the_order_of_their_file(page: Page):
    page.goto("liuhe/points/2026/")
    rows = f"({SEEN})([...document.querySelectorAll('tr[id]')])"
    page.evaluate(f"addEventListener('beforeprint', () => window.printed = {rows})")
    page.pdf()
    assert page.evaluate("printed") == ["nJ-0001", "nJ-0002"]
    assert page.evaluate(rows) == ["nJ-0002", "nJ-0001"]


@pytest.mark.soak
def test_a_file_in_order_of_accounts_is_read_by_day_by_size_or_as_it_is(page: Page):
    visit(page, MIXED)
    assert seen(page) == ["n005", "n002", "n006", "n003"]
    press(page, "筛选")
    press(page, "从大到小")
    assert seen(page) == ["n003", "n002", "n005", "n006"]
    press(page, "从大到小")
    press(page, "看整张表")
    assert seen(page) == [f"n00{number}" for number in range(1, 7)]


@pytest.mark.soak
def test_three_thousand_rows_are_filtered_whole_and_drawn_in_parts(page: Page):
    visit(page, LONG)
    press(page, "收入")

    assert page.locator("#went b").all_inner_texts() == ["5,400.00"]
    assert len(seen(page)) == 100
    assert page.locator("button.more").inner_text() == "已显示 100 条，共 300 条，再看 100 条"


@pytest.mark.soak
def test_any_month_is_offered_in_place(page: Page):
    visit(page, "qingshi/finance/2026-01/")
    page.get_by_role("link", name="换月份").click()
    page.locator(".periods").get_by_role("link", name="2026年9月", exact=True).click()

    page.wait_for_url(f"**/{SEPTEMBER}")


@pytest.mark.soak
def test_an_open_row_is_shared_with_its_own_address(page: Page):
    visit(page, SEPTEMBER)
    page.locator("#n026 summary").first.click()
    picture, text = shared(page)

    assert picture.misfits == []
    assert picture.address.endswith(f"{SEPTEMBER}#n026")
    for words in ("三组道路硬化第二次付款", "支出12,000.00元", "2026年9月18日"):
        assert words in picture.words
        assert words in text.replace(" ", "")
    assert "账上" not in text
    assert picture.words.startswith("青石村单笔账目三组道路硬化第二次付款")


@pytest.mark.soak
def test_an_open_row_shows_its_receipt_before_its_numbers(page: Page):
    visit(page, f"{SEPTEMBER}#n026")
    cells = (page.locator(f"#n026 [data-label={label}]") for label in ("票据", "备注", "凭证号"))
    receipt, remark, voucher = (cell.evaluate("cell => cell.offsetTop") for cell in cells)

    assert receipt < remark < voucher


@pytest.mark.soak
@pytest.mark.parametrize(
    ("row", "expected", "untold"),
    [("n002", "支出 800.00 元", "王"), ("n003", "不计收支", "支出"), ("n005", "退回或冲销 30 元", "800")],
)
def test_a_shared_row_names_nobody_and_keeps_its_caveat(page: Page, row: str, expected: str, untold: str):
    visit(page, f"{MIXED}#{row}")
    picture, text = shared(page)

    assert expected in text
    assert untold not in text + picture.words


@pytest.mark.soak
@pytest.mark.parametrize("has_scripts", [True, False])
def test_one_tap_shows_the_money_of_one_of_forty_groups(browser: Browser, address: str, has_scripts: bool):
    narrow = {"width": 320, "height": 568}
    with browser.new_context(
        viewport=narrow, java_script_enabled=has_scripts, service_workers="block"
    ) as context:
        page = context.new_page()
        page.goto(address + GROUPS)

        page.locator(".owners").get_by_text("37组", exact=True).click()

        balance = page.locator(".owner:visible [data-role=closing]")
        expect(balance).to_contain_text("963.00")
        expect(balance).to_be_in_viewport()
        assert page.evaluate("document.documentElement.scrollWidth") == 320


def test_a_chosen_group_has_only_its_own_entries_until_the_reader_goes_back(page: Page):
    visit(page, GROUPS)
    payments = page.locator("#bill tr.went:visible")

    page.locator(".owners").get_by_text("37组", exact=True).click()
    expect(payments).to_have_count(1)
    expect(payments).to_contain_text("37.00")

    page.go_back()
    expect(payments).to_have_count(40)


@pytest.mark.soak
def test_the_balance_chart_never_splits_a_long_amount(page: Page):
    page.goto("en/qingshi/finance/")
    amounts = page.locator(".trend p:first-child > *")
    heights = "all => all.map(one => one.offsetHeight)"
    one_line = amounts.evaluate_all(heights)

    amounts.evaluate_all("all => all.forEach(one => one.textContent = '¥111,278,654,420.99')")

    assert len(one_line) == 2
    assert amounts.evaluate_all(heights) == one_line
