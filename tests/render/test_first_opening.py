"""Pages do not doubt the opening balance of a village's first ledger if a running balance gives it."""

from __future__ import annotations

from generator.render.answers.remarks.settled_warnings import settled_warnings
from tests.support.pages.drawing import SmallCounty

EXPORT = """Date,Description,Debit,Credit,Balance
2026-07-03,Orchard lease,,300,1300
2026-07-09,Street lighting,100,,1200
"""


def test_only_the_clerk_is_reminded_of_the_missing_opening_row(county: SmallCounty):
    county.put("finance/2026-07.csv", EXPORT)
    village = county.book()

    (ledger,) = village.items["finance"]

    assert [warning.code for warning in settled_warnings(village, ledger)] == ["opening-undeclared"]
