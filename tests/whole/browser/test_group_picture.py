"""发到群里: one tap gives a picture and a text that say what the page says."""

from __future__ import annotations

import csv
import json
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page

from generator.check.check_village import check_village
from generator.core.config.county_config import load_config
from generator.core.git.queries import NO_VERSIONS
from generator.core.language.embedded_messages import file_with_chinese_messages
from generator.desk.pages.board.group_message import group_message
from generator.desk.pages.board.loudspeaker import spoken_figures
from generator.read.folders.find_files import walk_county
from generator.read.package_reader import PackageReader
from generator.render.answers.village_answers import lead_answer, village_answers
from generator.render.data.village_data import village_data
from tests.support.browser.axe import violations_of_whole
from tests.support.browser.browsing import PHONE
from tests.support.browser.passing_on import WATCH_PEN, Picture, shared
from tests.support.pages.parsing import Parsed
from tests.support.sample import AS_OF, ROOT

LEDGER = "qingshi/finance/2026-09/"
# Draws each answer of search that has remarks; returns those with what is copied, heard and drawn of them.
PASS_ON = """async () => {
  const make = (tag, kind, parent, text) => {
    const part = Object.assign(document.createElement(tag), { className: kind, textContent: text || "" });
    return parent ? parent.appendChild(part) : part;
  };
  const cards = cunwuCards({}, () => "", make), told = [];
  HTMLCanvasElement.prototype.toDataURL = () => "";  // only the words matter, and encoding takes long
  window.fetch = (own => url => /json/.test(url) ? own(url) : Promise.reject())(fetch);
  for (const answer of (await (await fetch("answers.json")).json()).filter(one => one.remarks)) {
    const card = document.querySelector("article").appendChild(cards.cardOf(answer));
    const button = card.querySelector("button"), points = await cunwuPoints.shared(button);
    cunwuPicture({ ...points, address: "" });
    const picture = drawn.splice(0).map(one => one[0]).join("");
    told.push([answer.remarks, [cunwuPoints.text(points), cunwuPoints.heard(button).join("")]]);
    told.push([answer.remarks, [picture]]);
    card.remove();
  }
  return told;
}"""


@pytest.fixture
def page(browser: Browser) -> Iterator[Page]:
    permissions = ["clipboard-read", "clipboard-write"]
    with browser.new_context(viewport=PHONE, permissions=permissions, service_workers="block") as context:
        context.add_init_script(WATCH_PEN)
        yield context.new_page()


def own_address(page: Page) -> str:
    return str(page.locator("footer .cw-code p").first.text_content())


@pytest.mark.soak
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


@pytest.mark.soak
def test_every_kind_of_page_passes_on_its_own_answer(page: Page, address: str):
    for url, figure in (
        ("qingshi/year/2026/", "2026年"),
        ("qingshi/debts/2026Q3/", "137,800 元"),
        ("qingshi/distribution/2025/", "50 元"),
        ("qingshi/notice/2026-08-03--water/", "停水"),
        ("qingshi/calendar/", "公开日历"),
    ):
        page.goto(address + url)
        sentences = page.locator("[data-sentence]").all_text_contents()[:1]
        picture, text = shared(page)

        assert (picture.misfits, picture.address) == ([], own_address(page)), url
        assert all(words in text for words in (*sentences, figure, own_address(page))), url
        assert figure.replace(" ", "") in picture.words, url


@pytest.mark.soak
@pytest.mark.parametrize("url", ["households/qingxi/", "qingxi/"])
def test_a_township_passes_on_each_village_s_balance_with_its_day(page: Page, address: str, url: str):
    page.goto(address + url)
    page.wait_for_selector(".accounts")
    picture, text = shared(page)

    assert picture.misfits == []
    assert "青石村" in picture.words
    assert "66.9万元" in picture.words
    assert "青石村（截至2026年9月30日" in text
    assert "账上还有 66.9 万元" in text
    assert "不排名次" in text


@pytest.mark.soak
def test_the_newest_bill_passes_on_the_address_that_its_year_keeps(page: Page, address: str):
    page.goto(address + "qingshi/year/")
    picture, text = shared(page)

    assert picture.address == own_address(page) + "2026/"
    assert text.endswith("qingshi/year/2026/")


