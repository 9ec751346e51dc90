"""Lent money must come back."""

from __future__ import annotations

from datetime import date

import pytest

from generator.audit.flags.payments.open_advances import OpenAdvance
from tests.support.flags.books import books_of
from tests.support.flags.entries import outcomes, paid
from tests.support.flags.officers import parties
from tests.support.flags.registers import table

ADVANCE, LOAN = "02-10,预支工作经费,其他支出,8500", "02-10,周转,借出款,8500"
DEBT = {"种类": "其他债权", "对方": "田大壮", "事由": "暂借款", "期初余额": 8500, "期末余额": 8500}
CASES = {
    "the example": (paid(ADVANCE), "flag 8500"),
    "returned": (paid(ADVANCE, "03-01,交回,其他收入,+8500"), ""),
    "perhaps spent": (paid(ADVANCE, "03-01,退回预支工作经费余款,其他收入,+500"), "gap 8000"),
    "a part of a loan": (paid(LOAN, "03-01,交来,收回借款,+500", "03-09,承包费,发包收入,+8000"), "flag 8000"),
    "another repays": (
        paid(LOAN, "03-01,交来,收回借款,+8500")
        | parties("2026-02-10,,8500,田大壮,,", "2026-03-01,,8500,向小山,,"),
        "flag 8500",
    ),
    "the ledger ends too soon": (paid(ADVANCE, end="2026-02"), "gap 8500"),
    "only among the debts": (table("debts/2026Q2", DEBT), "flag 8500"),
    "in both": (paid(LOAN + ",,,往来 001") | table("debts/2026Q2", DEBT), "flag 8500"),
    "not yet due": (paid(LOAN + ",,,往来 001") | table("debts/2026Q2", DEBT, 约定日="2027-02-01"), ""),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_lent_money_must_come_back(tmp_path, files, expected):
    assert outcomes(OpenAdvance(), tmp_path, files) == expected


def test_the_example_of_its_page_is_what_it_says(tmp_path):
    [flag] = OpenAdvance().find(books_of(tmp_path, CASES["the example"][0]))
    assert OpenAdvance.example.endswith(flag.message)


@pytest.mark.parametrize(("days_left", "expected"), [(1, 0), (0, 1)])
def test_an_advance_is_flagged_from_the_day_that_it_is_due(tmp_path, days_left: int, expected: int):
    books = books_of(tmp_path, paid(ADVANCE, end="2026-12"))
    age = (books.as_of - date(2026, 2, 10)).days

    assert len(list(OpenAdvance(days=age + days_left).find(books))) == expected
