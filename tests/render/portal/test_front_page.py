"""The county's and a township's page say how far villages have published, the rates, and what is new."""

from __future__ import annotations

import json
import re
from dataclasses import replace
from datetime import date
from pathlib import Path

import pytest

from generator.core.config.county_config import load_config
from generator.core.language import _, use_language
from generator.publish.builder.summarise_village import summary_details
from generator.render.portal.downloads_page import NO_DOWNLOADS
from generator.render.portal.front_page import front_news
from generator.render.portal.portal_site import portal_plan
from generator.render.portal.starting_points import starting_points
from generator.render.portal.village_news import progress_note
from generator.render.portal.village_table import stale_notice
from generator.render.village.entitlement.headline_rates import headline_rates
from generator.render.village.home_money import home_money
from generator.render.village_summaries import SummaryCache, VillageSummary, pack_summary
from tests.support.languages import speak
from tests.support.pages.corrections import RIGHT, Corrections
from tests.support.pages.drawing import SmallCounty, draw, file_at, ledger, open_village
from tests.support.pages.parsing import Parsed
from tests.support.pages.portal import RENDERER, drawn
from tests.support.pages.summaries import packed
from tests.support.sample import ROOT

SEPTEMBER = {"entity": "村集体", "period": "2026-09", "until": "2026-09-30"}
BOOKS = SEPTEMBER | {"income": "1", "expense": "2", "closing": "3"}
RATES = "编号,项目,对象,标准,单位,文件,咨询\n1,高龄津贴,九十岁,100.00,月,1号,民政局\n"


def summarised(book, site) -> VillageSummary:
    return VillageSummary(pack_summary(book.village, summary_details(book, site)), SummaryCache())


def corrected(url: str, day: str) -> dict[str, str]:
    return {"url": url, "record": url, "title": "", "day": day, "commit": day, "text": ""}


@pytest.mark.parametrize(
    ("books", "year", "note"),
    [
        ([BOOKS], 2026, "账目公开到9月 · 10月14日更新"),
        ([BOOKS], 2027, "账目公开到2026年9月 · 2026年10月14日更新"),
        ([BOOKS | {"until": "2026-09-12"}], 2026, "账目公开到9月12日 · 10月14日更新"),
        ([], 2026, "10月14日更新"),
    ],
)
def test_a_village_s_line_claims_no_more_than_its_books_cover(books, year: int, note: str):
    assert progress_note(packed(books=books, year=year, updated="2026-10-14").details) == note


def test_a_county_of_one_ledger_shows_it_and_nothing_empty_held_back_or_withheld(county: SmallCounty):
    county.put("finance/2026-09.csv", ledger("2,租金,村集体,银行,租赁收入,300.00,,"))
    county.put("notice/2026-10-12.yaml", "标题: 停水\n日期: 不知道\n")
    county.register(
        "财务收支,2026-09,1,公开,报账员,监委会,2026-10-08,2026-10-09,2026-10-30,公开栏,",
        "通知公告,2026-10-12,1,公开,文书,监委会,2026-10-09,2026-10-09,2026-10-30,公开栏,",
    )
    book = county.book()
    site = draw(book)
    villages, titles = [summarised(book, site)], {"liuhe": json.loads(file_at(site, "search/titles.json"))}
    front = Parsed(drawn(book.config, villages, titles.get))

    assert front.texts("h2") == ["村和社区", str(_("Something looks wrong?"))]
    assert front.texts("td")[0] == "9月30日"
    assert {url for url in front.values("href") if "liuhe" in url} == {"liuhe/", "liuhe/finance/2026-09/"}
    for group in ("front", "township yunxi"):
        assert "liuhe/finance/" in drawn(book.config, villages, titles.get, group)
        assert "liuhe/finance/" not in drawn(book.config, villages, titles.get, group, [book.village])


def test_a_county_without_records_has_no_heading_for_recent_ones(county: SmallCounty):
    book = county.book(date(2025, 9, 20))

    assert "最近公开" not in drawn(book.config, [summarised(book, draw(book))], {}.get)


def test_a_village_that_owes_nothing_yet_is_not_named_among_the_late(county: SmallCounty):
    book = county.book(date(2025, 9, 20))
    page = drawn(book.config, [summarised(book, draw(book))], {}.get, "township yunxi")

    assert "柳河村" in page
    assert "柳河村" not in page.partition("没有按时公开的")[2]


def test_a_township_s_card_has_a_line_for_each_sum_in_the_village_s_words(config):
    books = [BOOKS, BOOKS | {"entity": "组级集体", "closing": "40"}]
    page = Parsed(drawn(config, [packed(slug="a", township="t", books=books)], {}.get, "township t"))

    assert page.texts("dt") == ["村集体", "村民小组", "2026年9月收入", "2026年9月支出"]
    assert page.texts("dd") == ["3 元", "40 元", "2 元", "4 元"]


