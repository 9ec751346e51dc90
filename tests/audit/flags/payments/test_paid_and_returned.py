"""Money that was long out is asked about."""

from __future__ import annotations

import pytest

from generator.audit.flags.payments.returned_payments import PaidAndReturned
from tests.support.flags.books import books_of
from tests.support.flags.entries import outcomes, paid
from tests.support.flags.officers import parties, roster

TREES = "02-10,苗木款,公益事业,30000"
SOON = paid(TREES, "02-20,退回苗木款,公益事业,-30000")
CASES = {
    "the example": (paid(TREES, "05-10,退回苗木款,公益事业,-30000"), "flag 30000"),
    "a part by its voucher": (paid(TREES, "05-10,退款,其他收入,+12000,,,凭证 2026-02 记-001"), "flag 12000"),
    "perhaps a slip": (paid(TREES, "05-10,冲销,公益事业,-30000"), "gap 30000"),
    "soon": (SOON, ""),
    "soon from an officer": (SOON | roster() | parties("2026-02-10,,30000,甲青松,,"), "flag 30000"),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_money_that_was_long_out_is_asked_about(tmp_path, files, expected):
    assert outcomes(PaidAndReturned(), tmp_path, files) == expected


def test_the_example_of_its_page_is_what_it_says(tmp_path):
    [flag] = PaidAndReturned().find(books_of(tmp_path, CASES["the example"][0]))
    assert PaidAndReturned.example.endswith(flag.message)
