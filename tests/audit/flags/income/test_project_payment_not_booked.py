"""Payments on works that the ledger lacks."""

from __future__ import annotations

import pytest

from generator.audit.flags.income.unbooked import ProjectPaymentNotBooked
from tests.support.flags.money_tables import project
from tests.support.flags.sums import outcome, village


def road(**cells):
    return {"projects/2026.csv": project(50_000, 60_000, **cells)}


CASES = {
    "never booked": (road(), ["flag 50000"]),
    "booked": (road(), "2026-07-16,付款,工程建设,,50000,,,项目 2026-02", []),
    "unlinked": (road(), *["2026-07-16,付款,工程建设,,25000"] * 2, ["gap 50000"]),
    "a remark excuses nothing": (road(备注="钱由县残联直接付给工匠，不进村账"), ["flag 50000"]),
    "the field does in any words": (road(不经村账="50000", 备注="县残联和工匠结的账"), ["note 50000"]),
    "only as far as it goes": (road(不经村账="30000"), ["flag 20000", "note 30000"]),
    "begun before the ledger": (road(开工日="2025-06-01"), ["note 50000"]),
}


@pytest.mark.parametrize("case", CASES)
def test_what_a_project_was_paid_is_booked_or_stated_as_paid_elsewhere(case, tmp_path):
    files, *entries, expected = CASES[case]

    assert outcome(ProjectPaymentNotBooked(), village(tmp_path, files, *entries)) == expected


def test_the_example_of_its_page_holds(tmp_path):
    (flag,) = ProjectPaymentNotBooked().find(village(tmp_path, *CASES["never booked"][:-1]))

    assert ProjectPaymentNotBooked.example.endswith(flag.message)