@pytest.mark.parametrize(("count", "folds"), [(15, 0), (16, 2)])
def test_townships_are_folded_where_their_villages_would_push_the_news_away(config, count: int, folds: int):
    summaries = [packed(slug=f"v{n}", name="甲村", township=f"t{n % 2}") for n in range(count)]

    assert drawn(config, summaries, {}.get).count("<section><details>") == folds


def test_of_300_villages_only_the_three_latest_postings_and_corrections_are_named(config):
    pages = [["a/", "账", "2026-10-09", "ab"], ["b/", "通知", "2026-10-09", "cd"], ["held/", "账", "", ""]]
    news = [corrected(url, "2026-10-19") for url in ("held/", "", "b/", "b/")]
    summaries = [packed(slug=f"t{n}", kind="township", township=f"t{n}") for n in range(20)]
    summaries += [
        packed(slug=f"v{n:03}", name="甲村", township=f"t{n % 20}", books=[BOOKS], news=news * (n == 7))
        for n in range(300)
    ]
    page = drawn(config, summaries, lambda _slug: {"name": "甲村", "pages": pages})

    named = [url for url in Parsed(page).values("href") if url.startswith("v")]
    assert named == ["v007/b/", "v299/a/", "v298/a/", "v297/a/"]
    assert len(page.encode()) < 8_500


@pytest.mark.parametrize(
    ("rate", "expected"), [("50.00", [("50", True)]), ("100.00", [("100", False)]), ("待定", [])]
)
def test_a_scheme_shows_its_lowest_rate_unless_the_table_is_held_back(county: SmallCounty, rate, expected):
    county.write(
        "content/_county/subsidy_standard/2026.csv", f"{RATES}2,高龄津贴,八十岁,{rate},月,1号,民政局\n"
    )
    office = open_village(county.book().config, "county")

    assert [(rate.lowest, rate.has_higher) for rate in headline_rates(office)] == expected


def test_the_county_s_rates_stand_on_its_own_page_the_front_page_and_a_township_s(config):
    office = open_village(config, "county")
    site = draw(office)
    summaries = [summarised(office, site), packed(slug="a", name="甲村", township="t")]
    pages = [drawn(config, summaries, {}.get, group) for group in ("front", "township t")]

    for page in (*pages, site.pages[0].content.partition('class="card others"')[0]):
        rows = {"耕地地力保护补贴 每亩 110 元", "高龄津贴 每月 50 元起", "公益林管护补助 每亩 15.75 元"}
        assert rows <= set(Parsed(page).texts("a"))


def test_starting_points_are_pages_that_exist_and_only_a_demonstration_has_them(config, books, sites):
    book, site = books["qingshi"], sites["qingshi"]
    starts = summary_details(book, site).starts
    real = replace(book, config=replace(config, settings=replace(config.settings, is_demo=False)))

    assert starts["home"] == "qingshi/"
    assert {url.partition("#")[0] for url in starts.values()} <= {page.url for page in site.pages}
    assert summary_details(real, site).starts == {}


def test_the_tour_stays_in_the_village_with_most_to_show(config):
    summaries = [
        packed(slug="a", name="甲村", township="t", starts={"home": "a/", "correction": "a/1/"}),
        packed(slug="b", name="乙村", township="u", starts={"home": "b/"}, counts={"on-time": 1}),
    ]
    page = Parsed(drawn(config, summaries, {}.get))

    assert page.texts("a")[0] == "从乙村看起"
    assert ("a", {"href": "b/"}) in page.tags
    assert "a/1/" not in page.values("href")


def test_the_front_page_leads_with_records_in_its_own_language():
    config = load_config(ROOT)
    rates = [rate._asdict() for rate in headline_rates(open_village(config, "county"))]
    summaries = [
        packed(slug="county", name="示范县", township="", kind="county", rates=rates),
        packed(slug="a", name="甲村", township="t", starts={"home": "a/", "bill": "a/1/"}),
        packed(slug="b", name="Willow", township="t", starts={"home": "b/"}),
    ]

    def leads() -> tuple[str, list[bool]]:
        news = front_news(summaries, {}.get, lambda _name, villages, make: make(villages))
        return news["starts"]["home"], [rate.name.isascii() for rate in news["rates"]]

    assert leads() == ("a/", [False] * 3)
    with use_language(config.languages[1]):
        assert leads() == ("b/", [True] * 3)