def test_a_list_on_display_is_passed_on_without_any_name(page: Page, address: str):
    source = ROOT / "content_private/qingxi/qingshi/subsidy/2026Q3--elderly.csv"
    names = [row[2] for row in list(csv.reader(source.read_text("utf-8").splitlines()))[1:]]
    page.goto(address + "qingshi/subsidy/2026Q3--elderly/")
    assert names[0] in page.content()
    picture, text = shared(page)

    assert [name for name in names if name in picture.words + text] == []
    assert "高龄津贴" in picture.words


@pytest.mark.soak
def test_a_list_is_passed_on_with_the_site_s_address_and_not_the_browser_s(page: Page, address: str):
    path = "qingshi/subsidy/2026Q3--elderly/"
    page.goto(address)
    site = page.locator("link[rel=canonical]").get_attribute("href")
    page.goto(address + path)
    picture, text = shared(page)

    assert picture.address == f"{site}{path}" != page.url
    assert text.endswith(picture.address)


@pytest.mark.soak
def test_a_day_that_has_passed_is_in_no_picture(page: Page, address: str):
    page.goto(address + LEDGER)
    page.evaluate("document.querySelector('[data-today]').setAttribute('datetime', '2026-10-31')")
    words = shared(page)[0].words

    assert ("10月26日" in words, "10月25日起" in words, "10月31日制图" in words) == (False, True, True)


@pytest.mark.soak
def test_a_phone_without_clipboard_copies_and_one_that_can_pass_on_gets_the_picture(page: Page, address: str):
    page.add_init_script("""Object.defineProperty(navigator, 'clipboard', {value: undefined});
        navigator.canShare = () => true;
        navigator.share = what => { window.passed = what.files[0].type; return Promise.resolve(); };""")
    page.goto(address + LEDGER)
    shared(page)
    page.get_by_role("button", name="复制文字").click()
    page.get_by_role("button", name="转发").click()

    assert (page.get_by_text("已复制").count(), page.evaluate("window.passed")) == (1, "image/png")


def add_picture_scripts(page: Page) -> None:
    for name in ("qr.js", "picture.js"):
        source = (ROOT / "generator/render/mkdocs/theme/assets" / name).read_bytes()
        page.add_script_tag(content=file_with_chinese_messages(source, ".js").decode())


@pytest.mark.soak
def test_long_texts_and_huge_or_negative_figures_fit(page: Page):
    add_picture_scripts(page)
    huge = "-999,990,000,000.07 元"
    crowded = {
        "title": "很长的村名" * 20,
        "heading": "账上还有",
        "figure": "-9,999.9 亿元",
        "below": [huge, "截至2026年9月30日"],
        "tiles": [{"label": "收入" * 9, "figure": huge, "tone": tone} for tone in ("in", "out")],
        "linesTitle": "最大的几笔" * 9,
        "lines": [{"label": "很长的摘要" * 20, "figure": figure} for figure in (huge, "字" * 40, "")],
        "days": [{"when": "10月25日以前", "text": "很长的通知" * 20}] * 9,
        "source": "很长的表名" * 20,
        "today": "2026年10月20日",
        "isDemo": True,
    }
    for more in (
        {},
        {"sentences": ["很长的话 1,234.56 元，" * 90], "remarks": ["未计入。"]},
        {"text": "x" * 4000},
    ):
        picture = Picture.of(page, page.evaluate("cunwuPicture", crowded | more))

        assert picture.misfits == []
        assert all(words in picture.words for words in ("-9,999.9亿元", *more.get("remarks", ())))
        assert picture.words.count("1,234.56元") == 90 * ("sentences" in more)


def test_the_heading_of_the_days_keeps_to_one_line_beside_their_number(page: Page):
    add_picture_scripts(page)
    days = [{"when": "2月28日截止", "text": "缴费"}] * 19
    page.evaluate("cunwuPicture", {"title": "杨湾村", "days": days, "today": "2026年12月27日"})

    assert "从2026年12月27日起，记住这几天" in page.evaluate("drawn.map(one => one[0])")


@pytest.mark.soak
def test_a_meeting_s_resolution_is_passed_on_once(page: Page, address: str):
    page.goto(address + "qingshi/meeting/2026-06-26/")
    resolution = page.inner_text("[data-text]").rstrip("。")
    _picture, text = shared(page)

    assert text.count(resolution) == 1
    assert "决议：" in text


