"""A very long cell does not stall a check."""

from __future__ import annotations

from decimal import Decimal

from tests.support.checks.small import findings_of, table_of

LENGTH = 5_000


def test_a_cell_of_any_length_is_read_in_good_time():
    for cell in ("壹" * LENGTH, "壹佰" * (LENGTH // 2), "9" * LENGTH, "9零" * (LENGTH // 2), "零" * LENGTH):
        table = table_of("号 数:number", [[cell, Decimal(1)]])
        for law, rule in (("in_words", {"number": "数", "words": "号"}), ("continuous", {"column": "号"})):
            assert len(findings_of(law, rule, table)) <= 1
