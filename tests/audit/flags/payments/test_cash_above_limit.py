"""Cash above the limit is soon paid out."""

from __future__ import annotations

from decimal import Decimal

import pytest

from generator.audit.flags.payments.cash import CashAboveLimit
from tests.support.flags.books import books_of
from tests.support.flags.entries import cash, outcomes

CASES = {
    "the example": (cash(until=27), "flag 12100"),
    "the day before a payout": (cash(until=4), ""),
    "paid out on the third working day": (cash(until=6), ""),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_cash_above_the_limit_is_soon_paid_out(tmp_path, files, expected):
    assert outcomes(CashAboveLimit(), tmp_path, files) == expected


def test_the_countys_limit_counts(tmp_path):
    assert outcomes(CashAboveLimit(cash_limit=Decimal(20000)), tmp_path, cash(until=27)) == ""


def test_the_example_of_its_page_is_what_it_says(tmp_path):
    [flag] = CashAboveLimit().find(books_of(tmp_path, CASES["the example"][0]))
    assert CashAboveLimit.example.endswith(flag.message)
