"""Compensation for land that the ledger lacks or keeps."""

from __future__ import annotations

import pytest

from generator.audit.flags.income.unbooked import CompensationNotBooked
from tests.support.flags.registers import table
from tests.support.flags.sums import outcome, village

ROW = {"项目": "县道拓宽占地", "补偿种类": "土地补偿费", "面积": 2, "收到": 100000, "决定会议": "成员大会"}
ROW |= {"集体留用": 30000, "分配到户": 70000, "未分配": 0, "涉及户数": 7}
FILE = "land_compensation/2026-08-10"
LAND, WHOLE = table(FILE, ROW), "2026-08-02,收款,其他收入,100000,,,,补偿 001"
CASES = {
    "never booked": (LAND, ["flag 30000"]),
    "booked": (LAND, WHOLE.replace("100000", "30000"), []),
    "only the households' part": (
        LAND,
        "2026-08-02,收款,代收代付,70000,,,,补偿 001",
        "2026-08-09,付款,代收代付,,70000,,,补偿 001",
        ["flag 30000"],
    ),
    "households paid short": (LAND, WHOLE, "2026-08-09,付款,代收代付,,50000,,,补偿 001", ["flag 20000"]),
    "held elsewhere": (table(FILE, ROW, 不经村账=30000), ["note 30000"]),
    "a remark excuses nothing": (table(FILE, ROW, 备注="由镇里代管"), ["flag 30000"]),
    "listed again": (LAND | table("land_compensation/2026-09-10", ROW), ["flag 30000"]),
}


@pytest.mark.parametrize("case", CASES)
def test_compensation_must_come_in_and_reach_the_households(case, tmp_path):
    files, *entries, expected = CASES[case]

    assert outcome(CompensationNotBooked(), village(tmp_path, files, *entries)) == expected


def test_the_example_of_its_page_holds(tmp_path):
    (flag,) = CompensationNotBooked().find(village(tmp_path, *CASES["never booked"][:-1]))

    assert CompensationNotBooked.example.endswith(flag.message)
