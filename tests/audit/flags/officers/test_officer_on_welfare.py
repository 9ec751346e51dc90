"""What officer-on-welfare asks about, and what it leaves in peace."""

from __future__ import annotations

import pytest

from generator.audit.flags.officers.own_interest import OfficerOnWelfare
from tests.support.flags.small_cases import (
    outcomes,
    village,
    welfare,
)

CASES = {
    "the director": (welfare("甲青松"), ["flag 1200"]),
    "his wife": (welfare("甲青松之妻"), ["flag 1200"]),
    "a namesake of another group's leader": (welfare("丙平川", 组="五组"), []),
    "a longer name": (welfare("乙山河"), []),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_misuse_is_told_from_honest_records(tmp_path, files, expected):
    assert outcomes(OfficerOnWelfare(), tmp_path, files) == expected


def test_the_pages_example_holds(tmp_path):
    [flag] = OfficerOnWelfare().find(village(tmp_path, CASES["the director"][0]))

    assert OfficerOnWelfare.example.endswith(flag.message)
