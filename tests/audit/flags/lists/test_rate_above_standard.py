"""What rate-above-standard asks about, and what it accepts."""

from __future__ import annotations

import pytest

from generator.audit.flags.lists.high_rates import RateAboveStandard
from generator.audit.flags.lists.rate_flag import Standard
from tests.support.flags.books import books_of
from tests.support.flags.registers import subsidies, table

STANDARDS = [
    Standard("耕地地力保护补贴", 2026, "亩", 110),
    Standard("高龄津贴", 2026, "月", 50),
    Standard("百岁高龄津贴", 2026, "月", 300),
]
FIELD = "一组,向某子,5"


def overpaid(tmp_path, lists, standards=STANDARDS):
    books = books_of(tmp_path, {}, private=lists)
    red_flag = RateAboveStandard()
    return list(red_flag.compare([*standards, *red_flag.facts(books)], books.config))


@pytest.mark.parametrize(
    ("lists", "expected"),
    [
        (subsidies("2026--farmland", FIELD, "一组,向某丑,5,160"), [(3, 250)]),
        (table("subsidy/2026--farmland", {"户主": "向某子", "数量": 2, "金额": 300}), [(2, 80)]),
        (table("subsidy/2026-03--elderly", {"户主": "向某子", "标准": 500, "金额": 500}), [(2, 200)]),
        (table("subsidy/2026--farmland", {"户主": "向某子", "数量": "4.37", "金额": 481}), []),
        (subsidies("2026Q1--elderly", "一组,向某子,3,300", unit="月"), []),
        (subsidies("2026Q1--farmland", FIELD) | subsidies("2026Q3--farmland", FIELD), []),
        (subsidies("2026--recovered--farmland", FIELD, rate="160"), []),
        (table("subsidy/2026-03--supplementary--elderly", {"户主": "向某子", "金额": 900}), []),
    ],
)
def test_only_a_payment_above_the_highest_tier_is_flagged(tmp_path, lists, expected):
    assert [(flag.rows[0].line, flag.amount) for flag in overpaid(tmp_path, lists)] == expected


def test_a_rate_above_last_years_standard_is_only_noted(tmp_path):
    lists = subsidies("2026--farmland", FIELD, rate="120")

    [note] = overpaid(tmp_path, lists, [STANDARDS[0]._replace(year=2025)])

    assert note.gap.amount == 50


def test_a_high_amount_that_may_be_for_several_months_is_only_noted(tmp_path):
    [note] = overpaid(tmp_path, table("subsidy/2026-03--elderly", {"户主": "向某子", "金额": 900}))

    assert note.gap.amount == 600
