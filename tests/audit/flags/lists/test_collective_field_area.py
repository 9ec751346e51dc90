"""What collective-field-area asks about, and what it leaves in peace."""

from __future__ import annotations

import pytest

from generator.audit.flags.lists.areas import CollectiveFieldArea
from tests.support.flags.small_cases import (
    RENTED,
    areas,
    farmland,
    outcomes,
    plot,
    village,
)

CASES = {
    "the area of the collective's field": (areas("36.40") | plot("36.40"), ["flag 4004"]),
    "nearly that area": (areas("36.40") | plot("36.43"), ["flag 4004"]),
    "it rents the field": (areas("36.40") | plot("36.40") | RENTED, []),
    "a pond": (areas("36.40") | plot("36.40", "水面"), []),
    "an area that others have too": (farmland("一组,向某子,6.30", "一组,向某丑,6.30") | plot("6.30"), []),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_misuse_is_told_from_honest_records(tmp_path, files, expected):
    assert outcomes(CollectiveFieldArea(), tmp_path, files) == expected


def test_the_pages_example_holds(tmp_path):
    [flag] = CollectiveFieldArea().find(village(tmp_path, CASES["the area of the collective's field"][0]))

    assert CollectiveFieldArea.example.endswith(flag.message)
