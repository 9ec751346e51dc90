"""A named meeting is on record."""

from __future__ import annotations

import pytest

from generator.audit.flags.meetings.undecided import MeetingNotOnRecord
from tests.support.flags.books import books_of
from tests.support.flags.entries import outcomes, paid
from tests.support.flags.registers import meeting

LAMPS = meeting("2026-02-10", "安装路灯", "同意安装路灯，不超过 15000 元。")
PAID = "04-05,购办公家具,办公费,28600"
CASES = {
    "the example": (LAMPS | paid(PAID + ",2026-03-20 村民代表会议"), "flag 28600"),
    "in its column": (LAMPS | paid(PAID + ",,,,2026-03-20"), "flag 28600"),
    "on record": (LAMPS | paid(PAID + ",,,,2026-02-10"), ""),
    "before the records begin": (LAMPS | paid(PAID + ",,,,2025-11-20"), "gap 28600"),
    "last week": (LAMPS | paid("12-28,除雪机,其他支出,28600,,,,2026-12-24", end="2026-12"), "gap 28600"),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_a_named_meeting_is_on_record(tmp_path, files, expected):
    assert outcomes(MeetingNotOnRecord(), tmp_path, files) == expected


def test_the_example_of_its_page_is_what_it_says(tmp_path):
    [flag] = MeetingNotOnRecord().find(books_of(tmp_path, CASES["the example"][0]))
    assert MeetingNotOnRecord.example.endswith(flag.message)
