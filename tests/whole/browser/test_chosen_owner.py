"""A chosen owner governs a month's page, and a corrected month is printed as compactly as any other."""

from __future__ import annotations

import io
from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page, expect
from pypdf import PdfReader

from tests.support.browser.browsing import hosted
from tests.support.browser.passing_on import VOICE, WATCH_PEN, heard, shared
from tests.support.build.sample_site import build
from tests.support.git.recording import Records
from tests.support.languages import speak
from tests.support.pages.corrections import LINE
from tests.support.pages.drawing import REGISTER, TOWNSHIP, VILLAGE
from tests.support.sample import copy_sample

HEAD = "日期,摘要,主体,账户,类别,收入,支出\n"
# April is missing and May lacks the third group, so May leaves its money out. It spends that money in June.
SPRING = {
    "03": ("村委会,基本户,上月结转,20000,", "三组,代管户,上月结转,50,"),
    "05": ("村委会,基本户,上月结转,20000,",),
    "06": ("村委会,基本户,上月结转,20000,", "三组,代管户,上月结转,50,", "三组,代管户,办公费,,50"),
}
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
    for month, rows in SPRING.items():
        lines = (f"2026-{month}-01,{row.split(',')[2]},{row}\n" for row in rows)
        records.write(f"{folder}/finance/2026-{month}.csv", HEAD + "".join(lines))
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
        context.add_init_script(WATCH_PEN + VOICE)
        yield context.new_page()


def choose(page: Page, owner: str, url: str = MONTH) -> None:
    page.goto(url)
    page.locator(".owners").get_by_text(owner, exact=True).click()
    expect(page.locator(".owner.chosen")).to_contain_text(owner)


def test_speech_has_the_figures_of_the_chosen_owner_alone(page: Page):
    choose(page, "二组")

    text = "".join(heard(page))

    for words in ("二组", "收入两千四百元", "支出九百元", "七千五百元", "修晒坝"):
        assert words in text
    assert "电费" not in text
    assert "万" not in text


def test_the_shared_text_and_picture_are_the_chosen_owners(page: Page):
    choose(page, "二组")

    picture, text = shared(page)

    for words in ("二组", "7,500", "2,400", "修晒坝"):
        assert words in picture.words
        assert words in text
    assert "电费" not in text + picture.words
    assert picture.address.endswith(f"{MONTH}#owner-3")
    assert picture.misfits == []


def test_only_the_owner_of_a_corrected_row_has_a_count(page: Page):
    choose(page, "二组")
    expect(page.locator(".changed:visible")).to_have_count(0)

    choose(page, "村委会")
    page.locator(".changed:visible").click()
    expect(page.locator("#bill tr.went:visible")).to_contain_text(["付电费"])


def test_a_jump_leads_to_the_owners_own_card_or_is_hidden(page: Page):
    choose(page, "村委会")
    page.locator(".month-jumps a:visible").click()
    expect(page.locator("[data-card]:visible")).to_be_in_viewport()
    assert page.url.endswith("#owner-1")

    choose(page, "一组")
    expect(page.locator(".month-jumps")).to_be_hidden()


def test_a_jump_leads_to_a_groups_own_bars(page: Page):
    choose(page, "二组")

    page.locator(".month-jumps a:visible").click()

    expect(page.locator("[data-card]:visible")).to_be_in_viewport()
    expect(page.locator("[data-card]:visible")).to_contain_text("维修养护")
    assert page.url.endswith("#owner-3")


def test_an_absent_groups_picture_calls_its_figure_the_last_published_one(page: Page):
    choose(page, "三组", "liuhe/finance/2026-05/")

    picture, _text = shared(page)

    assert "最近一次公开的结余" in picture.words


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


def test_the_owners_script_is_loaded_only_for_a_choice(page: Page):
    requested: list[str] = []
    page.on("request", lambda request: requested.append(request.url))

    page.goto(MONTH, wait_until="networkidle")
    expect(page.locator(".owners [aria-current=true]")).to_have_text("合计")
    assert not any("/owners." in url for url in requested)

    choose(page, "二组")
    assert any("/owners." in url for url in requested)


def test_an_owners_sum_is_shown_even_if_the_owners_script_cannot_be_loaded(page: Page):
    page.route("**/assets/owners.*", lambda route: route.abort())
    page.goto(MONTH)

    page.locator(".owners").get_by_text("二组", exact=True).click()

    expect(page.locator(".owner:visible [data-role=closing]")).to_contain_text("7,500.00")
    expect(page.locator(".owners [aria-current=true]")).to_have_count(0)


def test_the_home_page_chooses_the_groups(page: Page):
    page.goto("liuhe/")

    page.get_by_role("link", name="其中各组的").click()

    expect(page.locator(".owner.chosen")).to_be_visible()
    expect(page.locator("[data-role=closing]:visible")).to_contain_text("7,600.00")
    expect(page.locator("#bill tr.went:visible")).to_have_count(2)


def test_a_correction_is_printed_across_its_row_and_takes_no_further_page(page: Page):
    page.goto(MONTH)
    page.locator(".entries tr[data-r]").first.wait_for(state="attached")

    corrected = PdfReader(io.BytesIO(page.pdf(format="A4")))
    expect(page.locator("tr.history")).to_have_count(0)
    page.locator(".life").evaluate_all("histories => histories.forEach(one => one.remove())")
    uncorrected = PdfReader(io.BytesIO(page.pdf(format="A4")))

    assert len(corrected.pages) == len(uncorrected.pages)
    lines = "\n".join(page.extract_text() for page in corrected.pages).replace(" ", "").splitlines()
    assert sum("两个数字写反了" in line for line in lines) == 1
