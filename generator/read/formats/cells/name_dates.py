"""Reads the period in a file's name or an English title, by spelling its dates as a Chinese title would."""

from __future__ import annotations

import re
import unicodedata
from typing import NamedTuple

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.period import Period
from generator.read.formats.cells.date_parser import MONTH_NAME, MONTHS
from generator.read.formats.cells.title_dates import find_dates, times_of

_WORDS = {
    **{name[:length]: f"{number}月" for number, name in enumerate(MONTHS, 1) for length in (3, 4, None)},
    **{name: f"第{number}" for number, name in enumerate(("first", "second", "third", "fourth"), 1)},
    **dict.fromkeys(("st", "nd", "rd", "th"), ""),
    "quarter": "q",
    "half": "h",
}
_YEAR = r"(?<!\d)((?:19|20)\d\d)"
# The number of a villagers' group (3组) is not a part of a date.
_PART = r"(\d\d?)(?!\d|组(?!织))"
_GAP = "[-—–._, ]+"
_FIRST = rf"(?<!\d)(?<!\d[-—–._ ]){_PART}"
# These replacements are applied in order, each to the result of the one before. For example, q3 becomes
# 第3季度 (third quarter), and 2026-10 becomes 2026年10月.
_SPELLINGS = (
    (rf"(?<![a-z\d])([1-4])(?:{_GAP})?([qh])(?![a-z])", r" \2\1 "),
    (rf"(?<![a-z])q(?:{_GAP})?(\d)(?!\d)", r"第\1季度"),
    (r"(?<![a-z])h1(?!\d)", "上半年"),
    (r"(?<![a-z])h2(?!\d)", "下半年"),
    (rf"{_FIRST}{_GAP}{_PART}月{_GAP}{_YEAR}", r"\3年\2月\1日"),
    (rf"{_PART}月{_GAP}{_PART}{_GAP}{_YEAR}", r"\3年\1月\2日"),
    (rf"{_YEAR}{_GAP}(?=[\d-]{{1,5}}[月季])", r"\1年"),
    (rf"{_YEAR}(\d\d)(\d\d)(?!\d)", r"\1年\2月\3日"),
    (rf"{_YEAR}({_GAP}){_PART}\2{_PART}", r"\1年\3月\4日"),
    (rf"{_YEAR}(?:{_GAP}|(?=\d\d)|年(?=\d+$)){_PART}", r"\1年\2月"),
    (rf"{_FIRST}{_GAP}{_YEAR}(?![\d年])", r"\2年\1月"),
    (rf"(?<!\d[-—–._ ]){_YEAR}(?![\d年])", r"\1年"),
)
_QUARTER_OR_HALF = "q[1-4]|h[12]|(?:first|second|third|fourth) (?:quarter|half)"
_WITH_YEAR = lazy_regex(rf"(?i)\b(?:{MONTH_NAME}|{_QUARTER_OR_HALF}){_GAP}(?:of )?{_YEAR}(?!\d)")
# Without a year, a short form such as "Jun" may be a name.
_WITHOUT_YEAR = lazy_regex(rf"(?i)\b(?:{'|'.join(MONTHS)}|{_QUARTER_OR_HALF})\b")
_PART_OF_YEAR = r"[\d一二三四五六七八九十元正腊][月季]|半年|(?<![a-z])[qh](?![a-z])|年[-—–._]\d"


class WordedPeriod(NamedTuple):
    """A period such as "September 2026", between the words before it and the words after it."""

    before: str
    period: Period
    after: str
    has_year: bool


def period_in_name(stem: str) -> Period | None:
    """Return the period that a file's name states; None if it states none, several or an impossible one."""
    words = _as_title(stem)
    dates = find_dates(words)
    times = times_of([dates], None)
    if len(times.fitting) != 1 or times.year is None:
        return None
    period = times.fitting[0]
    # What could not be read must not widen the period: 2026-13 is not a year, nor 2026-02-30 a month.
    if not dates.spans and not dates.parts and re.search(_PART_OF_YEAR, words):
        return None
    days = {int(day) for day in re.findall(r"月(\d+)[日号]", words)}
    return period if days <= {period.start.day, period.end.day} else None


def worded_period(text: str, year: int) -> WordedPeriod | None:
    """Return the period that ``text`` names in words. It is in ``year`` unless the text gives its year.

    Return None if the period is only part of what ``text`` states, such as a date or a range of months.
    """
    match = _WITH_YEAR.search(text)
    added_year = ""
    if match is None:
        match = _WITHOUT_YEAR.search(text)
        added_year = f" {year}"
    if match is None:
        return None
    before = text[: match.start()]
    after = text[match.end() :]
    period = period_in_name(match[0] + added_year)
    if period is None or period != period_in_name(before + match[0] + added_year + after):
        return None
    return WordedPeriod(before, period, after, has_year=not added_year)


def _as_title(stem: str) -> str:
    words = unicodedata.normalize("NFKC", stem).lower()
    words = re.sub("[a-z]+", lambda word: f" {_WORDS[word[0]]} " if word[0] in _WORDS else word[0], words)
    for pattern, spelt in _SPELLINGS:
        words = re.sub(pattern, spelt, words)
    return words
