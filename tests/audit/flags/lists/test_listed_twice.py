"""What listed-twice asks about, and what it leaves in peace."""

from __future__ import annotations

import pytest

from generator.audit.flags.lists.listed_twice import ListedTwice
from tests.support.flags.registers import subsidies
from tests.support.flags.small_cases import (
    farmland,
    outcomes,
    village,
)

CASES = {
    "one household twice": (farmland("一组,向某子,2", "一组,向某子,2"), ["flag 220"]),
    "in another spelling": (farmland("一组,向某子,2", "第1村民小组,向某子户,3,,另一地块"), ["flag 330"]),
    "in another group with its odd area": (farmland("一组,向某子,2.10", "三组,向某子,2.10"), ["flag 231"]),
    "on a second list": (farmland() | subsidies("2026Q1--farmland-2", "二组,田某甲,2"), ["flag 220"]),
    "many make one flag": (farmland(*(f"一组,向某{x},1" for x in "子丑寅卯" * 2)), ["flag 440"]),
    "a namesake in another group": (farmland("一组,向某子,2", "三组,向某子,2"), []),
    "the next instalment": (farmland(rate="55") | farmland(stem="2026Q3--farmland", rate="55"), []),
    "the difference is paid": (farmland(rate="80") | farmland(stem="2026Q1--farmland-2", rate="30"), []),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_misuse_is_told_from_honest_records(tmp_path, files, expected):
    assert outcomes(ListedTwice(), tmp_path, files) == expected


def test_the_pages_example_holds(tmp_path):
    [flag] = ListedTwice().find(village(tmp_path, CASES["one household twice"][0]))

    assert ListedTwice.example.endswith(flag.message)
