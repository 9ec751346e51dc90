"""A large payment needs a meeting with room for it."""

from __future__ import annotations

import pytest

from generator.audit.flags.meetings.undecided import NoMeetingNamed
from tests.support.flags.books import books_of
from tests.support.flags.entries import decided, outcomes, paid
from tests.support.flags.money_tables import loan
from tests.support.flags.registers import meeting, table

LAMPS = meeting("2026-02-10", "安装路灯", "同意安装路灯，不超过 15000 元。")
SMALL = "03-05,购办公家具,办公费,12600"
POND = table("contracts/2026", {"标的": "二组鱼塘", "承包方": "田大壮"})
CASES = {
    "the example": (LAMPS | paid("03-05,购办公家具,办公费,28600"), "flag 28600"),
    "called wages": (LAMPS | paid("03-05,付修田坎工资,维修养护,28600"), "flag 28600"),
    "the meeting has room": (LAMPS | paid(SMALL), "gap 12600"),
    "its sum is used up": (LAMPS | paid(SMALL, "03-01,路灯,公益事业,15000,,,,2026-02-10"), "flag 12600"),
    "a decision without a sum": (decided("2026-02-10", "同意,,") | paid(SMALL), "gap 12600"),
    "a decision on a lease": (decided("2026-02-10", "同意,合同 2020-01,") | POND | paid(SMALL), "flag 12600"),
    "only a ledger": (paid(SMALL), "gap 12600"),
    "exactly the threshold": (paid("03-05,购办公家具,办公费,10000"), ""),
    "just above the threshold": (paid("03-05,购办公家具,办公费,10001"), "gap 10001"),
    "the threshold every month": (LAMPS | paid(*(f"0{n}-05,服务费,其他支出,10000" for n in (1, 2, 3))), ""),
    "month after month": (LAMPS | paid(*(f"0{n}-05,服务费,其他支出,20000" for n in (1, 2, 3))), "gap 60000"),
    "a listed debt": (
        LAMPS | paid("03-05,本金,归还借款,20000,,,往来 Z01") | {"debts/2026Q1.csv": loan(0, 20000)},
        "",
    ),
    "passed on": (LAMPS | paid("03-01,医保,代收代付,+28600", "03-05,医保,代收代付,28600"), ""),
    "more than came in": (LAMPS | paid("03-01,医保,代收代付,+600", "03-05,医保,代收代付,28600"), "gap 28600"),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_a_large_payment_needs_a_meeting_with_room_for_it(tmp_path, files, expected):
    assert outcomes(NoMeetingNamed(), tmp_path, files) == expected


def test_the_example_of_its_page_is_what_it_says(tmp_path):
    [flag] = NoMeetingNamed().find(books_of(tmp_path, CASES["the example"][0]))
    assert NoMeetingNamed.example.endswith(flag.message)
