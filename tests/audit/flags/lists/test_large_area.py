"""What large-area asks about, and what it leaves in peace."""

from __future__ import annotations

import pytest

from generator.audit.flags.lists.areas import LargeArea
from tests.support.flags.books import books_of
from tests.support.flags.small_cases import (
    RENTED,
    areas,
    farmland,
    outcomes,
    village,
)

CASES = {
    "an area far above the usual": (farmland("一组,向某子,60"), ["flag 6600"]),
    "a remark excuses nothing": (farmland("一组,向某子,60,,含代耕 55 亩"), ["flag 6600"]),
    "it rents the land": (farmland("一组,向某子,40") | RENTED, []),
    "a neighbour gave it up": (
        areas(40) | farmland("一组,向某子,4", "一组,向某丑,36", stem="2025Q1--farmland"),
        [],
    ),
    "a cooperative": (farmland("一组,丰收合作社,60"), []),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_misuse_is_told_from_honest_records(tmp_path, files, expected):
    assert outcomes(LargeArea(), tmp_path, files) == expected


def test_a_flag_on_a_household_keeps_its_id_when_the_next_list_comes(tmp_path):
    [before] = LargeArea().find(
        books_of(tmp_path, {}, private=farmland("一组,向某子,60", stem="2025Q1--farmland"))
    )
    [after] = LargeArea().find(books_of(tmp_path, {}, private=areas(60, 60)))
    assert (before.id, after.rows[0].stem) == (after.id, "2026Q1--farmland")


def test_the_pages_example_holds(tmp_path):
    [flag] = LargeArea().find(village(tmp_path, CASES["an area far above the usual"][0]))

    assert LargeArea.example.endswith(flag.message)
