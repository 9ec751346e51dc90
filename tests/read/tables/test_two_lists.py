"""A ledger with a list of income and one of expenses gets its balances in the order of its dates."""

from __future__ import annotations

from datetime import date
from pathlib import Path

from tests.support.pages.drawing import SmallCounty

LISTS = """\
income:
  - {date: 2026-10-08, description: Rent, amount: 8000}
  - {date: 2026-10-27, description: Hall hire, amount: 400}
expenses:
  - {date: 2026-10-03, description: Bulbs, amount: 450}
  - {date: 2026-10-20, description: Canal repair, amount: 3200}
"""


def test_balances_follow_the_dates_and_numbers_follow_the_file(tmp_path: Path):
    suffix = "yaml"
    county = SmallCounty(tmp_path)
    county.put("finance/2026-09.csv", "date,description,income\n2026-09-01,Opening balance,52000\n")
    county.put(f"finance/2026-10.{suffix}", f"{LISTS}closing_balance: 56750\n")

    _september, ledger = county.book(date(2026, 11, 5)).items["finance"]

    assert ledger.table.keys(("序号", "结余")) == [
        ("003", 51550),
        ("001", 59550),
        ("004", 56350),
        ("002", 56750),
    ]
    assert "not-ascending" not in [finding.code for finding in ledger.findings]
