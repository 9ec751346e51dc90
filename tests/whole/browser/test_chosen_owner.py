"""A chosen owner, filter or correction governs what a page shows and shares."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.support.browser.browsing import hosted
from tests.support.browser.passing_on import WATCH_PEN, shared
from tests.support.build.sample_site import build
from tests.support.git.recording import Records
from tests.support.languages import speak
from tests.support.pages.corrections import LINE
from tests.support.pages.drawing import REGISTER, TOWNSHIP, VILLAGE
from tests.support.sample import copy_sample

HEAD = "日期,摘要,主体,账户,类别,收入,支出\n"
JULY = """\
2026-07-01,上月结转,村委会,基本户,上月结转,20000,
"""
# The second group is the second owner in August, and the third in September.
AUGUST = """\
2026-08-01,上月结转,村委会,基本户,上月结转,20000,
2026-08-01,上月结转,二组,代管户,上月结转,6000,
"""
OFFICE = "".join(
    f"2026-09-{day:02},购买办公室用的打印纸和墨盒,村委会,基本户,办公费,,10\n" for day in range(2, 28)
)
SEPTEMBER = f"""\
2026-09-01,上月结转,村委会,基本户,上月结转,20000,
2026-09-01,上月结转,一组,代管户,上月结转,100,
2026-09-01,上月结转,二组,代管户,上月结转,6000,
{OFFICE}\
2026-09-28,付电费,村委会,基本户,水电费,,230
2026-09-28,收竹笋款,二组,代管户,经营收入,2400,
2026-09-29,修晒坝,二组,代管户,维修养护,,850
2026-09-29,清垃圾,二组,代管户,环境卫生,,50
"""
MONTH = "liuhe/finance/2026-09/"


@pytest.fixture(scope="module")
def address(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    root = tmp_path_factory.mktemp("owner") / "county"
    speak(copy_sample(root, "qingxi/qingshi", items=("notice",)), "zh-Hans", "en")
    records = Records(root)
    folder = "content/yunxi/liuhe"
    records.write("content/yunxi/township.yaml", TOWNSHIP)
    records.write(f"{folder}/village.yaml", VILLAGE)
    records.write(f"{folder}/finance/2026-07.csv", HEAD + JULY)
    records.write(f"{folder}/finance/2026-08.csv", HEAD + AUGUST)
    records.write(f"{folder}/finance/2026-09.csv", HEAD + SEPTEMBER.replace(",230", ",320"))
    records.write(f"{folder}/publications.csv", f"{REGISTER}{LINE}\n")
    records.commit("2026-10-09")
    records.write(f"{folder}/finance/2026-09.csv", HEAD + SEPTEMBER)
    records.commit("2026-10-18", "更正\n\n更正原因: 两个数字写反了\n")
    build(root)
    with hosted(root / "site") as base:
        yield base


@pytest.fixture
def page(browser: Browser, address: str) -> Iterator[Page]:
    screen = {"width": 360, "height": 740}
    with browser.new_context(viewport=screen, base_url=address, service_workers="block") as context:
        context.add_init_script(WATCH_PEN)
        yield context.new_page()


def choose(page: Page, owner: str, url: str = MONTH) -> None:
    page.goto(url)
    page.locator(".owners").get_by_text(owner, exact=True).click()
    expect(page.locator(".owner.chosen")).to_contain_text(owner)


def test_the_shared_text_and_picture_are_the_chosen_owners(page: Page):
    choose(page, "二组")

    picture, text = shared(page)

    for words in ("二组", "7,500", "2,400", "修晒坝"):
        assert words in picture.words
        assert words in text
    assert "电费" not in text + picture.words
    assert picture.address.endswith(f"{MONTH}#owner-3")
    assert picture.misfits == []


def test_the_choice_is_kept_across_months_even_if_one_lacks_the_owner(page: Page):
    choose(page, "Group 2", f"en/{MONTH}")
    page.set_viewport_size({"width": 1366, "height": 800})

    page.locator("a[rel=prev]").click()
    page.wait_for_url("**/2026-08/#owner-2")
    page.locator("a[rel=prev]").click()
    expect(page.get_by_text("has no separate figures in this period")).to_be_visible()
    page.get_by_role("link", name="Months").click()
    page.locator(".periods").get_by_role("link", name="September 2026").click()

    expect(page.locator(".owner.chosen")).to_contain_text("Group 2")


def test_an_owners_sum_is_shown_even_if_the_owners_script_cannot_be_loaded(page: Page):
    page.route("**/assets/owners.*", lambda route: route.abort())
    page.goto(MONTH)

    page.locator(".owners").get_by_text("二组", exact=True).click()

    expect(page.locator(".owner:visible [data-role=closing]")).to_contain_text("7,500.00")
    expect(page.locator(".owners [aria-current=true]")).to_have_count(0)


def test_a_filtered_month_is_shared_with_a_link_to_the_same_entries(page: Page):
    choose(page, "二组")
    page.get_by_role("button", name="维修养护").click()

    picture, text = shared(page)

    for words in ("二组", "维修养护", "合计850.00", "修晒坝"):
        assert words in picture.words
        assert words in text.replace(" ", "")
    assert [words for words in ("清垃圾", "7,500") if words in text + picture.words] == []
    assert picture.misfits == []

    page.goto("about:blank")
    page.goto(f"{MONTH}#{picture.address.partition('#')[2]}")
    expect(page.locator(".owner.chosen")).to_contain_text("二组")
    expect(page.locator(".entries .lead:visible")).to_have_text(["修晒坝"])


def test_back_returns_to_the_filter_and_the_open_entry(page: Page):
    page.goto(MONTH, wait_until="networkidle")
    page.get_by_role("button", name="水电费").click()
    page.locator(".entries summary", has_text="付电费").click()
    # A receipt is a link in the entry, as this one is.
    page.locator("tr.open").evaluate("row => row.cells[1].innerHTML = '<a href=../2026-08/>票据</a>'")
    page.get_by_role("link", name="票据").click()
    page.wait_for_url("**/2026-08/")

    page.go_back()

    expect(page.locator(".entries .lead:visible")).to_have_count(1)
    expect(page.locator("tr.open")).to_contain_text("付电费")


def test_an_entrys_history_has_no_heading_of_an_empty_column(page: Page):
    page.goto(MONTH)

    cell = page.locator("td:has(> .life)")

    assert cell.count() == 1
    assert cell.get_attribute("data-label") is None


def test_the_page_of_corrections_shares_the_correction(page: Page):
    page.goto("liuhe/corrections/")

    picture, text = shared(page)

    for words in ("320元", "230元", "两个数字写反了"):
        assert words in picture.words
        assert words in text
    assert picture.address.endswith("corrections/#c1")
    assert page.locator("#c1").count() == 1
