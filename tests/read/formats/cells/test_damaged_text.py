"""Damage: what office programs do to a text is told wherever it stands, and nothing else is."""

from __future__ import annotations

import pytest

from generator.core.values.item import Field
from generator.read.formats.cells.damaged_text import damage_of, has_traces

VOUCHER = Field("凭证号", "string", {}, example="记-001")
REMARK = Field("备注", "string", {})
MONTH = Field("月份", "string", {}, example="2026-03")


@pytest.mark.parametrize(
    ("text", "code"),
    [
        ("3月1日", "cell-damaged"),
        ("1-Mar", "cell-damaged"),
        ("Mar-24", "cell-damaged"),
        ("2024年3月", "cell-damaged"),
        ("2026/3/1", "cell-damaged"),
        ("#REF!", "cell-damaged"),
        ("#N/A", "cell-damaged"),
        ("#####", "cell-damaged"),
        ("1.23457E+17", "cell-damaged"),
        ("记-001", None),
        ("3-1", None),
        ("2026-03-01", None),
        ("#1", None),
        ("3号", None),
    ],
)
def test_a_damaged_voucher_number_is_known_by_its_form(text: str, code: str | None):
    assert damage_of(text, VOUCHER) == code
    assert has_traces(f"记-001\n{text}\n记-003") == (code is not None)


@pytest.mark.parametrize("column", [REMARK, MONTH])
def test_a_day_is_no_damage_where_days_may_stand(column: Field):
    assert damage_of("3月1日", column) is None
