"""Pay beyond the pay table."""

from __future__ import annotations

import pytest

from generator.audit.flags.income.pay import PayAboveTable
from tests.support.flags.money_tables import pay
from tests.support.flags.sums import outcome, village

PAY = {"cadre_pay/2026Q1.csv": pay(20), "cadre_pay/2026Q2.csv": pay(10)}
DUTY = ("2026-02-10,巡山用工,误工补贴,,2000", "2026-05-10,巡山用工,误工补贴,,1000")
CASES = {
    "as listed": (PAY, *DUTY, []),
    "more": (PAY, *DUTY, "2026-06-10,值班,误工补贴,,900", ["flag 900"]),
    "in another category": (PAY, *DUTY, "2026-03-10,村干部春节补助,办公费,,1500", ["flag 1500"]),
    "a quarter late": (PAY, "2026-04-10,巡山用工,误工补贴,,3000", []),
    "for a quarter that was paid": (PAY, *DUTY, "2026-11-10,值班,误工补贴,,900,,,,,2026Q1", ["flag 900"]),
    "for a quarter without a table": (PAY, *DUTY, "2026-01-10,值班,误工补贴,,900,,,,,2025Q4", ["note 900"]),
}


@pytest.mark.parametrize("case", CASES)
def test_pay_is_held_against_the_table_of_its_period(case, tmp_path):
    files, *entries, expected = CASES[case]

    assert outcome(PayAboveTable(), village(tmp_path, files, *entries)) == expected


def test_the_example_of_its_page_holds(tmp_path):
    (flag,) = PayAboveTable().find(village(tmp_path, *CASES["more"][:-1]))

    assert PayAboveTable.example.endswith(flag.message)
