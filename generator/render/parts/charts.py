"""Bar charts drawn at build time, with the figure printed beside each bar."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from typing import NamedTuple

from generator.core.values.table import ZERO
from generator.render.parts.number_text import YUAN, amount, ledger_figure


class Bar(NamedTuple):
    """One bar: what it stands for, its figure as printed, and its length in per cent of the longest."""

    label: str
    figure: str
    percent: int
    link: str = ""


class BarChart(NamedTuple):
    """A titled list of bars; ``tone`` selects the style: "in" (income), "out" (expense) or "plain".

    ``tone`` is "pairs" if every second bar is compared with the bar before it.
    """

    title: str
    tone: str
    bars: tuple[Bar, ...]
    note: str = ""


def bar_chart(
    title: str,
    entries: Sequence[tuple[str, Decimal]],
    *,
    tone: str = "plain",
    decimals: int = 2,
    note: str = "",
    unit: str = "",
) -> BarChart | None:
    """Return a chart of ``entries`` in the order given, or None when there is nothing to compare."""
    longest = max((abs(value) for _label, value in entries), default=ZERO)
    if not longest:
        return None

    def figure(value: Decimal) -> str:
        return ledger_figure(value) if unit == YUAN else amount(value, decimals)

    bars = tuple(Bar(label, figure(value), bar_percent(value, longest)) for label, value in entries)
    return BarChart(title, tone, bars, note)


def bar_percent(value: Decimal, longest: Decimal) -> int:
    """Return a bar's length in per cent; at least 1 for any value but zero, so that it stays visible."""
    return max(1, int(abs(value) * 100 / longest)) if value else 0
