"""Every page that shows a village's newest balance prints the same notices, once each."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

from generator.core.values.finding import Finding, Place
from generator.publish.builder.summarise_village import summary_details
from generator.render.answers.village_answers import item_lead, village_answers
from generator.render.data.village_data import VillageData, village_data
from generator.render.portal.township_page import village_card
from generator.render.portal.village_table import account_cells, village_table
from generator.render.village_summaries import SummaryCache, VillageSummary, pack_summary
from tests.support.pages.answers import text_of
from tests.support.pages.drawing import SmallCounty, draw
from tests.support.pages.summaries import packed


def put_months(county: SmallCounty, *months: str) -> None:
    for month in months:
        county.put(f"finance/{month}.csv", f"日期,摘要,收入,支出,结余\n{month}-01,上月结转,,,500\n")


def summary_of(village: VillageData) -> VillageSummary:
    return VillageSummary(
        pack_summary(village.village, summary_details(village, draw(village))), SummaryCache()
    )


def places(village: VillageData) -> dict[str, str]:
    """Return the text of each place that shows the balance."""
    site = draw(village)
    summary = summary_of(village)
    notices = {
        "county": account_cells(summary).notices,
        "township": village_card(summary).cautions,
        "search": next(answer for answer in village_answers(village) if answer.name == "balance").remarks,
    }
    pages = {url: text_of(site, url) for url in ("", "finance/", "year/")}
    return pages | {place: "".join(texts).replace(" ", "") for place, texts in notices.items()}


def test_an_old_balance_does_not_hide_a_missing_month(county: SmallCounty):
    put_months(county, "2026-01", "2026-03")

    texts = places(county.book())

    for place, text in texts.items():
        assert text.count("2月的账还没有公开") + text.count("2月缺表") == 1, place
    # The county's table marks the date as overdue instead.
    del texts["county"]
    for place, text in texts.items():
        assert text.count("这是此前的数据") + text.count("此后的") == 1, place


def test_an_old_balance_is_not_called_the_current_one(county: SmallCounty):
    put_months(county, "2026-03")
    village = county.book()

    assert "当时" in item_lead(village, "finance").heading
    assert village_card(summary_of(village)).is_old


def test_a_newer_version_with_errors_is_mentioned_everywhere(county: SmallCounty):
    put_months(county, "2026-08", "2026-09")
    village = county.book()
    checked = village.checked_village
    august, september = checked.package.resources
    finding = Finding.of("balance-missing", Place(august.path), series="", period="", line=1, closing="1")
    package = replace(checked.package, resources=(replace(august, waiting=(finding,)), september))

    texts = places(village_data(checked._replace(package=package), village.config, village.versions))

    for place, text in texts.items():
        assert text.count("2026年8月的账交了新的一版") == 1, place


def test_sound_books_have_no_notice_until_a_day_that_the_build_awaits(county: SmallCounty):
    put_months(county, "2026-08", "2026-09")
    village = county.book()

    assert item_lead(village, "finance").remarks == ()
    assert date(2026, 12, 2) in village.awaited


def test_the_county_does_not_count_books_with_a_gap_as_complete(county: SmallCounty):
    put_months(county, "2026-07", "2026-09")
    villages = [summary_of(county.book()), packed(slug="b", year=2026, balance=["5", "元", "2026-09-30", {}])]

    table = village_table([], villages, {village.slug: account_cells(village) for village in villages}, {})

    assert table.progress == "共 2 个，2 个的账目已公开到9月30日（其中 1 个不全）"
