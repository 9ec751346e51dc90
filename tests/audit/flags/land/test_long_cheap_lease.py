"""Contracts for decades and next to nothing."""

from __future__ import annotations

import pytest

from generator.audit.flags.land.cheap_leases import LongCheapLease
from tests.support.flags.registers import table
from tests.support.flags.sums import decision, outcome, village


def hill(*rows, **cells):
    usual = {"标的": "后山林地", "承包方": "林场", "数量": 200, "计量单位": "亩", "年租金": 2000}
    return table("contracts/2026", *(rows or [{}]), **(usual | {"签订日": "2026-01-01"} | cells))


HALVES = ({"开始日": "2026-01-01", "到期日": "2040-12-31"}, {"开始日": "2041-01-01", "到期日": "2055-12-31"})
CASES = {
    **{term: (hill(期限=term), ["flag 0"]) for term in ("30 年", "五十年", "2026—2066", "长期")},
    "short": (hill(期限="15 年"), []),
    "shorter for a token": (hill(期限="15 年", 年租金=200), ["flag 0"]),
    "in two halves": (hill(*HALVES), ["flag 0"]),
    "a fair rent": (hill(期限="30 年", 年租金=40000), []),
    "decided": (hill(期限="30 年") | decision("2025-12-20", "同意", "合同 2020-01"), []),
    "refused": (hill(期限="30 年") | decision("2025-12-20", "不同意", "合同 2020-01"), ["flag 0"]),
    "decided before the records": (hill(期限="30 年", 决议="2025-12-20 村民代表会议"), ["gap 0"]),
}


@pytest.mark.parametrize("case", CASES)
def test_decades_for_a_tiny_rent_need_a_meeting(case, tmp_path):
    files, *entries, expected = CASES[case]

    assert outcome(LongCheapLease(), village(tmp_path, files, *entries)) == expected


def test_the_example_of_its_page_holds(tmp_path):
    (flag,) = LongCheapLease().find(village(tmp_path, *CASES["30 年"][:-1]))

    assert LongCheapLease.example.endswith(flag.message)
