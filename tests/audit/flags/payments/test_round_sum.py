"""A large round sum needs a basis."""

from __future__ import annotations

import pytest

from generator.audit.flags.payments.round_sums import RoundSum
from tests.support.flags.books import books_of
from tests.support.flags.entries import decided, outcomes, paid, receipt

FEE, BACKED = "03-05,协调费,其他支出,8000", f"03-06,购水泵,其他支出,6000,,{receipt('a')}"
CASES = {
    "the example": (paid(FEE, BACKED), "flag 8000"),
    "a remark excuses nothing": (paid(FEE + ",80 次，每次 100 元", BACKED), "flag 8000"),
    "no receipts at all": (paid(FEE), "gap 8000"),
    "decided": (paid(FEE + ",,,,2026-02-10", BACKED) | decided("2026-02-10", "同意,,8000"), ""),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_a_large_round_sum_needs_a_basis(tmp_path, files, expected):
    assert outcomes(RoundSum(), tmp_path, files) == expected


def test_the_example_of_its_page_is_what_it_says(tmp_path):
    [flag] = RoundSum().find(books_of(tmp_path, CASES["the example"][0]))
    assert RoundSum.example.endswith(flag.message)
