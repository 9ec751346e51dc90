"""Reads the dates and periods that a cell's text mentions."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from datetime import date

from generator.check.phrases.wording import in_figures
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.period import Period
from generator.read.formats.cells.date_parser import CHINESE_YEAR, read_day, year_in_digits
from generator.read.formats.cells.plain_text import plain

_NUMBER = r"\d\d?|[一二三四五六七八九十]{1,3}"
_YEAR_NUMBER = rf"20\d\d|{CHINESE_YEAR}"
# A date such as 2026-03-05, 3月5 or 20260305. The first three groups, or else the last three, are set.
_DAY = lazy_regex(
    rf"(?<![\d.-])(?:({_YEAR_NUMBER})[-./年])?({_NUMBER})[-./月]({_NUMBER})(?![\d月万元])|(20\d\d)(\d\d)(\d\d)"
)
_YEAR = lazy_regex(rf"(?<!\d)({_YEAR_NUMBER})年")
# Months or quarters, such as 3月, 1-3月 and 二季度, or 上半年 and 下半年 (first and second half-year).
_MONTHS = lazy_regex(rf"(?<!\d)(?:({_NUMBER})[-—~至到、])?({_NUMBER})(月|季度)|([上下])半年")
# A month without a year is taken as last year's if it is more than this many months ahead, because money is
# paid in arrears more often than in advance.
_MONTHS_AHEAD = 3
# A year in which every day of every month exists.
_LEAP_YEAR = 2000


def days_named(text: str, latest: date) -> Iterator[date]:
    """Yield each date in ``text``. A date without a year is its last occurrence up to ``latest``."""
    for date_parts in _DAY.findall(plain(text).upper()):
        year, month, day = date_parts[3:] if date_parts[3] else date_parts[:3]
        # Running text has looser forms than a date cell may have, such as 3.28 and 2026年三月五日.
        month_and_day = f"{in_figures(month)}月{in_figures(day)}日"
        with suppress(ValueError):
            if year:
                yield read_day(f"{year_in_digits(year)}年{month_and_day}", None)
            else:
                yield _last_occurrence(month_and_day, latest)


def _last_occurrence(month_and_day: str, latest: date) -> date:
    """Return the date within the year that ends on ``latest``; raise ValueError if there is none."""
    day = read_day(month_and_day, _LEAP_YEAR)
    is_ahead = (day.month, day.day) > (latest.month, latest.day)
    return day.replace(year=latest.year - 1 if is_ahead else latest.year)


def period_named(text: str, near: date) -> Period | None:
    """Return the year, or the span of the months, quarters and half-years, that ``text`` names.

    Return None if it names no valid period. A missing year is that of ``near``, or the year before if the
    period would start more than three months after ``near``.
    """
    text = plain(text).upper()
    with suppress(ValueError):
        return Period.parse(text)
    with suppress(ValueError):
        stated = _YEAR.search(text)
        year = year_in_digits(stated[1]) if stated else ""
        months = list(_months_in(text))
        if not months:
            return Period.parse(year) if year else None
        first, last = months[0], months[-1]
        start = date(int(year) if year else near.year - (first > near.month + _MONTHS_AHEAD), first, 1)
        end = Period.holding(date(start.year + (last < first), last, 1), "month").end
        usual = (Period.holding(start, kind) for kind in ("quarter", "half", "year"))
        return next(
            (period for period in usual if (period.start, period.end) == (start, end)),
            Period(start, end, "month"),
        )
    return None


def _months_in(text: str) -> Iterator[int]:
    """Yield the first and last month of each period in ``text``; raise ValueError for an invalid number."""
    for first, last, unit, half in _MONTHS.findall(text):
        if half:
            yield from (1, 6) if half == "上" else (7, 12)
        else:
            length = 1 if unit == "月" else 3
            yield (int(in_figures(first or last)) - 1) * length + 1
            yield int(in_figures(last)) * length
