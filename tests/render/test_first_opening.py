"""Pages do not doubt the opening balance of a village's first ledger if a running balance gives it."""

from __future__ import annotations

import pytest

from generator.render.answers.remarks.settled_warnings import settled_warnings
from tests.support.pages.drawing import SmallCounty

EXPORT = """Date,Description,Debit,Credit,Balance
2026-07-03,Orchard lease,,300,1300
2026-07-09,Street lighting,100,,1200
"""
# This is what an import stores for a sheet that has its opening and closing balances outside its rows.
IMPORTED = """date,description,income,expense,balance
2026-07-03,Orchard lease,300,,1300
2026-07-05,Paper,,40,
2026-07-09,Street lighting,,100,1160
"""


@pytest.mark.parametrize("text", [EXPORT, IMPORTED], ids=["export", "imported"])
def test_only_the_clerk_is_reminded_of_the_missing_opening_row(county: SmallCounty, text: str):
    county.put("finance/2026-07.csv", text)
    village = county.book()

    (ledger,) = village.items["finance"]

    assert [warning.code for warning in settled_warnings(village, ledger)] == ["opening-undeclared"]
