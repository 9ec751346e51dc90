"""Loans and repayments that the ledger and the table of debts tell differently."""

from __future__ import annotations

import pytest

from generator.audit.flags.income.debts import DebtDiffers
from tests.support.flags.money_tables import loan
from tests.support.flags.sums import outcome, village

FILE, REPAID = "debts/2026Q2.csv", "2026-05-02,付款,归还借款,,20000,,,往来 Z01"
CASES = {
    "borrowed and not booked": ({FILE: loan(30_000, 0)}, ["flag 30000"]),
    "repaid with interest": (
        {FILE: loan(0, 20_000)},
        REPAID,
        "2026-05-01,付贷款利息,其他支出,,900,,,往来 Z01",
        [],
    ),
    "repaid only in the ledger": ({FILE: loan(0, 0)}, REPAID, ["flag 20000"]),
    "borrowed from another": ({FILE: loan(0, 0)}, "2026-05-02,收款,借入款,7000,", ["flag 7000"]),
    "and repaid within the quarter": (
        {FILE: loan(0, 0)},
        "2026-05-02,收款,借入款,7000,",
        "2026-06-02,付款,归还借款,,7000",
        [],
    ),
    "what the loan built earns": ({FILE: loan(0, 0)}, "2026-05-02,光伏电站发电,经营收入,7000,", []),
    "repaid since the table": ({FILE: loan(0, 0)}, REPAID.replace("05-02", "08-02"), []),
}


@pytest.mark.parametrize("case", CASES)
def test_loans_must_be_the_same_in_the_table_and_the_ledger(case, tmp_path):
    files, *entries, expected = CASES[case]

    assert outcome(DebtDiffers(), village(tmp_path, files, *entries)) == expected


def test_a_repayment_larger_than_the_debt_is_told_with_both_sums(tmp_path):
    books = village(tmp_path, {FILE: loan(0, 0)}, "2026-08-02,付款,归还借款,,75000,,,往来 Z01")

    (flag,) = DebtDiffers().find(books)

    assert flag.message == "还了 75,000.00 元，欠的只有 60,000.00 元，多还 15,000.00 元。"


def test_the_example_of_its_page_holds(tmp_path):
    (flag,) = DebtDiffers().find(village(tmp_path, *CASES["borrowed and not booked"][:-1]))

    assert DebtDiffers.example.endswith(flag.message)