def test_the_county_s_page_says_what_changed_and_leads_to_the_row(tmp_path: Path):
    county = Corrections(tmp_path)
    county.put(*RIGHT)
    county.records.commit("2026-10-12")
    book = county.book()
    site = draw(book)
    titles = {"liuhe": json.loads(file_at(site, "search/titles.json"))}

    front = drawn(book.config, [summarised(book, site)], titles.get)

    assert "办公用品 柳河村 · 10月12日 308 元 原为 380 元" in Parsed(front).texts("a")
    assert "liuhe/finance/2026-09/#n" in front
    assert starting_points(book)["correction"] in Parsed(front).values("href")


def with_balance(slug: str, amount: str = "5", until: str = "2026-09-30", **fields) -> VillageSummary:
    return packed(slug=slug, name=slug, township="t", year=2026, balance=[amount, "元", until, {}], **fields)


def test_the_table_ranks_nobody_and_an_early_village_makes_no_other_look_late(config):
    summaries = [
        with_balance("a", "20"),
        with_balance("b", "30", "2026-10-12"),
        with_balance("c", "0"),
        with_balance("d", "10", "2026-08-31"),
        with_balance("e", "40", closed=True),
    ]
    page = drawn(config, summaries, {}.get)

    assert [text for text in Parsed(page).texts("b") if "元" in text] == ["20 元", "30 元", "0 元", "10 元"]
    assert set(re.findall(r'chip due">([^<]*)', page)) == {"账目公开到8月31日", "8月31日"}
    assert "共 4 个，3 个的账目已公开到9月30日" in Parsed(page).texts("span")


def test_a_village_that_was_not_built_shows_no_balance_and_is_not_counted_as_behind(county: SmallCounty):
    book = county.book()
    summaries = [with_balance("a"), with_balance("liuhe", "777")]

    page = drawn(book.config, summaries, {}.get, unbuilt=[book.village])

    assert "777" not in page
    assert "已公开到" not in page
    assert stale_notice() in Parsed(page).texts("td")


@pytest.mark.parametrize(
    "later",
    [
        {"2026-09": "2026-09-03,修路,,不详"},
        {"2026-08--other": "2026-08-03,修路,,不详", "2026-09": "2026-09-03,修路,,不详"},
    ],
    ids=["held back", "partly counted"],
)
def test_a_balance_keeps_the_notices_of_the_village_s_home_in_each_language(county: SmallCounty, later):
    speak(county.root, "zh-Hans", "en")
    for stem, rows in {"2026-08": "2026-08-01,期初余额,900,\n2026-08-03,修路,,200", **later}.items():
        county.put(f"finance/{stem}.csv", f"日期,摘要,收入,支出\n{rows}\n")
    book = county.book()
    summary = summarised(book, draw(book))

    english = book.config.languages[1]
    for language, balance, september in ((None, "700 元", "9月"), (english, "¥700.00", "September")):
        with use_language(language):
            notices = home_money(book, "finance").notes
            cells = Parsed(drawn(book.config, [summary], {}.get)).texts("td")
        assert notices
        assert cells[1 : len(notices) + 2] == [balance, *notices]
        assert sum(september in cell for cell in cells) == 1


def test_overdue_accounts_are_marked_at_their_date_without_a_sentence(county: SmallCounty):
    county.put("finance/2026-08.csv", "日期,摘要,收入,支出\n2026-08-01,期初余额,900,\n2026-08-03,修路,,200\n")
    book = county.book()

    page = Parsed(drawn(book.config, [summarised(book, draw(book))], {}.get))

    assert page.texts("td") == ["8月31日 此后的逾期未公开", "700 元", "逾期 补贴发放、专项资金等"]


def test_a_township_shows_a_later_statement_s_balance_as_the_county_does(config):
    village = with_balance("a", "777", books=[BOOKS | {"period": "2026-06", "until": "2026-06-30"}])

    assert Parsed(drawn(config, [village], {}.get, "township t")).texts("b") == ["777 元"]


@pytest.mark.parametrize(("count", "is_rebuilt"), [(2, True), (101, False)])
def test_a_new_balance_rebuilds_the_county_s_page_only_if_it_is_shown_there(config, count, is_rebuilt):
    def inputs(amount: str) -> str:
        summaries = [with_balance(f"v{number}", amount) for number in range(count)]
        _site, groups = portal_plan(config, [], summaries, RENDERER, {}.get, NO_DOWNLOADS, {})
        return repr(next(group.inputs for group in groups if group.name == "front"))

    assert (inputs("1") != inputs("2")) is is_rebuilt


def test_a_village_without_accounts_says_so_in_its_own_row_of_the_desktop_table(config):
    summaries = [packed(slug="a", name="甲村", township="t", books=[BOOKS]), packed(slug="b", township="t")]

    rows = drawn(config, summaries, {}.get).partition('href="b/"')[2].partition("</tbody>")[0]

    own_row, _end, further_rows = rows.partition("</tr>")
    assert "还没有公开的账" in own_row
    assert "<tr>" not in further_rows
