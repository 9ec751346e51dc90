"""A loan stays a loan whatever its summary says of its terms and its purpose."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.payments.open_advances import OpenAdvance
from tests.support.flags.books import books_of, ledger
from tests.support.flags.entries import booked, said


@pytest.mark.parametrize(
    ("summary", "expected"),
    [
        ("借给钱永福周转，按月付利息", ["flag 4600"]),
        ("借给丰收合作社，到期还本付息", ["flag 4600"]),
        ("借给村民马三月利息一分", ["flag 4600"]),
        ("借给何贵还贷款", ["flag 4600"]),
        ("马三暂借（月利息一分）", ["flag 4600"]),
        ("赵德海借款用于还房贷", ["flag 4600"]),
        ("马三借款，月利息一分", ["note 4600"]),
        ("其他应收款—冯大勇", ["note 4600"]),
        ("内部往来—唐有福", ["note 4600"]),
        ("付信用社借款利息", []),
        ("付马三借给村里的钱的利息", []),
        ("归还马三借款，含利息", []),
        ("归还借款（用于修路）", []),
    ],
)
def test_a_payment_that_lends_is_asked_about_whatever_its_terms(tmp_path, summary, expected):
    books = books_of(tmp_path, ledger(f"2026-03-10,{summary},其他支出,,4600"))
    assert said(OpenAdvance(), books) == expected


def test_a_loan_at_interest_that_came_back_is_no_flag(tmp_path):
    lent = "2026-03-10,借给马三，月利息一分,其他支出,,4600,马三"
    books = booked(tmp_path, {}, lent, "2026-03-25,马三归还借款,其他收入,4600,,马三")
    assert said(OpenAdvance(), books) == []
