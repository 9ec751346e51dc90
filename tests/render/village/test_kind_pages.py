"""The page of each kind of spending and income: its figures, its words, and the links that lead to it."""

from __future__ import annotations

import json
from collections.abc import Iterator
from decimal import Decimal
from hashlib import sha256
from urllib.parse import urljoin

import pytest

from generator.render.renderer import Renderer
from generator.render.village.kinds.kind_comparison import kind_comparison_pages, kind_figures, kind_groups
from generator.render.village.kinds.kind_page import KindView, kind_view
from generator.render.village.year.money_kinds import money_kinds
from generator.render.village_site import village_sites
from generator.render.village_summaries import VillageSummary
from tests.support.languages import speak
from tests.support.pages.answers import text_of
from tests.support.pages.drawing import VILLAGE, SmallCounty, file_at, page_at
from tests.support.pages.parsing import Parsed
from tests.support.pages.summaries import packed
from tests.support.sample import ROOT

REPAIRS = "year/out-weixiuyanghu/"
RENDERER = Renderer(ROOT / "site_config/theme")
PLAN = "行次,主体,类别,项目,年初计划,调整,现计划,已完成,说明\n"
QUARTER = {"2026-07": "修渠,维修养护,,900", "2026-08": "修泵,维修养护,,300", "2026-09": "买纸,办公费,,50"}
REFUNDED = QUARTER | {
    "2026-06": "买泵,维修养护,,4800 修门,维修养护,,60",
    "2026-09": "退回泵款,维修养护,,-4800",
}


def write(county: SmallCounty, months: dict[str, str]) -> SmallCounty:
    """Write ledgers whose rows are 摘要,类别,收入,支出, separated by spaces."""
    county.put("village.yaml", f'{VILLAGE}households: "400"\n')
    balance = 50_000
    for month, rows in sorted(months.items()):
        lines = ["日期,主体,摘要,类别,收入,支出,结余", f"{month}-01,村集体,上月结转,上月结转,,,{balance}"]
        for row in rows.split():
            *_words, came, went = row.split(",")
            balance += int(came or 0) - int(went or 0)
            lines.append(f"{month}-05,村集体,{row},{balance}")
        county.put(f"finance/{month}.csv", "\n".join(lines) + "\n")
    return county


def view_of(county: SmallCounty, label: str = "维修养护", side: str = "expense") -> KindView:
    book = county.book()
    return kind_view(book, money_kinds(book).labelled(side, label))


def test_a_kind_has_its_total_its_highest_month_and_its_largest_entries(county):
    view = view_of(write(county, QUARTER))

    assert (view.title, view.total, view.span) == ("维修养护花了多少", 1200, "2026年7至9月")
    assert [column.figure for column in view.periods.columns] == ["900.00", "300.00", "0.00"]
    assert (view.periods.title, view.peak_entry) == ("7月花得最多", "最大一笔：修渠")
    assert [row.label for row in view.largest] == ["修渠", "修泵"]


def test_an_entry_refunded_later_is_still_the_largest_of_its_own_month(county):
    view = view_of(write(county, REFUNDED))

    assert (view.periods.title, view.peak_entry) == (
        "6月花得最多",
        "最大一笔：买泵（后来退回或冲销 4,800 元）",
    )
    assert [row.label for row in view.largest] == ["修渠", "修泵", "修门"]


def test_a_negative_sum_is_explained_and_not_compared(county):
    view = view_of(write(county, REFUNDED | {"2025-09": "修路,维修养护,,400"}))

    assert "已减去冲销或退回的 4,800 元。" in view.remarks
    assert (view.years.title, view.own) == ("按年看", None)


def test_home_neither_counts_a_loan_per_household_nor_claims_to(county):
    site = write(county, QUARTER | {"2026-09": "还贷,归还借款,,8000"}).site()

    text = text_of(site, "")

    assert "支出：平均每户3元" in text
    assert "算在里面" not in text


def test_a_reversed_receipt_is_not_among_the_largest(county):
    write(county, {"2026-09": "鱼塘,发包收入,900, 冲销鱼塘,发包收入,-900, 果园,发包收入,200,"})

    view = view_of(county, "发包收入", "income")

    assert (view.title, view.total) == ("发包收入收了多少", 200)
    assert [row.label for row in view.largest] == ["果园"]


