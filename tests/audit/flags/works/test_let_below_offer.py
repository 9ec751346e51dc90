"""What let-below-offer asks about, and what it leaves in peace."""

from __future__ import annotations

import pytest

from generator.audit.flags.works.better_offers import LetBelowOffer
from tests.support.flags.small_cases import (
    auction,
    outcomes,
    pond,
    village,
)

CASES = {
    "signed for less": (auction(合同价=15200), ["flag 8800"]),
    "only the table has less": (auction() | pond(年租金=15200), ["gap 8800"]),
    "the bid was for the term": (auction() | pond(年租金=8000, 开始日="2026-07-01", 到期日="2029-06-30"), []),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_misuse_is_told_from_honest_records(tmp_path, files, expected):
    assert outcomes(LetBelowOffer(), tmp_path, files) == expected


def test_the_pages_example_holds(tmp_path):
    [flag] = LetBelowOffer().find(village(tmp_path, CASES["signed for less"][0]))

    assert LetBelowOffer.example.endswith(flag.message)
