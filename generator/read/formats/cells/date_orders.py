"""The dates that a text such as 03/11/2026 may mean, depending on the order of its numbers."""

from __future__ import annotations

import re
from collections.abc import Sequence
from contextlib import suppress
from datetime import date

from generator.core.language import _
from generator.core.values.period import Period
from generator.read.formats.cells.date_parser import UNORDERED_DAY

# The positions of year, month and day in the date formats M/D/Y, D/M/Y and Y/M/D.
_ORDERS = ((2, 0, 1), (2, 1, 0), (0, 1, 2))


def date_readings(matches: Sequence[re.Match[str]], span: tuple[date, date] | None) -> set[tuple[date, ...]]:
    """Return the dates that matches of ``UNORDERED_DAY`` mean in each order that fits them all."""
    fitting = set()
    for order in _ORDERS:
        with suppress(ValueError):
            fitting.add(tuple(day_in_order(match, order, span) for match in matches))
    return fitting


def day_in_order(match: re.Match[str], order: Sequence[int], span: tuple[date, date] | None) -> date:
    """Return the date with its year, month and day at the positions ``order``; raises ValueError."""
    year, month, day = (match[index + 1] or "" for index in order)
    if len(year) == len("2026"):
        return date(int(year), int(month), int(day))
    # A spreadsheet shows 10.10 (10 October) as 10.1, so such a date is ambiguous.
    may_lack_zero = not year and match[0].endswith((".1", ".2", ".3"))
    if span is None or span[0].year != span[1].year or year not in ("", f"{span[0]:%y}") or may_lack_zero:
        raise ValueError
    day_in_year = date(span[0].year, int(month), int(day))
    if not span[0] <= day_in_year <= span[1]:
        raise ValueError
    return day_in_year


def choice_of_dates(text: str) -> str:
    """Return how to write each of the two dates that a text such as 03/11/2026 may mean; else ""."""
    match = UNORDERED_DAY.fullmatch(text)
    days = sorted(day for (day,) in date_readings([match], None)) if match else []
    if len(days) != 2:
        return ""
    titles = [Period.holding(day, "day").title for day in days]
    hint = _("Write {first} for {first_title}, or {second} for {second_title}")
    return hint.format(first=days[0], first_title=titles[0], second=days[1], second_title=titles[1])