@pytest.mark.soak
def test_without_scripts_neither_button_is_shown(browser: Browser, address: str):
    with browser.new_context(viewport=PHONE, java_script_enabled=False) as context:
        page = context.new_page()
        page.goto(address + LEDGER)
        buttons = page.locator("[data-listen], [data-share]").all()

        assert [button.is_visible() for button in buttons] == [False, False]


@pytest.mark.soak
def test_the_desk_sends_the_same_text_and_picture_as_the_page(page: Page, address: str, sample: Path):
    config = load_config(sample)
    (village,) = (village for village in walk_county(config).villages if village.slug == "qingshi")
    data = village_data(
        check_village(PackageReader(config).read_package(village), config, AS_OF), config, NO_VERSIONS
    )
    for item in ("finance", "notice", "subsidy"):
        resource = data.items[item][-1]
        page.goto(address + data.resource_url(resource))
        picture, text = shared(page)
        message = group_message(data, resource, own_address(page))
        at_the_desk = Picture.of(page, page.evaluate("cunwuPicture", json.loads(message.points)))

        assert (message.text, at_the_desk.texts) == (text, picture.texts), item
        assert 200 <= len(message.loudspeaker) <= 240 if item == "finance" else not message.loudspeaker


@pytest.mark.soak
def test_a_note_reaches_every_outlet_whole(page: Page, address: str, sample: Path):
    config = load_config(sample)
    (village,) = (village for village in walk_county(config).villages if village.slug == "qingshi")
    data = village_data(
        check_village(PackageReader(config).read_package(village), config, AS_OF), config, NO_VERSIONS
    )
    page.goto(address + "qingshi/search/#q=村里欠了多少钱")
    page.locator("[data-sentence]").first.wait_for(state="attached")
    shared(page)
    passed_on = page.evaluate(PASS_ON)
    answers = [answer for answer in village_answers(data) if answer.remarks]
    assert {answer.remarks for answer in answers} <= {tuple(remarks) for remarks, _outlets in passed_on}

    def text_at(url: str) -> str:
        return Parsed((sample / "site" / url / "index.html").read_text("utf-8")).text

    for resource in data.checked_village.package.resources:
        if (lead := lead_answer(data, resource)) and lead.remarks:
            message = group_message(data, resource, "")
            passed_on.append(
                (lead.remarks, [text_at(data.resource_url(resource)), message.text, message.points])
            )
            passed_on.append(
                ([spoken_figures(remark) for remark in lead.remarks], filter(None, [message.loudspeaker]))
            )
    passed_on += [
        (answer.remarks[:1], [text_at(answer.url)])
        for answer in answers
        if answer.name.split("@")[0] == "year"
    ]

    def bare(text: str) -> str:
        return "".join(text.replace("\u2060", "").split())

    pairs = [(remark, text) for remarks, outlets in passed_on for text in outlets for remark in remarks]
    assert pairs
    assert [pair for pair in pairs if bare(pair[0]) not in bare(pair[1])] == []


@pytest.mark.soak
def test_an_answer_that_search_has_drawn_is_passed_on_with_its_table_s_address(page: Page, address: str):
    page.goto(address + "qingshi/search/#q=村里欠了多少钱")
    sentence = page.locator("[data-sentence]").first.inner_text()
    picture, text = shared(page)

    assert (sentence in text, "13.8万元" in picture.words) == (True, True)
    assert picture.address.endswith("/qingshi/debts/2026Q3/")


@pytest.mark.soak
def test_the_panel_is_accessible_in_light_and_dark(page: Page, address: str):
    page.goto(address + "qingshi/notice/2026-08-03--water/")
    shared(page)
    for scheme in ("light", "dark"):
        page.emulate_media(color_scheme=scheme)
        assert violations_of_whole(page) == []


@pytest.mark.soak
def test_an_old_month_s_picture_dates_its_balance_and_the_coming_days(page: Page, address: str):
    page.goto(address + "qingshi/finance/2025-10/")
    picture, _text = shared(page)

    assert picture.misfits == []
    for words in (
        "2025年10月财务收支当时账上有64.7万元10月31日账上有",
        "二组机耕道塌方清理",
        "从2026年10月20日起，记住这几天",
    ):
        assert words in picture.words


@pytest.mark.soak
def test_a_year_s_picture_prints_its_exact_spending_once(page: Page, address: str):
    page.goto(address + "qingshi/year/")
    picture, text = shared(page)

    assert picture.words.count("447,634.60") == 1
    assert "447,634.60" in text
    assert "2026年1至9月" in picture.words
