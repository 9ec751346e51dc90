"""Per-household comparisons: like with like, five at least, no names outside and no ranking anywhere."""

from __future__ import annotations

import re
from dataclasses import replace
from decimal import Decimal
from pathlib import Path
from typing import Any

import pytest

from generator.render.renderer import Renderer
from generator.render.village.households.household_comparison import (
    CLASSES,
    LEAST,
    class_title,
    comparison_groups,
    household_facts,
    per_household,
    size_class,
)
from generator.render.village.households.households_page import (
    household_lines,
    households_board,
    households_page,
)
from generator.render.village_summaries import HouseholdFigure, VillageSummary
from tests.support.pages.drawing import SmallCounty, draw, draw_audit, ledger, page_at
from tests.support.pages.parsing import Parsed
from tests.support.pages.summaries import packed
from tests.support.sample import AS_OF, ROOT

NAMES = ("甲村", "乙村", "丙村", "丁村", "戊村", "己村")
RENDERER = Renderer(ROOT / "site_config" / "theme")


def summary(
    name: str, amount: str, *, households: int | None = 400, period: str = "2026年第三季度", **more: Any
) -> VillageSummary:
    since = {"2026年第二季度": "2026-04-01", "2026年第三季度": "2026-07-01"}[period]
    fact = {"figure": "支出", "entity": "村集体", "since": since, "period": period, "amount": amount}
    return packed(name=name, households=households, per_household=[fact], **more)


def with_figures(village: VillageSummary, *figures: HouseholdFigure) -> VillageSummary:
    return packed(
        name=village.name,
        households=village.households,
        per_household=[figure._asdict() for figure in figures],
    )


def five(**more: Any) -> list[VillageSummary]:
    amounts = ("40000", "8000", "20000", "4000", "12000")
    return [summary(name, amount, **more) for name, amount in zip(NAMES, amounts, strict=False)]


def test_the_classes_follow_one_another_without_a_gap():
    assert [size_class(n) for n in (1, 299, 300, 599, 600, 999, 1000, 5000)] == [0, 0, 1, 1, 2, 2, 3, 3]
    assert [class_title(size) for size in range(len(CLASSES))] == [
        "不到 300 户",
        "300–599 户",
        "600–999 户",
        "1000 户以上",
    ]


def test_a_share_is_reported_to_the_fen():
    assert per_household(Decimal("100"), 3) == Decimal("33.33")
    assert per_household(Decimal("0.05"), 2) == Decimal("0.03")


def test_five_like_villages_are_compared_in_order_of_folder():
    [group] = comparison_groups(five())

    assert [name for name, _amount in group.values] == list(NAMES[:5])
    assert (group.amounts[0], group.middle, group.amounts[-1]) == (10, 30, 100)


def test_the_median_of_an_even_number_lies_between_two():
    [group] = comparison_groups([*five(), summary("己村", "16002")])

    assert group.middle == Decimal("35.01")


@pytest.mark.parametrize(
    "other",
    [
        {"kind": "community"},
        {"households": 299},
        {"households": None},
        {"period": "2026年第二季度"},
        {"closed": True},
    ],
    ids=["kind", "class", "unknown", "period", "closed"],
)
def test_unlike_villages_are_not_compared(other: dict[str, Any]):
    four = five()[:4]

    assert [len(group.values) for group in comparison_groups([*four, summary("戊村", "1", **other)])][:1] != [
        LEAST
    ]
    page = Parsed(households_page([*four, summary("戊村", "1", **other)], RENDERER).content)
    assert "还不到 5 个，暂不比较" in page.text
    assert "svg" not in households_page([*four, summary("戊村", "1", **other)], RENDERER).content


def test_money_of_two_accounting_entities_is_never_put_together():
    villages = five()
    villages[0] = with_figures(
        villages[0], villages[0].details.per_household[0]._replace(entity="经济合作社")
    )

    assert sorted(len(group.values) for group in comparison_groups(villages)) == [1, 4]


def test_the_newest_period_that_enough_villages_have_is_compared():
    late = five(period="2026年第二季度")
    both = [
        with_figures(older, *older.details.per_household, *newer.details.per_household)
        for older, newer in zip(late, five(), strict=True)
    ]

    [group] = comparison_groups([*both[:4], late[4]])

    assert (group.period, len(group.values)) == ("2026年第二季度", 5)

    [group] = comparison_groups(both)
    assert (group.period, len(group.values)) == ("2026年第三季度", 5)


