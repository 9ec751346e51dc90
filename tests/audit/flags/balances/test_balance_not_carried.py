"""What balance-not-carried asks about, and what it leaves in peace."""

from __future__ import annotations

import pytest

from generator.audit.flags.balances.carried_balances import BalanceNotCarried
from tests.support.flags.books import ledger
from tests.support.flags.small_cases import (
    debt,
    debts,
    decision,
    outcomes,
    village,
)

CASES = {
    "a debt appears and is repaid": (ledger() | debts([], [debt("借款", less=6500)]), ["flag 6500"]),
    "it only appears": (ledger() | debts([], [debt("借款")]), ["gap 23000"]),
    "it is in the first table": (ledger() | debts([debt("借款", less=23000)], []), []),
    "a claim vanishes": (ledger() | debts([debt()], []), ["flag 23000"]),
    "a part came back": (
        ledger("2026-05-09,还款,收回借款,3000,,,,往来 Z01") | debts([debt()], []),
        ["flag 20000"],
    ),
    "all came back": (ledger("2026-05-09,还款,收回借款,23000,,,,往来 Z01") | debts([debt()], []), []),
    "unlinked money may be it": (
        ledger("2026-05-09,杂项,其他收入,25000,") | debts([debt()], []),
        ["gap 23000"],
    ),
    "a meeting waived it": (ledger() | debts([debt()], []) | decision("减免", 23000, link="往来 Z01"), []),
    "it is left out once": (ledger() | debts([debt()], [], [debt()]), []),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_misuse_is_told_from_honest_records(tmp_path, files, expected):
    assert outcomes(BalanceNotCarried(), tmp_path, files) == expected


def test_the_pages_example_holds(tmp_path):
    [flag] = BalanceNotCarried().find(village(tmp_path, CASES["a debt appears and is repaid"][0]))

    assert BalanceNotCarried.example.endswith(flag.message)
