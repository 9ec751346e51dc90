"""Days: whatever a clerk, a bank or a spreadsheet writes behind a day takes nothing from it."""

from __future__ import annotations

from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st

from generator.read.formats.cells.date_parser import read_day

TWENTIETH = date(2026, 10, 20)


@pytest.mark.parametrize(
    "text",
    [
        "2026/10/20 0:00",
        "2026-10-20 0:00:00",
        "2026.10.20",
        "2026年10月20日 0:00",
        "2026年10月20日上午9时30分",
        "2026/10/20 下午 9:30",
        "2026/10/20 9:30:00 PM",
        "2026-10-20T09:30:15+08:00",
        "2026年10月20日（星期二）",
        "2026/10/20 周二 10:00",
        "20261020093000",
        "202610200930",
        "２０２６年１０月２０日",
        "二〇二六年十月二十日",
        "二○二六年十月廿日",
        "2026\u200b-10-20\u202c",
        "10月20日 9:30",
    ],
)
def test_a_day_is_read_whatever_stands_behind_it(text: str):
    assert read_day(text, 2026) == TWENTIETH


@pytest.mark.parametrize(
    "text",
    [
        *("2026/10/200:00", "2026-10-2 0", "26/10/20", "10/20/2026", "2026-10-20 25:00", "2026-10-20 24:00"),
        *("2026-10-19T16:00:00Z", "2026-10", "2026年10月1日至20日", "2026/10-20", "20261320093000"),
    ],
)
def test_an_ambiguous_day_is_not_guessed(text: str):
    with pytest.raises(ValueError, match=r"^"):
        read_day(text, 2026)


@given(st.dates(date(1990, 1, 1), date(2060, 1, 1)), st.times())
def test_no_time_of_day_changes_the_day(day: date, time):
    for written in (
        f"{day.year}/{day.month}/{day.day}",
        f"{day.year}年{day.month}月{day.day}日",
        day.isoformat(),
    ):
        assert read_day(f"{written} {time.hour}:{time.minute:02}", None) == day
        assert read_day(f"{written} {time:%H:%M:%S}", None) == day
