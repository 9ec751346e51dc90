"""Debts, rates and closed lists about which one table, or one row, would say too much."""

from __future__ import annotations

from decimal import Decimal

from generator.render.answers.plain_answers import totals_sentence
from generator.render.data.public_table import Totals


def test_a_closed_list_does_not_take_its_rows_for_different_persons(books):
    resource = books["qingshi"].items["welfare_list"][0]

    assert "保障人数合计 8 人次" in totals_sentence(resource, Totals(8, {"保障人数": Decimal(8)}))
