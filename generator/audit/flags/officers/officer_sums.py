"""Adds up amounts that may appear in several tables."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from decimal import Decimal

from generator.subjects.finance.rows import Row


def largest_total(amounts: Iterable[tuple[Row, Decimal]]) -> Decimal:
    """Return the largest of the sums by kind of table: a project and its payments are the same money."""
    sums: dict[str, Decimal] = defaultdict(Decimal)
    for row, amount in amounts:
        sums[row.resource.item.name] += amount
    return max(sums.values())
