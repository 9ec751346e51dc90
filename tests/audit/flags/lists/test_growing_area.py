"""What growing-area asks about, and what it leaves in peace."""

from __future__ import annotations

import pytest

from generator.audit.flags.lists.areas import GrowingArea
from tests.support.flags.registers import subsidies
from tests.support.flags.small_cases import (
    RENTED,
    areas,
    farmland,
    outcomes,
    village,
)

CASES = {
    "it grows every year": (areas(4, 5, 6), ["flag 220"]),
    "it jumped and stayed": (areas(4, 8, 8), ["flag 440"]),
    "one small rise": (areas(4, 5), []),
    "it rents the land": (areas(4, 40) | RENTED, []),
    "a neighbour gave it up": (
        areas(8) | farmland("一组,向某子,4", "一组,向某丑,4", stem="2025Q1--farmland"),
        [],
    ),
    "all were measured anew": (
        subsidies("2025Q1--farmland", *(f"一组,向某{x},2" for x in "子丑寅卯辰"))
        | subsidies("2026Q1--farmland", *(f"一组,向某{x},4" for x in "子丑寅卯辰")),
        [],
    ),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_misuse_is_told_from_honest_records(tmp_path, files, expected):
    assert outcomes(GrowingArea(), tmp_path, files) == expected


def test_the_pages_example_holds(tmp_path):
    [flag] = GrowingArea().find(village(tmp_path, CASES["it grows every year"][0]))

    assert GrowingArea.example.endswith(flag.message)
