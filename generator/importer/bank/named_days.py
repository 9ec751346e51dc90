"""Finds the days that a bank's export names outside its lines: it may start or stop on any of them."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from datetime import date
from typing import NamedTuple

from generator.core.system.lazy_regex import lazy_regex

_TIME = r"(?:[\sT]*\d\d?[:时]\d\d(?:[:分]\d\d秒?)?)?"
_TO = r"[\s|]*[-~—–至到]+[\s|]*"
# 2026-03-05, 20260305 or 3月5日. Group 1 is the year; month and day are groups 2-3, 4-5 or 6-7. The end of
# a range has its month in group 8 or 9, and its day in group 10.
_DAY = lazy_regex(
    r"(?<![\d.,])(?:((?:19|20)\d\d)(?:\s*[-/.年]\s*(\d\d?)\s*[-/.月]\s*(\d\d?)|(\d\d)(\d\d)(?:\d{6})?)"
    rf"|(\d\d?)(?:\s*月\s*|[-/.](?=\d\d?\s*[~至到]))(\d\d?))(?!\d|\.\d)\s*[日号]?{_TIME}"
    # The end of a range may leave out the year, and the month.
    rf"(?:{_TO}(?!(?:19|20)\d\d)(?:(\d\d?)\s*[-/.月]\s*|(\d\d)(?=\d\d))?(\d\d?)(?![\d:])[日号]?{_TIME})?"
)
# A year, a month or a time of day.
_NO_DAY = lazy_regex(
    r"(?<!\d)(?:19|20)\d\d(?:[-/.年]\d\d?月?|\d\d|年)(?![\d/.]|-\d\d?(?!\d))|\d\d?:\d\d(?::\d\d)?"
)
# Signs of a date that ``_DAY`` cannot read, such as 上半月 (the first half of the month).
_UNREAD = lazy_regex(
    r"(?:日期|时间|期间|截[止至]日?|起止)[\s:|]*[^\s|\u4e00-\u9fff#]*\d|月[一二三四五六七八九十廿卅]+[日号]|[上下]半月|[上中下]旬"
)
_MADE = lazy_regex(r"(?:打印|导出|下载|生成|制表|制单|出具)\w{0,2}[\s:|]*$")


class NamedDay(NamedTuple):
    """A date at ``row``. An unwritten or unreadable part is 0; ``is_made`` marks the date of printing."""

    row: int
    year: int = 0
    month: int = 0
    day: int = 0
    is_made: bool = False

    def may_be_within(self, first: date, last: date) -> bool:
        """Return whether it can be one of the days from ``first`` to ``last``."""
        for year in (self.year,) if self.year else (first.year, last.year):
            with suppress(ValueError):
                if first <= date(year, self.month, self.day) <= last:
                    return True
        return not self.day


def without_days(text: str) -> str:
    """Return ``text`` with # for each day and range of days."""
    return _DAY.sub("#", text)


def named_days(text: str, row: int) -> Iterator[NamedDay]:
    """Yield the dates in a row's ``text``, whose cells are separated by bars."""
    for match in _DAY.finditer(text):
        year = int(match[1] or 0)
        month = int(match[2] or match[4] or match[6])
        is_made = bool(_MADE.search(text[: match.start()]))
        if 1 <= month <= 12:
            yield NamedDay(row, year, month, int(match[3] or match[5] or match[7]), is_made)
            if match[10]:
                end = int(match[8] or match[9] or month)
                yield NamedDay(row, year and year + (end < month), end, int(match[10]))
    if _UNREAD.search(_NO_DAY.sub("#", without_days(text))):
        yield NamedDay(row)
