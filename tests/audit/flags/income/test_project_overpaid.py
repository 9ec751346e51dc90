"""Works that were paid more than their table states."""

from __future__ import annotations

import pytest

from generator.audit.flags.income.overpaid import ProjectOverpaid
from tests.support.flags.money_tables import project
from tests.support.flags.sums import decision, outcome, village

ROAD, DEAR = {"projects/2026.csv": project(50_000, 60_000)}, {"projects/2026.csv": project(50_000, 45_000)}
PAID = "2026-07-16,付款,工程建设,,50000,,,项目 2026-02"
CASES = {
    "paid once": (ROAD, PAID, []),
    "paid twice": (ROAD, PAID, PAID.replace("07-16", "09-01"), ["flag 50000"]),
    "again without a link": (ROAD, PAID, "2026-10-09,付川水建筑队,工程建设,,9000", ["flag 9000"]),
    "a small cost that names it": (ROAD, PAID, "2026-10-16,三组道路硬化监理费,工程建设,,1500", ["gap 1500"]),
    "paid elsewhere too": (
        {"projects/2026.csv": project(50_000, 60_000, 不经村账="50000")},
        PAID,
        ["flag 50000"],
    ),
    "above the price": (DEAR, PAID, ["flag 5000"]),
    "above the price with what was paid elsewhere": (
        {"projects/2026.csv": project(70_000, 60_000, 不经村账="20000")},
        PAID,
        ["flag 10000"],
    ),
    "added by a meeting": (DEAR | decision("2026-07-01", "追加", "项目 2026-02", 金额=5000), PAID, []),
}


@pytest.mark.parametrize("case", CASES)
def test_payments_are_held_against_what_was_paid_and_the_price(case, tmp_path):
    files, *entries, expected = CASES[case]

    assert outcome(ProjectOverpaid(), village(tmp_path, files, *entries)) == expected


def test_the_example_of_its_page_holds(tmp_path):
    (flag,) = ProjectOverpaid().find(village(tmp_path, *CASES["paid twice"][:-1]))

    assert ProjectOverpaid.example.endswith(flag.message)
