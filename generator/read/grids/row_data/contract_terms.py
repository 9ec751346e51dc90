"""Parses the term of a contract, which clerks write in one cell, into its first and last day."""

from __future__ import annotations

from datetime import date

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.period import Period
from generator.read.formats.cells.date_parser import read_day, read_month
from generator.read.formats.cells.normalise_label import normalise_label, without_brackets

# The parts of a contract's term that a field can take: the start date, the end date, or the whole text if it
# contains no dates.
FIRST = "first"
LAST = "last"
WORDS = "words"
_TO = lazy_regex(r"[-—–~―]+|至|到")
_YEAR = lazy_regex(r"([12][0-9]{3})年?")


def part_of_term(text: str, part: str) -> str:
    """Return one ``part`` of a contract term such as 2022.1.1-2026.12.31 or 5年 (5 years), or "".

    FIRST and LAST give an ISO date, but only if the text states both ends. Otherwise WORDS gives the text.
    """
    days = _days_of(text)
    if part == WORDS:
        return "" if days else text
    return days[part == LAST].isoformat() if days else ""


def _days_of(text: str) -> tuple[date, date] | None:
    """Return the first and last day of a term, or None unless the text states both."""
    for words in (normalise_label(text), *without_brackets(text)[1]):
        for separator in _TO.finditer(words):
            first = _bounds(words[: separator.start()].lstrip("自从由").rstrip("起"))
            last = _bounds(words[separator.end() :].rstrip("止"))
            if first and last and first[0] < last[1]:
                return first[0], last[1]
    return None


def _bounds(words: str) -> tuple[date, date] | None:
    """Parse a date, a month or a year, and return the first and last date that it covers."""
    year = _YEAR.fullmatch(words)
    if stated := year[1] if year else read_month(words):
        period = Period.parse(stated)
        return period.start, period.end
    try:
        day = read_day(words, None)
    except ValueError:
        return None
    return day, day