@pytest.mark.parametrize(
    ("february", "figure", "remark"),
    [
        ({}, "没有公开的数", "2月缺表，未计入。"),
        ({"2026-02": "修路,,,5000"}, "算不出", "另有出账 5,000 元分不清是哪一类，未计入。"),
    ],
)
def test_a_missing_or_uncategorised_month_is_not_zero_and_leaves_no_highest(county, february, figure, remark):
    view = view_of(
        write(county, {"2026-01": "修渠,维修养护,,900", "2026-03": "修泵,维修养护,,300", **february})
    )

    assert [column.figure for column in view.periods.columns] == ["900.00", figure, "300.00"]
    assert (view.periods.title, view.remarks) == ("按月看", (remark,))


def test_a_ledger_without_categories_has_no_kinds(county):
    book = write(county, {"2026-09": "修渠,,,900"}).book()

    assert book.summaries
    assert list(money_kinds(book)) == []


@pytest.mark.parametrize("word", ["杂项", "归还借款"])
def test_a_custom_word_or_a_loan_is_money_out_and_is_not_compared(county, word):
    view = view_of(write(county, QUARTER | {"2026-06": f"付款,{word},,700"}), word)

    assert (view.title, view.own) == (f"{word}出账多少", None)
    assert [row.figure for row in view.largest] == ["700 元"]


def test_a_mapped_word_is_added_to_its_standard_category(county):
    write(county, {"2026-09": "修渠,维修养护,,900 修泵,修修补补,,300"})
    county.put("words.csv", "项目,列,写法,算作\nfinance,类别,修修补补,维修养护\n")

    view = view_of(county, "修修补补")

    assert (view.title, view.total) == ("维修养护花了多少", 1200)
    assert "包括账上写作「修修补补」的。" in view.remarks


def test_years_are_compared_by_the_categorised_months_that_both_have(county):
    earlier = {"2025-07": "修路,维修养护,,400", "2025-08": "修桥,,,80", "2025-10": "修房,维修养护,,7000"}

    years = view_of(write(county, earlier | QUARTER)).years

    assert years.title == "2026年7月，比2025年同期多 500 元"
    assert [(row.label, row.figure) for row in years.rows] == [
        ("2025年7月", "400 元"),
        ("2026年7月", "900 元"),
    ]


@pytest.mark.parametrize(
    ("month", "entity", "spent", "sentence"),
    [
        ("2026-01", "村集体", 999, "全年计划 1,000 元，用了 99%"),
        ("2026-01", "村集体", 1200, "全年计划 1,000 元，超出 200 元"),
        ("2026-02", "村集体", 500, "全年计划 1,000 元"),
        ("2026-01", "村委会", 1200, "全年计划 1,000 元（村委会）"),
    ],
)
def test_a_plan_is_compared_only_with_its_entity_s_year_to_date(county, month, entity, spent, sentence):
    write(county, {month: f"修渠,维修养护,,{spent}"})
    rows = f"1,{entity},支出,维修养护,800,200,1000,,暴雨\n2,{entity},支出,合计,800,200,1000,,\n"
    county.put("finance_plan/2026.csv", PLAN + rows)

    plan = view_of(county).plan

    assert (plan.sentence, plan.original, plan.remarks) == (sentence, "800 元", ("暴雨",))


def test_the_month_the_year_and_search_lead_to_the_page(county):
    site = write(county, QUARTER | {"2026-07": "修渠,维修养护,,900 买笔,办公费,,20"}).site()

    for url in ("finance/2026-07/", "year/"):
        page = page_at(site, url)
        targets = {urljoin(page.url, link) for link in Parsed(page.content).values("href")}
        assert page_at(site, REPAIRS).url in targets
    assert REPAIRS in [entry.get("kind") for entry in json.loads(file_at(site, "search/answers.json"))]


def test_a_category_on_the_wrong_side_has_the_same_page_in_english(county):
    speak(county.root, "zh-Hans", "en")
    book = write(county, {"2026-09": "付青苗款,发包收入,,900"}).book()

    sites = [site for _language, site in village_sites(book, RENDERER)]

    assert len(sites) > 1
    assert all("付青苗款" in page_at(site, "year/out-fabaoshouru/").content for site in sites)


