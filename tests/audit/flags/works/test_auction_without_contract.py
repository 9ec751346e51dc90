"""What auction-without-contract asks about, and what it leaves in peace."""

from __future__ import annotations

import pytest

from generator.audit.flags.works.auction_ends import AuctionWithoutContract
from tests.support.flags.registers import table
from tests.support.flags.small_cases import (
    auction,
    outcomes,
    pond,
    village,
)

CASES = {
    "no contract follows": (auction() | pond(标的="一组果园", 承包方="孙有福"), ["flag 24000"]),
    "there is no table": (auction(), ["gap 24000"]),
    "the winner has it under another name": (auction() | pond(标的="水面"), []),
    "it is too early": (auction(day="2026-12-20"), []),
    "sold at the price": (
        auction() | table("assets/2026", {"名称": "拖拉机", "原值": 50000, "处置收入": 24000}),
        [],
    ),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_misuse_is_told_from_honest_records(tmp_path, files, expected):
    assert outcomes(AuctionWithoutContract(), tmp_path, files) == expected


def test_the_pages_example_holds(tmp_path):
    [flag] = AuctionWithoutContract().find(village(tmp_path, CASES["no contract follows"][0]))

    assert AuctionWithoutContract.example.endswith(flag.message)
