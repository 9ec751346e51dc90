"""What sole-valid-offer asks about, and what it leaves in peace."""

from __future__ import annotations

import pytest

from generator.audit.flags.works.tenders import SoleValidOffer
from tests.support.flags.registers import tender
from tests.support.flags.small_cases import (
    WINNER,
    auction,
    outcomes,
    village,
)

CASES = {
    "the rival is not qualified": (tender(WINNER, "河口施工队,120000,不合格"), ["flag 126000"]),
    "nobody else offers": (tender(WINNER, 说明="有资质的单位少"), ["flag 126000"]),
    "the rival is above the ceiling": (tender(WINNER, "河口施工队,132000.01,合格"), ["flag 126000"]),
    "the rival is a branch": (
        tender("川水建筑公司,126000,合格", "川水建筑公司第二分公司,129000,合格"),
        ["flag 126000"],
    ),
    "a rival could have won": (tender(), []),
    "bids above a floor": (auction(), []),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_misuse_is_told_from_honest_records(tmp_path, files, expected):
    assert outcomes(SoleValidOffer(), tmp_path, files) == expected


def test_the_pages_example_holds(tmp_path):
    [flag] = SoleValidOffer().find(village(tmp_path, CASES["the rival is not qualified"][0]))

    assert SoleValidOffer.example.endswith(flag.message)
