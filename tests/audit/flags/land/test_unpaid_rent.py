"""Rent that is owed after its day."""

from __future__ import annotations

import pytest

from generator.audit.flags.land.unpaid_rent import UnpaidRent
from tests.support.flags.registers import table
from tests.support.flags.sums import decision, outcome, village

ROW = {"标的": "二组鱼塘", "承包方": "王家养殖场", "年租金": 8000, "本年应收": 8000, "已收": 2000}
OWED, OLD = table("contracts/2026", ROW, 约定付款日="2026-06-30"), table("contracts/2025", ROW)
LISTED = {"对方": "王家养殖场", "事由": "承包费", "合同号": "2020-01", "应收": 6000, "已收": 0, "尚欠": 6000}
POND = "合同 2020-01"


def deferred(until="2027-03-31", **more):
    return OWED | decision("2026-07-28", "缓交", POND, 期限=until, **more)


CASES = {
    "overdue": (OWED, ["flag 6000"]),
    "not yet due": (table("contracts/2026", ROW), []),
    "in both tables": (OWED | table("receivables/2026", LISTED, 约定日="2026-06-30"), ["flag 6000"]),
    "deferred": (deferred(words="同意缓到明年交。"), []),
    "deferred in other words": (deferred(words="暂不催收，明年交清。"), []),
    "the deferral has run out": (deferred("2026-11-30"), ["flag 6000"]),
    "the vote failed": (deferred(yes=10), ["flag 6000"]),
    "partly waived": (OWED | decision("2026-07-28", "减免", POND, 金额=2500), ["flag 3500"]),
    "last year's": (OLD, ["flag 6000"]),
    "paid since": (OLD, f"2026-02-01,收款,发包收入,6000,,,,{POND}", []),
    "the next year's rent pays no arrears": (
        OLD,
        f"2026-02-01,收款,发包收入,8000,,,,{POND},,2026",
        ["flag 6000"],
    ),
    "carried on": (OLD | table("receivables/2026", LISTED, 约定日="2026-06-30"), ["flag 6000"]),
    "less was asked than agreed": (table("contracts/2025", ROW | {"本年应收": 2000}), ["gap 6000"]),
}


@pytest.mark.parametrize("case", CASES)
def test_only_money_or_a_decision_settles_overdue_rent(case, tmp_path):
    files, *entries, expected = CASES[case]

    assert outcome(UnpaidRent(), village(tmp_path, files, *entries)) == expected


def test_a_revoked_deferral_is_said_and_cited(tmp_path):
    (flag,) = UnpaidRent().find(village(tmp_path, deferred() | decision("2026-09-01", "撤销", POND)))

    assert flag.message == "2026-06-30 该交的 6,000.00 元，表里还欠着，会议原先的决定已经撤销。"
    assert [row.stem for row in flag.rows] == ["2026", "2026-07-28", "2026-09-01"]


def test_the_example_of_its_page_holds(tmp_path):
    (flag,) = UnpaidRent().find(village(tmp_path, *CASES["overdue"][:-1]))

    assert UnpaidRent.example.endswith(flag.message)
