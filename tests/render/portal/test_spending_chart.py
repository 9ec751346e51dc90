"""The county's chart adds up the villages' year pages, and says which villages and days it covers."""

from __future__ import annotations

from decimal import Decimal

import pytest

from generator.publish.builder.summarise_village import summary_details
from generator.render.portal.county_spending import county_spending, township_spending
from generator.render.portal.spending_chart import SpendingChart, spending_chart
from generator.render.portal.village_spending import yearly_spending
from generator.render.village.year.ledger_year import ledger_years
from generator.render.village_summaries import SummaryCache, VillageSummary, pack_summary
from tests.support.pages.drawing import SmallCounty, page_at
from tests.support.pages.parsing import Parsed
from tests.support.pages.portal import drawn
from tests.support.pages.summaries import packed

HEADING = "日期,摘要,类别,收入,支出\n"
OPENING = "2026-08-01,期初余额,期初,9000,\n"


def village(slug: str, categories: dict[str, str], township: str = "t", **fields) -> VillageSummary:
    spending = {
        "year": 2026,
        "url": f"{slug}/year/",
        "first": "2026-01-01",
        "last": "2026-09-30",
        "categories": categories,
        "unclassified": "0",
        "is_doubted": False,
    }
    return packed(slug=slug, name=slug, township=township, spending=[spending | fields])


def chart_of(*villages: VillageSummary) -> SpendingChart | None:
    spending = county_spending([township_spending([summary]) for summary in villages])
    return spending_chart(spending, villages)


def bars_of(*villages: VillageSummary) -> list[tuple[str, str, str]]:
    chart = chart_of(*villages)
    assert chart is not None
    return [(bar.label, bar.figure, bar.share) for bar in chart.bars]


@pytest.mark.slow
def test_the_chart_s_sum_is_the_sum_of_the_spending_on_the_year_pages(config, books, sites):
    summaries = []
    total = Decimal(0)
    for slug, book in books.items():
        if book.village.kind not in ("village", "community"):
            continue
        details = summary_details(book, sites[slug])
        summaries.append(VillageSummary(pack_summary(book.village, details), SummaryCache()))
        spent = ledger_years(book)[0].sums.total("expense")
        printed = f"{spent:,.2f}".removesuffix(".00")
        assert f"支出 {printed} 元" in page_at(sites[slug], "year/2026/").description
        total += spent

    page = Parsed(drawn(config, summaries, {}.get))

    assert len(summaries) > 1
    assert f"{total:,.2f} 元" in page.texts("p")


def test_loans_are_not_spending_and_an_unknown_category_is_unclassified(county: SmallCounty):
    rows = [
        "2026-08-03,修路,维修养护,,700",
        "2026-08-04,退回修路款,维修养护,,-100",
        "2026-08-05,还信用社,归还借款,,5000",
        "2026-08-06,杂项,,,40",
    ]
    county.put("finance/2026-08.csv", HEADING + OPENING + "\n".join(rows))

    (spending,) = yearly_spending(county.book())

    assert {name: Decimal(amount) for name, amount in spending.categories.items()} == {"维修养护": 600}
    assert Decimal(spending.unclassified) == 40
    assert (spending.first, spending.last) == ("2026-08-01", "2026-08-31")


@pytest.mark.parametrize(
    "villages",
    [
        [packed(slug="a", name="a", township="t")],
        [village("a", {})],
        [village("a", {"办公费": "-5"})],
        [village("a", {"办公费": "49"}), village("b", {}, "u", unclassified="51")],
    ],
    ids=["no ledger", "nothing spent", "only a refund", "mostly unclassified"],
)
def test_the_page_has_no_chart_and_no_room_for_one(config, villages):
    page = drawn(config, villages, {}.get)

    assert "county-spending" not in page
    assert "with-chart" not in page


def test_the_bars_add_up_to_the_total():
    first = {"办公费": "400", "水电费": "200", "税费": "3", "分红": "2"}
    second = {"办公费": "100", "工程建设": "150", "公益事业": "60", "环境卫生": "40"}

    assert bars_of(village("a", first), village("b", second, unclassified="45")) == [
        ("办公费", "500.00 元", "50%"),
        ("水电费", "200.00 元", "20%"),
        ("工程建设", "150.00 元", "15%"),
        ("公益事业", "60.00 元", "6%"),
        ("环境卫生", "40.00 元", "4%"),
        ("其余 2 类", "5.00 元", "1%"),
        ("没有标准分类的", "45.00 元", "5%"),
    ]


@pytest.mark.parametrize(("second", "shares"), [("1", [">99%", "<1%"]), ("-1", ["", ""])])
def test_a_share_is_never_the_whole_or_more_beside_another_row(second: str, shares: list[str]):
    bars = bars_of(village("a", {"办公费": "999", "税费": second}))

    assert [share for _label, _figure, share in bars] == shares


def test_many_doubted_villages_are_counted_instead_of_named():
    chart = chart_of(*(village(f"v{number}", {"办公费": "1"}, is_doubted=True) for number in range(4)))

    assert chart is not None
    assert "4 个村的数字不全或有疑问" in chart.notes
    assert not chart.doubted


@pytest.mark.parametrize(("early", "year"), [(1, 2026), (2, 2027)])
def test_the_chart_turns_to_a_new_year_when_half_as_many_villages_have_it(early: int, year: int):
    villages = [village(f"v{number}", {"办公费": "1"}) for number in range(4)]
    villages += [village(f"v{number}", {"办公费": "1"}, year=2027) for number in range(early)]

    spending = county_spending([township_spending(villages)])

    assert spending is not None
    assert spending.year == year