def test_the_public_page_shows_a_dot_for_each_village_and_names_none():
    content = households_page(five(), RENDERER).content
    text = Parsed(content).text

    assert content.count("<circle") == 5
    assert "这 5 个村，平均每户少的 10 元，多的 100 元，居中的 30 元。" in text
    assert [name for name in NAMES if name in content] == []
    assert "至少 5 个才比" in text


def test_the_dots_stand_in_order_of_amount_so_that_no_folder_can_be_identified():
    forwards, backwards = households_page(five(), RENDERER), households_page(five()[::-1], RENDERER)

    assert forwards.content == backwards.content


@pytest.mark.parametrize(
    ("amounts", "places"),
    [
        ("400 800 800 2000 4000", [10, 20, 20, 50, 100]),
        ("0 0 0 0 0", [0] * 5),
        ("-400 0 400 400 1200", [0, 25, 50, 50, 100]),
    ],
    ids=["usual", "zero", "negative"],
)
def test_the_strip_s_scale_includes_zero(amounts: str, places: list[int]):
    content = households_page(list(map(summary, NAMES, amounts.split())), RENDERER).content

    assert [float(place) for place in re.findall('<circle cx="([0-9.]+)%"', content)] == places


def test_the_board_names_the_villages_in_order_of_folder_and_says_who_is_missing():
    page = Parsed(households_board([*five(), summary("己村", "1", households=None)], RENDERER).content)

    assert [row[0] for row in page.rows()] == list(NAMES[:5])
    assert "没有填户数（village.yaml 的 households）：己村" in page.text
    assert "不对外排名" in page.text


def test_the_board_says_of_too_few_villages_that_they_are_not_compared():
    page = Parsed(households_board(five()[:3], RENDERER).content)

    assert page.rows() == []
    assert "（3 个）" in page.text


def test_the_audit_site_has_the_board(books):
    from tests.support.pages.summaries import summary_of

    site = draw_audit((), [summary_of(books["qingshi"])], AS_OF, RENDERER, {})

    assert "households/" in [page.url for page in site.pages]
    assert "households/" in [entry.url for entry in site.nav]


@pytest.fixture
def county(tmp_path: Path) -> SmallCounty:
    county = SmallCounty(tmp_path)
    before = 0
    for month in (7, 8, 9):
        after = before + month * 100
        first = f"1,上月结转,村集体,银行,上月结转,,,{before}.00"
        row = f"5,租金,村集体,银行,发包收入,{month}00.00,,{after}.00"
        county.put(f"finance/2026-0{month}.csv", ledger(first, row).replace("2026-09", f"2026-0{month}"))
        before = after
    return county


def test_a_quarter_is_reported_when_each_of_its_months_is_published(county: SmallCounty):
    facts = household_facts(county.book())

    assert [(f.figure, f.entity, f.amount) for f in facts] == [
        ("收入", "村集体", "2400.00"),
        ("支出", "村集体", "0"),
    ]
    (county.root / "content/yunxi/liuhe/finance/2026-08.csv").unlink()
    assert household_facts(county.book()) == []


def test_a_village_says_its_own_figures_and_leads_to_the_strips(county: SmallCounty):
    village_data = county.book()
    checked_village = village_data.checked_village
    village = replace(village_data.village, households=300)
    village_data = replace(
        village_data,
        checked_village=checked_village._replace(package=replace(checked_village.package, village=village)),
    )

    assert household_lines(village_data)[0].endswith("村集体的收入：平均每户 8 元")
    content = page_at(draw(village_data), "").content
    assert 'href="../households/#liuhe"' in content
    assert "平均每户 8 元" in Parsed(content).text


def test_a_list_of_one_day_is_not_spread_over_all_households(books):
    assert [fact for fact in household_facts(books["qingshi"]) if "低保" in fact.figure] == []


def test_only_auditors_see_a_subsidy_per_household():
    subsidy = HouseholdFigure("高龄津贴", "", "1200", "2026-07-01", "2026年第三季度")
    villages = [with_figures(village, subsidy) for village in five()]

    assert "高龄津贴" not in households_page(villages, RENDERER).content
    assert "高龄津贴" in households_board(villages, RENDERER).content
