"""What extra-months-paid asks about, and what it leaves in peace."""

from __future__ import annotations

import pytest

from generator.audit.flags.officers.extra_months import ExtraMonthsPaid
from tests.support.flags.small_cases import (
    outcomes,
    payroll,
    village,
)

CASES = {
    "four months in a quarter": (
        payroll(("村干部", 2, 3), quarter=1) | payroll(("村干部", 2, 4)),
        ["flag 2000"],
    ),
    "one was owed": (payroll(("村干部", 2, 2), quarter=1) | payroll(("村干部", 2, 4)), []),
    "the quarter before has no table": (payroll(("村干部", 2, 6)), []),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_misuse_is_told_from_honest_records(tmp_path, files, expected):
    assert outcomes(ExtraMonthsPaid(), tmp_path, files) == expected


def test_the_pages_example_holds(tmp_path):
    [flag] = ExtraMonthsPaid().find(village(tmp_path, CASES["four months in a quarter"][0]))

    assert ExtraMonthsPaid.example.endswith(flag.message)
