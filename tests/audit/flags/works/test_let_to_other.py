"""What let-to-other asks about, and what it leaves in peace."""

from __future__ import annotations

import pytest

from generator.audit.flags.works.auction_ends import LetToOther
from tests.support.flags.small_cases import (
    auction,
    outcomes,
    pond,
    village,
)

CASES = {
    "the loser has it": (auction() | pond(承包方="马老六", 年租金=15200), ["flag 8800"]),
    "the winner has it": (auction() | pond(), []),
    "the former tenant had it": (auction() | pond(承包方="马老六", 签订日="2021-01-01"), []),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_misuse_is_told_from_honest_records(tmp_path, files, expected):
    assert outcomes(LetToOther(), tmp_path, files) == expected


def test_the_pages_example_holds(tmp_path):
    [flag] = LetToOther().find(village(tmp_path, CASES["the loser has it"][0]))

    assert LetToOther.example.endswith(flag.message)
