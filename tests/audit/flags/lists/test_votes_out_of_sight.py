"""What votes-out-of-sight asks about, and what it leaves in peace."""

from __future__ import annotations

import pytest

from generator.audit.flags.lists.votes import VotesOutOfSight
from tests.support.flags.small_cases import (
    election,
    outcomes,
    village,
)

CASES = {
    "many use the carried box": (election(box=300), ["flag"]),
    "many vote by proxy": (election(proxy=202), ["flag"]),
    "many do one or the other": (election(box=130, proxy=160), ["flag"]),
    "few do": (election(), []),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_misuse_is_told_from_honest_records(tmp_path, files, expected):
    assert outcomes(VotesOutOfSight(), tmp_path, files) == expected


def test_the_pages_example_holds(tmp_path):
    [flag] = VotesOutOfSight().find(village(tmp_path, CASES["many use the carried box"][0]))

    assert VotesOutOfSight.example.endswith(flag.message)
