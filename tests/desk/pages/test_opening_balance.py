"""The reviewer is told whether a table's opening balance continues the period before it."""

from __future__ import annotations

import re
from pathlib import Path

from generator.desk.pages.reviewer.opening_balance import opening_notes
from tests.support.pages.drawing import SmallCounty

HEADING = "日期,账户,摘要,收入,支出,结余\n"


def test_an_opening_of_zero_is_doubted_if_an_earlier_month_closed_with_money(tmp_path: Path):
    county = SmallCounty(tmp_path)
    county.put("finance/2026-07.csv", HEADING + "2026-07-01,银行,上月结转,,,700\n")
    # August is missing, so the continuity check does not hold September back.
    county.put("finance/2026-09.csv", HEADING + "2026-09-01,银行,上月结转,,,0\n")
    village = county.book()
    _july, september = village.items["finance"]

    notes = opening_notes(village, september)

    assert [re.findall(r"\d+\.\d\d", note) for note in notes.doubted] == [["0.00", "700.00"]]
