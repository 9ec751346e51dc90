"""Parses the ways in which clerks write a date."""

from __future__ import annotations

import re
import unicodedata
from datetime import date, timedelta
from decimal import Decimal
from functools import lru_cache

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.damaged_text import without_unseen
from generator.read.formats.cells.normalise_label import normalise_label

# Full stops that clerks type after a date.
STOPS = ".。"
_FULL = lazy_regex(r"([12][0-9]{3})(?:年([0-9]{1,2})月([0-9]{1,2})[日号]?|([./-])([0-9]{1,2})\4([0-9]{1,2}))")
# Two or three small numbers, in whatever order: 03/04/2026, 9.3.
UNORDERED_DAY = lazy_regex(r"([0-9]{1,2})[./-]([0-9]{1,2})(?:[./-]([0-9]{4}|[0-9]{2}))?")
_PLAIN = lazy_regex("[12][0-9]{3}-[0-9]{2}-[0-9]{2}")
_PACKED = lazy_regex(r"([12][0-9]{3})([01][0-9])([0-3][0-9])")
_WITHOUT_YEAR = lazy_regex(r"([0-9]{1,2})月([0-9]{1,2})[日号]")
# A weekday and a time may follow a date, in this order. A gap is required, since 2026/10/200:00
# could be the 2nd or the 20th.
_WEEKDAY = r"(?:\s*\(?(?:星期|周|礼拜)[一二三四五六日天]\)?)?"
_CLOCK = (
    r"(?:[01]?[0-9]|2[0-3])(?::[0-5][0-9]){1,2}(?:\.[0-9]+)?|(?:[01]?[0-9]|2[0-3])[时点](?:[0-5]?[0-9]分?)?"
    r"(?:[0-5]?[0-9]秒)?"
)
_TIME = lazy_regex(
    rf"(?<=[0-9日号]){_WEEKDAY}(?:(?:\s+|T|(?<=[日号)一二三四五六天]))"
    rf"(?:(?:凌晨|早上|上午|中午|下午|傍晚|晚上|[AP]M)\s*)?(?:{_CLOCK})(?:\s*[AP]M|\+08:?00)?)?$",
    re.IGNORECASE,
)
_SPACE_BETWEEN_DIGITS = lazy_regex(r"[0-9]\s+[0-9]")
_THREE_PARTS = lazy_regex(r"[12][0-9]{3}\s+[0-9]{2}\s+[0-9]{2}")
# 20261012093000, as banks write a day and its time.
_PACKED_TIME = lazy_regex(
    r"([12][0-9]{3}[01][0-9][0-3][0-9])\s*(?:[01][0-9]|2[0-3])[0-5][0-9](?:[0-5][0-9])?"
)
CHINESE_YEAR = "[一二][〇○零O0一二三四五六七八九]{3}"
_CHINESE_DAY = lazy_regex(
    rf"(?:({CHINESE_YEAR})年)?"
    r"([一二三四五六七八九十]{1,3})月([一二三四五六七八九十廿卅]{1,3})[日号]?"
)
_DIGITS = str.maketrans("〇○零O一二三四五六七八九", "0000123456789")
_MONTH = lazy_regex(r"([12][0-9]{3})(?:年([0-9]{1,2})月份?|[./-]([0-9]{1,2}))")
MONTHS = (
    *("january", "february", "march", "april", "may", "june"),
    *("july", "august", "september", "october", "november", "december"),
)
MONTH_NAME = "|".join((*MONTHS, "sept", *(name[:3] for name in MONTHS)))
# 5 October 2026, Oct 5, 2026 and 5-Oct-26. Oct-26 is what a spreadsheet makes of a month.
_ENGLISH_DAY = lazy_regex(
    rf"(?:([0-9]{{1,2}})(?:st|nd|rd|th)?[ -])?({MONTH_NAME})\.?(?(1)| ([0-9]{{1,2}})(?:st|nd|rd|th)?)"
    r"(?:,? ([12][0-9]{3})|-(?:20)?([0-9]{2}))?"
)
_DAY_OR_MONTH = lazy_regex(r"(?<![0-9])[0-9]{1,2}(?![0-9])")
_EPOCH_1900 = date(1899, 12, 30)
_EPOCH_1904 = date(1904, 1, 1)
# A serial number outside these years is a typing mistake.
_FIRST = date(1950, 1, 1)
_LAST = date(2099, 12, 31)


class YearMissingError(ValueError):
    """A date has day and month, and the sheet's title states no year."""


