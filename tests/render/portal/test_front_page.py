"""The county's and a township's page say how far villages have published, the rates, and what is new."""

from __future__ import annotations

import json
import re

import pytest

from generator.core.language import _
from generator.publish.builder.summarise_village import summary_details
from generator.render.portal.downloads_page import NO_DOWNLOADS
from generator.render.portal.portal_site import portal_plan
from generator.render.portal.village_news import progress_note
from generator.render.village.entitlement.headline_rates import headline_rates
from generator.render.village_summaries import SummaryCache, VillageSummary, pack_summary
from tests.support.pages.drawing import SmallCounty, draw, file_at, ledger, open_village
from tests.support.pages.parsing import Parsed
from tests.support.pages.portal import RENDERER, drawn
from tests.support.pages.summaries import packed

SEPTEMBER = {"entity": "村集体", "period": "2026-09", "until": "2026-09-30"}
BOOKS = SEPTEMBER | {"income": "1", "expense": "2", "closing": "3"}
RATES = "编号,项目,对象,标准,单位,文件,咨询\n1,高龄津贴,九十岁,100.00,月,1号,民政局\n"


def summarised(book, site) -> VillageSummary:
    return VillageSummary(pack_summary(book.village, summary_details(book, site)), SummaryCache())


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


def test_a_township_s_card_has_a_line_for_each_sum_in_the_village_s_words(config):
    books = [BOOKS, BOOKS | {"entity": "组级集体", "closing": "40"}]
    page = Parsed(drawn(config, [packed(slug="a", township="t", books=books)], {}.get, "township t"))

    assert page.texts("dt") == ["村集体", "村民小组", "2026年9月收入", "2026年9月支出"]
    assert page.texts("dd") == ["3 元", "40 元", "2 元", "4 元"]


@pytest.mark.parametrize(("count", "folds"), [(15, 0), (16, 2)])
def test_townships_are_folded_where_their_villages_would_push_the_news_away(config, count: int, folds: int):
    summaries = [packed(slug=f"v{n}", name="甲村", township=f"t{n % 2}") for n in range(count)]

    assert drawn(config, summaries, {}.get).count("<section><details>") == folds


@pytest.mark.parametrize(
    ("rate", "expected"), [("50.00", [("50", True)]), ("100.00", [("100", False)]), ("待定", [])]
)
def test_a_scheme_shows_its_lowest_rate_unless_the_table_is_held_back(county: SmallCounty, rate, expected):
    county.write(
        "content/_county/subsidy_standard/2026.csv", f"{RATES}2,高龄津贴,八十岁,{rate},月,1号,民政局\n"
    )
    office = open_village(county.book().config, "county")

    assert [(rate.lowest, rate.has_higher) for rate in headline_rates(office)] == expected


def test_the_tour_stays_in_the_village_with_most_to_show(config):
    summaries = [
        packed(slug="a", name="甲村", township="t", starts={"home": "a/", "correction": "a/1/"}),
        packed(slug="b", name="乙村", township="u", starts={"home": "b/"}, counts={"on-time": 1}),
    ]
    page = Parsed(drawn(config, summaries, {}.get))

    assert page.texts("a")[0] == "从乙村看起"
    assert ("a", {"href": "b/"}) in page.tags
    assert "a/1/" not in page.values("href")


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
