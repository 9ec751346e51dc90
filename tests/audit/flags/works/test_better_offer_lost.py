"""What better-offer-lost asks about, and what it leaves in peace."""

from __future__ import annotations

import pytest

from generator.audit.flags.works.better_offers import BetterOfferLost
from tests.support.flags.registers import tender
from tests.support.flags.small_cases import (
    WINNER,
    auction,
    outcomes,
    village,
)

CASES = {
    "a cheaper offer lost": (tender(WINNER, "河口施工队,120000,合格,报价较高"), ["flag 6000"]),
    "a higher bid lost": (
        tender("丁大河,9000,合格", "金水旺,9500,合格", 控制价=8000, 评选办法="价高者得"),
        ["flag 500"],
    ),
    "it lost on points": (tender(WINNER, "河口施工队,120000,合格,得分低", 评选办法="综合评分"), ["gap 6000"]),
    "it was not qualified": (tender(WINNER, "河口施工队,120000,不合格"), []),
    "the highest bid won": (auction(), []),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_misuse_is_told_from_honest_records(tmp_path, files, expected):
    assert outcomes(BetterOfferLost(), tmp_path, files) == expected


def test_the_pages_example_holds(tmp_path):
    [flag] = BetterOfferLost().find(village(tmp_path, CASES["a cheaper offer lost"][0]))

    assert BetterOfferLost.example.endswith(flag.message)
