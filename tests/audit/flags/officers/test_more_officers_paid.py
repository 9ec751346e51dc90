"""What more-officers-paid asks about, and what it leaves in peace."""

from __future__ import annotations

import pytest

from generator.audit.flags.officers.head_count import MoreOfficersPaid
from tests.support.flags.small_cases import (
    election,
    outcomes,
    payroll,
    village,
)

CASES = {
    "three are paid and two serve": (payroll(("村干部", 3, 3)), ["flag 3000"]),
    "the third has a row": (payroll(("村干部", 2, 3), ("副主任", 1, 3)), ["flag 3000"]),
    "the replaced are still paid": (election() | payroll(("村干部", 4, 3), quarter=3), ["flag 6000"]),
    "old and new share a month": (election() | payroll(("村干部", 2, 3), ("委员", 2, 1)), []),
    "the third is hired": (payroll(("村干部", 2, 3), ("聘用村干部", 1, 3)), []),
    "the same two get a bonus": (payroll(("村干部", 2, 3), ("村干部绩效", 2, 3)), []),
    "the roster has no supervisors": (payroll(("监委会主任", 3, 3)), []),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_misuse_is_told_from_honest_records(tmp_path, files, expected):
    assert outcomes(MoreOfficersPaid(), tmp_path, files) == expected


def test_the_pages_example_holds(tmp_path):
    [flag] = MoreOfficersPaid().find(village(tmp_path, CASES["three are paid and two serve"][0]))

    assert MoreOfficersPaid.example.endswith(flag.message)
