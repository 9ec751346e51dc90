"""What party-changed asks about, and what it leaves in peace."""

from __future__ import annotations

import pytest

from generator.audit.flags.officers.changed_parties import PartyChanged
from tests.support.flags.small_cases import (
    outcomes,
    replaced,
    village,
)

CASES = {
    "the payee was an officer": (replaced("甲青松,,"), ["flag 3000"]),
    "the payee was a restaurant": (replaced("聚福酒楼,,"), ["flag 3000"]),
    "the handler had approved": (replaced(",,吴二"), ["flag 3000"]),
    "another change": (replaced("周一,,"), ["gap 3000"]),
    "no change": (replaced(",,"), []),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_misuse_is_told_from_honest_records(tmp_path, files, expected):
    assert outcomes(PartyChanged(), tmp_path, files) == expected


def test_the_pages_example_holds(tmp_path):
    [flag] = PartyChanged().find(village(tmp_path, CASES["the payee was an officer"][0]))

    assert PartyChanged.example.endswith(flag.message)
