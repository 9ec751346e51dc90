"""Monthly payments, back payments, recoveries and namesakes raise no flag."""

from __future__ import annotations

import pytest

from generator.audit.flags.find_flags import VillageFlags, county_flags, village_flags
from generator.audit.flags.lists.rate_flag import Standard
from tests.support.flags.books import books_of
from tests.support.flags.registers import subsidies, table

STANDARDS = (Standard("高龄津贴", 2026, "月", 100),)
COUNTY = VillageFlags(facts={"rate-below-standard": STANDARDS, "rate-above-standard": STANDARDS})


def allowance(stem, months=1, rate="100"):
    return subsidies(stem, f"一组,向某子,{months}", rate=rate, unit="月")


@pytest.mark.parametrize(
    "other",
    [
        allowance("2026-04--elderly"),
        allowance("2026-03--supplementary--elderly"),
        allowance("2026-03--supplementary--elderly", months=2, rate="10"),
        allowance("2026-03--recovered--elderly"),
        allowance("2026-03--elderly-meals"),
        table("subsidy/2026-04--elderly", {"金额": 50}, {"金额": 100}, 户主="向某丑"),
    ],
)
def test_a_further_honest_batch_is_not_flagged(tmp_path, other):
    books = books_of(tmp_path, {}, private=allowance("2026-03--elderly") | other)

    flag_report = village_flags(books)
    together = county_flags([flag_report, COUNTY], books.config)

    assert flag_report.flags + together.flags == ()
    assert flag_report.failures + together.failures == ()
