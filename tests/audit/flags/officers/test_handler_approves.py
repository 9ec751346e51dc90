"""What handler-approves asks about, and what it leaves in peace."""

from __future__ import annotations

import pytest

from generator.audit.flags.officers.taken_money import HandlerApproves
from tests.support.flags.small_cases import (
    outcomes,
    signed,
    village,
)

CASES = {
    "one signs twice": (signed("甲青松", "甲青松"), ["flag 3000"]),
    "with a title": (signed("甲 青松", "主任甲青松（代）"), ["flag 3000"]),
    "by surname and title": (signed("甲青松", "甲村长"), ["flag 3000"]),
    "by his post": (signed("甲青松", "村主任"), ["flag 3000"]),
    "he approves for another": (signed("甲小松", "甲主任"), []),
    "a second approves": (signed("甲青松", "甲青松、乙山"), []),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_misuse_is_told_from_honest_records(tmp_path, files, expected):
    assert outcomes(HandlerApproves(), tmp_path, files) == expected


def test_the_pages_example_holds(tmp_path):
    [flag] = HandlerApproves().find(village(tmp_path, CASES["one signs twice"][0]))

    assert HandlerApproves.example.endswith(flag.message)
