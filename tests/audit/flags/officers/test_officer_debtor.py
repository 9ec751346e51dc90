"""What officer-debtor asks about, and what it leaves in peace."""

from __future__ import annotations

import pytest

from generator.audit.flags.officers.taken_money import OfficerDebtor
from tests.support.flags.books import ledger
from tests.support.flags.small_cases import (
    debt,
    debts,
    outcomes,
    spent,
    village,
)

CASES = {
    "the director borrows": (spent("甲青松暂借款,其他支出,,3000"), ["flag 3000"]),
    "only fields tell": (spent("周转,借出款,,3000", "乙 山"), ["flag 3000"]),
    "it came back late": (
        ledger("2026-03-05,甲青松,借出款,,3000", "2026-07-20,甲青松,收回借款,3000,"),
        ["flag 3000"],
    ),
    "it came back soon": (ledger("2026-03-05,甲青松,借出款,,3000", "2026-04-02,甲青松,收回借款,3000,"), []),
    "the debtor is a post": (debts([debt("应收款", "村主任")]), ["flag 23000"]),
    "the village owes him": (debts([debt("借款", "甲青松")]), []),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_misuse_is_told_from_honest_records(tmp_path, files, expected):
    assert outcomes(OfficerDebtor(), tmp_path, files) == expected


def test_the_pages_example_holds(tmp_path):
    [flag] = OfficerDebtor().find(village(tmp_path, CASES["the director borrows"][0]))

    assert OfficerDebtor.example.endswith(flag.message)
