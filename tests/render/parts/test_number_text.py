"""Words: figures and days as they are said."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

import pytest
from hypothesis import given
from hypothesis import strategies as st

from generator.render.parts.number_text import amount, day, month_day, rounded_amount


@pytest.mark.parametrize(
    ("value", "expected"),
    [
        ("0", "0 元"),
        ("0.50", "0.50 元"),
        ("308.00", "308 元"),
        ("9999.99", "9,999.99 元"),
        ("10000", "1.0 万元"),
        ("12345.60", "1.2 万元"),
        ("12500", "1.3 万元"),
        ("99949.99", "10.0 万元"),
        ("-12345.60", "-1.2 万元"),
        ("99994999.99", "9,999.5 万元"),
        ("99999500", "1.0 亿元"),
        ("100000000", "1.0 亿元"),
        ("1234567890.12", "12.3 亿元"),
        ("999994999999.99", "9,999.9 亿元"),
        ("999999999999.99", "1.0 万亿元"),
        ("-2000000000000", "-2.0 万亿元"),
    ],
)
def test_large_amounts_are_rounded_to_wan_or_yi(value, expected):
    assert rounded_amount(Decimal(value)) == expected


def test_other_units_are_worded_with_their_own_name():
    assert rounded_amount(Decimal("2.50"), "小时") == "2.50 小时"
    assert rounded_amount(Decimal(3), "小时") == "3 小时"


@given(st.decimals(min_value=-(10**12), max_value=10**12, places=2))
def test_a_printed_amount_reads_back_as_itself(value):
    assert Decimal(amount(value).replace(",", "")) == value


def test_days_are_written_with_spaces_and_without_leading_zeros():
    assert day(date(2026, 3, 5)) == "2026年3月5日"
    assert month_day(date(2026, 12, 31)) == "12月31日"
    assert (day(None), month_day(None)) == ("", "")


@pytest.mark.parametrize(
    ("value", "expected"), [("0.5283", "5,283 元"), ("30", "30.0 万元"), ("12345", "1.2 亿元")]
)
def test_an_amount_kept_in_wan_is_worded_like_any_other_money(value: str, expected: str):
    assert rounded_amount(Decimal(value), "万元") == expected
