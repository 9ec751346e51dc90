"""Dividends that differ from the plan."""

from __future__ import annotations

import pytest

from generator.audit.flags.income.dividends import DividendDiffers
from tests.support.flags.money_tables import dividend
from tests.support.flags.registers import table
from tests.support.flags.sums import outcome, village

PLAN = {"distribution/2025.yaml": dividend(50_000)}
OWED = table("debts/2026Q3", {"种类": "应付款", "对方": "成员", "事由": "未领", "期末余额": 8000})
PAID = "2026-04-02,发放,分红,,{},,,分配 2025"
CASES = {
    "in parts": (PLAN, PAID.format(20000), PAID.format(30000), []),
    "short": (PLAN, PAID.format(42000), ["flag 8000"]),
    "the rest is owed": (PLAN | OWED, PAID.format(42000), []),
    "too much": (PLAN, PAID.format(56000), ["flag 6000"]),
    "too much and unlinked": (PLAN, "2026-04-02,发成员分红,其他支出,,56000", ["note 50000", "flag 6000"]),
}


@pytest.mark.parametrize("case", CASES)
def test_dividends_are_held_against_their_plan(case, tmp_path):
    files, *entries, expected = CASES[case]

    assert outcome(DividendDiffers(), village(tmp_path, files, *entries)) == expected


def test_the_example_of_its_page_holds(tmp_path):
    (flag,) = DividendDiffers().find(village(tmp_path, *CASES["short"][:-1]))

    assert DividendDiffers.example.endswith(flag.message)
