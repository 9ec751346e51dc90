"""Reads the days that a notice names: single ones, ranges and lists, in figures or in words."""

from __future__ import annotations

import unicodedata
from calendar import monthrange
from collections.abc import Iterator
from datetime import date
from functools import lru_cache
from typing import NamedTuple

from generator._internal.checks.books.wording import in_figures
from generator._internal.system.lazy_regex import lazy_regex

_NUMERALS = "一二三四五六七八九十"
_NUMBER = rf"(?:\d\d?(?!\d)|[{_NUMERALS}]{{1,3}}+)"
_MONTH = rf"(?<![\d{_NUMERALS}百千万])(?:{_NUMBER}|元)|(?<![上下每])(?:[本当下]|这)个?"
_LINK = r"(?: ?\([^()]{1,8}\))? ?(?:起?[至到]|[-—–~]+|[、,和及与或]) ?"
# 2 in 「30日，2组」 is no day, nor 3 in 「3号楼」.
_MORE = rf"(?:{_LINK}{_NUMBER})+ ?(?:日(?!内)|号(?![楼门路院房线]))"
_DAYS = lazy_regex(
    rf"(?P<lunar>[农阴]历 ?)?(?P<month>{_MONTH}) ?月份?\s?"
    rf"(?:[底末]|(?P<days>{_NUMBER}(?: ?[日号])?(?:{_MORE})*))"
    r"|(?<!\d)(?P<figure>\d\d?) ?[-/.](?P<day>\d\d?)(?![-/.\d元])"
    r"|(?<![\d每上去前明下个历])(?<!\d )(?<![上下]半)(?P<end>[月年])[底末]"
)
_ANY_NUMBER = lazy_regex(_NUMBER)
_BETWEEN = lazy_regex(rf"{_LINK}(?:(?:20\d\d ?|[今明次])年 ?)?")
_ASIDE = lazy_regex(r"\([^()]*\)")
_UNREAD = lazy_regex(
    rf"[农阴]历|[腊正冬]月|[上中下]旬|月[初中]|下个?月|(?:元旦|春节|过年|清明|端午|中秋|国庆|重阳)节?[以之]?[前后期当]"
    rf"|\d\d ?[日天]内|{_NUMBER} ?(?:日(?!内)|号[以之]?[前起上下晚早])"
)
_BARE_MONTH = lazy_regex(rf"(?<!\d)({_NUMBER}) ?月")
_MONTHS = 12


class Written(NamedTuple):
    """The ``words`` for a day, a range or a list, and its ``days`` as month and day; of a range, the ends."""

    words: str
    days: tuple[tuple[int, int], ...]


def days_in(text: str, written_on: date | None = None) -> set[tuple[int, int]]:
    """Return the days that a text names, each as month and day; 本月 and 月底 need ``written_on``."""
    return {day for one in written_days(text, written_on) for day in one.days}


@lru_cache(maxsize=2_048)
def written_days(text: str, written_on: date | None) -> tuple[Written, ...]:
    """Return where a text names days. Those of the lunar calendar are not read."""
    text, found = unicodedata.normalize("NFKC", text), list[Written]()
    start = end = 0
    for match in _DAYS.finditer(text):
        if match["figure"]:
            days: tuple[tuple[int, int], ...] = ((int(match["figure"]), int(match["day"])),)
        else:
            month = "12" if match["end"] == "年" else match["month"] or "本"
            days = () if match["lunar"] else tuple(_days_of(month, match["days"], written_on))
        if not days:
            continue
        if found and _BETWEEN.fullmatch(text, end, match.start()):
            days = found.pop().days + days
        else:
            start = match.start()
        end = match.end()
        found.append(Written(text[start:end], days))
    return tuple(found)


def has_unread_day(text: str, written_on: date) -> bool:
    """Return whether a text seems to name a coming time besides its ``written_days``."""
    rest = _DAYS.sub(lambda match: match["lunar"] or "。", unicodedata.normalize("NFKC", text))
    months = (_value(month) for month in _BARE_MONTH.findall(rest))
    return bool(_UNREAD.search(rest)) or any((month - written_on.month) % _MONTHS < 2 for month in months)


def _days_of(month_word: str, numbers: str | None, written_on: date | None) -> Iterator[tuple[int, int]]:
    """Yield the days of a month that ``numbers`` lists; without any, its last."""
    if month_word[0] in "本当这下":
        month = (written_on.month - 1 + (month_word[0] == "下")) % _MONTHS + 1 if written_on else 0
    else:
        month = 1 if month_word == "元" else _value(month_word)
    if not 0 < month <= _MONTHS:
        return
    if numbers is None:
        year = written_on.year + (month < written_on.month) if written_on else 1
        yield month, monthrange(year, month)[1]
    # 十月一次 has no day.
    elif numbers[0].isdigit() or numbers[-1] in "日号" or len(numbers) > 1:
        last = 0
        for day in map(_value, _ANY_NUMBER.findall(_ASIDE.sub("", numbers))):
            month, last = month % _MONTHS + 1 if day < last else month, day
            yield month, day


def _value(number: str) -> int:
    figures = in_figures(number)
    return int(figures) if figures.isdigit() else 0
