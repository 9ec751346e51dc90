"""A date is read in each order of its numbers that fits, and a question about it offers both dates."""

from __future__ import annotations

from datetime import date

import pytest

from generator.read.formats.cells.date_orders import choice_of_dates, date_readings
from generator.read.formats.cells.date_parser import UNORDERED_DAY


def test_a_date_without_a_year_may_be_the_last_date_of_the_period():
    march = (date(2026, 3, 1), date(2026, 3, 31))
    match = UNORDERED_DAY.fullmatch("31/03")
    assert match is not None

    assert date_readings([match], march) == {(date(2026, 3, 31),)}


def test_both_dates_are_offered_as_they_should_be_typed():
    hint = choice_of_dates("03/11/2026")

    assert "2026年3月11日的，写 2026-03-11" in hint
    assert "2026年11月3日的，写 2026-11-03" in hint


@pytest.mark.parametrize("text", ["14/11/2026", "03/03/2026", "9.3", "soon"])
def test_a_text_that_is_not_two_dates_gets_no_choice(text: str):
    assert choice_of_dates(text) == ""