@pytest.mark.parametrize(
    ("august", "sums"),
    [
        ({"2026-08": "修泵,维修养护,,300"}, [1300]),
        ({"2026-08": "修泵,,,300"}, []),
        ({"2026-08": "修泵,杂项,,300"}, []),
        ({}, []),
    ],
)
def test_a_village_reports_only_complete_and_categorised_quarters(county, august, sums):
    write(county, {"2026-07": "修渠,维修养护,,900", "2026-09": "修路,维修养护,,100", **august})

    assert [Decimal(figures.sums["2026Q3"]) for figures in kind_figures(county.book())] == sums


def villages(
    *sums: int, slug: str = "a", quarter: str = "2026Q3", size: int = 400
) -> Iterator[VillageSummary]:
    for amount in sums:
        figures = {"side": "expense", "category": slug, "slug": slug, "sums": {quarter: str(amount)}}
        yield packed(name="柳河村", households=size, kinds=[figures])


def test_a_categorised_village_without_the_kind_counts_as_zero_and_none_is_named():
    summaries = [*villages(400, 1600, 800, 1200), *villages(4000, slug="b")]

    [group], _other = kind_groups(summaries).values()

    assert group.amounts == [0, 1, 2, 3, 4]
    assert "柳河村" not in next(kind_comparison_pages(summaries, RENDERER)).content


@pytest.mark.parametrize(
    "fifth",
    [packed(households=400), *villages(400, quarter="2026Q2"), *villages(400, size=100), *villages(-400)],
)
def test_four_comparable_villages_are_too_few(fifth):
    assert list(kind_groups([*villages(400, 800, 1200, 1600), fifth]).values()) == [[]]


def test_the_link_of_a_county_s_only_village_leads_to_an_explanation(county):
    figures = kind_figures(write(county, QUARTER).book())
    summary = packed(households=400, kinds=[figures_of_kind._asdict() for figures_of_kind in figures])

    pages = {page.url: page.content for page in kind_comparison_pages([summary], RENDERER)}

    assert "<p data-few>" in pages[view_of(county).own.url]


@pytest.mark.parametrize(
    ("pay", "title", "total"),
    [("管理费用", "管理费用花了多少", 750), ("管理费用-干部报酬", "其余的管理费用花了多少", 50)],
)
def test_an_account_has_its_own_name_only_for_all_of_its_money(county, pay: str, title: str, total: int):
    view = view_of(write(county, {"2026-09": f"买纸,管理费用,,50 付报酬,{pay},,700"}), "管理费用")

    assert (view.title, view.total) == (title, total)


def test_a_month_booked_under_a_wider_account_is_not_compared_as_zero(county):
    book = write(county, QUARTER | {"2026-09": "修门,管理费用,,50"}).book()
    kinds = money_kinds(book)
    repairs = kinds.labelled("expense", "维修养护")

    assert [period.is_exact(repairs) for period in kinds.years[0].periods] == [True, True, False]
    assert kind_figures(book) == []


def test_an_account_keeps_its_address_of_version_0_5_unless_it_may_name_a_person(county):
    rows = "修渠,514公益支出-设施维护,,900 修泵,公益支出-设施维护-覃某庚,,50"
    kinds = money_kinds(write(county, {"2026-09": rows}).book())

    (url,) = kinds.former_urls(kinds.labelled("expense", "公益支出-设施维护"))

    assert url.endswith(f"year/out-{sha256('514公益支出-设施维护'.encode()).hexdigest()[:8]}/")


def test_a_category_written_in_english_is_added_up_under_its_standard_name(county):
    rows = "修渠,Construction,,900 修路,工程建设,,100"
    (summary,) = write(county, {"2026-09": rows}).book().summaries.values()

    assert summary.expense_by == {("村集体", "工程建设"): 1000}


def test_a_former_address_has_a_page_that_search_does_not_list(county):
    write(county, {"2026-09": "修渠,Construction,,900"})
    former = f"year/out-{sha256(b'Construction').hexdigest()[:8]}/"

    site = county.site()

    index = json.loads(next(file for file in site.files if file.path.endswith("search/0.json")).content)
    listed = [url for url, *_rest in index["pages"] if url.startswith("year/out-")]
    assert listed == ["year/out-gongchengjianshe/"]
    assert f"{site.url}{former}" in {page.url for page in site.pages}