def plain_day(text: str) -> date | None:
    """Return the date of a text in the canonical form, 2026-03-05; None for any other text."""
    if not _PLAIN.fullmatch(text):
        return None
    try:
        return date.fromisoformat(text)
    except ValueError:
        return None


@lru_cache(maxsize=1024)
def read_day(text: str, year: int | None) -> date:
    """Return the date that ``text`` states, ``year`` being that of the title; raises ValueError.

    The time of day and the day of the week may follow it.
    """
    words = _without_time(text)
    if _SPACE_BETWEEN_DIGITS.search(words) and not _THREE_PARTS.fullmatch(words):
        # 2026-10-1 2 may be the 1st or the 12th.
        raise ValueError
    words = normalise_label(words)
    match = _FULL.fullmatch(words) or _PACKED.fullmatch(words)
    if match is not None:
        numbers = [int(group) for group in match.groups() if group and group.isdigit()]
        return date(*numbers)
    match = _WITHOUT_YEAR.fullmatch(words)
    if match is None:
        raise ValueError
    if year is None:
        raise YearMissingError
    return date(year, int(match[1]), int(match[2]))


def is_written_as_day(text: str) -> bool:
    """Return whether ``text`` has the form of a date, even one that does not exist, such as 2026-07-40."""
    try:
        read_day(_DAY_OR_MONTH.sub("01", text), _FIRST.year)
    except ValueError:
        return False
    return True


def read_stored_day(text: str, year: int | None = None) -> date:
    """Return the date of a cell that we wrote, and a spreadsheet may have respelt; raises ValueError."""
    return (
        date.fromisoformat(text)
        if len(text) == len("2026-01-31") and text[4] == text[7] == "-"
        else read_day(text, year)
    )


def _without_time(text: str) -> str:
    """Return the date of a text in digits, without weekday and time."""
    text = without_unseen(unicodedata.normalize("NFKC", text)).strip().rstrip(STOPS)
    packed = _PACKED_TIME.fullmatch(text)
    if packed is not None:
        return packed[1]
    text = _TIME.sub("", text, count=1)
    if english := _ENGLISH_DAY.fullmatch(text.lower()):
        month = next(number for number, name in enumerate(MONTHS, 1) if name.startswith(english[2]))
        year = english[4] or (english[5] and f"20{english[5]}")
        return f"{f'{year}年' if year else ''}{month}月{english[1] or english[3]}日"
    chinese_date = _CHINESE_DAY.fullmatch(normalise_label(text))
    if chinese_date is None:
        return text
    year = f"{year_in_digits(chinese_date[1])}年" if chinese_date[1] else ""
    return f"{year}{_numeral_value(chinese_date[2])}月{_numeral_value(chinese_date[3])}日"


def year_in_digits(year: str) -> str:
    """Return 2025 for 二〇二五; a year in digits is returned unchanged."""
    return year.translate(_DIGITS)


def _numeral_value(words: str) -> int:
    """Return the number from 1 to 39 that 十二, 二十 or 廿一 is."""
    words = words.replace("廿", "二十").replace("卅", "三十")
    tens, ten, ones = words.rpartition("十")
    figures = [int((part or "0").translate(_DIGITS)) for part in (tens, ones)]
    return 10 * (figures[0] or 1) + figures[1] if ten else figures[1]


def day_of_serial(number: Decimal, *, counts_from_1904: bool) -> date:
    """Return the date that a spreadsheet means by a serial number, or 20260305; raises ValueError."""
    if number != number.to_integral_value():
        raise ValueError
    if _PACKED.fullmatch(f"{number:f}") or _PACKED_TIME.fullmatch(f"{number:f}"):
        return read_day(f"{number:f}", None)
    days = int(number)
    # Spreadsheets count a 29 February 1900 that did not exist, so earlier serials are off by one.
    if not 60 < days < 100_000:
        raise ValueError
    day = (_EPOCH_1904 if counts_from_1904 else _EPOCH_1900) + timedelta(days=days)
    if not _FIRST <= day <= _LAST:
        raise ValueError
    return day


def read_month(text: str) -> str | None:
    """Return 2026-03 for the ways of writing a month of a year, or None."""
    match = _MONTH.fullmatch(normalise_label(text).rstrip(STOPS))
    if match is None:
        return None
    month = int(match[2] or match[3])
    return f"{match[1]}-{month:02d}" if 1 <= month <= 12 else None
