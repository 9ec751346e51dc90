"""The page of each kind of spending and income: its figures, its words, and the links that lead to it."""

from __future__ import annotations

from collections.abc import Iterator
from hashlib import sha256

import pytest

from generator.render.renderer import Renderer
from generator.render.village.kinds.kind_comparison import kind_comparison_pages, kind_groups
from generator.render.village.kinds.kind_page import KindView, kind_view
from generator.render.village.year.money_kinds import money_kinds
from generator.render.village_summaries import VillageSummary
from tests.support.pages.drawing import VILLAGE, SmallCounty
from tests.support.pages.summaries import packed
from tests.support.sample import ROOT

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
    assert (view.periods.title, view.peak_entry) == ("7月花得最多", "最大一笔：修渠（900 元）")
    assert [row.label for row in view.largest] == ["修渠", "修泵"]


def test_a_negative_sum_is_explained_and_not_compared(county):
    view = view_of(write(county, REFUNDED | {"2025-09": "修路,维修养护,,400"}))

    assert "已减去冲销或退回的 4,800 元。" in view.remarks
    assert (view.years.title, view.own) == ("按年看", None)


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
        ("2026-01", "村委会", 1200, "全年计划 1,000 元（村委会）"),
    ],
)
def test_a_plan_is_compared_only_with_its_entity_s_year_to_date(county, month, entity, spent, sentence):
    write(county, {month: f"修渠,维修养护,,{spent}"})
    rows = f"1,{entity},支出,维修养护,800,200,1000,,暴雨\n2,{entity},支出,合计,800,200,1000,,\n"
    county.put("finance_plan/2026.csv", PLAN + rows)

    plan = view_of(county).plan

    assert (plan.sentence, plan.original, plan.remarks) == (sentence, "800 元", ("暴雨",))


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


@pytest.mark.parametrize(
    ("pay", "title", "total"),
    [("管理费用", "管理费用花了多少", 750), ("管理费用-干部报酬", "其余的管理费用花了多少", 50)],
)
def test_an_account_has_its_own_name_only_for_all_of_its_money(county, pay: str, title: str, total: int):
    view = view_of(write(county, {"2026-09": f"买纸,管理费用,,50 付报酬,{pay},,700"}), "管理费用")

    assert (view.title, view.total) == (title, total)


def test_an_account_keeps_its_address_of_version_0_5_unless_it_may_name_a_person(county):
    rows = "修渠,514公益支出-设施维护,,900 修泵,公益支出-设施维护-覃某庚,,50"
    kinds = money_kinds(write(county, {"2026-09": rows}).book())

    (url,) = kinds.former_urls(kinds.labelled("expense", "公益支出-设施维护"))

    assert url.endswith(f"year/out-{sha256('514公益支出-设施维护'.encode()).hexdigest()[:8]}/")
