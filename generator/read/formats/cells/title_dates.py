"""Finds dates, periods and names in a table's titles and in the names of its sheet and file.

A *part* is a month, quarter or half-year named without its year: "-03", "Q1", "H2".
"""

from __future__ import annotations

import calendar
import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from datetime import date
from functools import partial
from typing import NamedTuple

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.period import Period
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.quoting import quoted

_FIGURES = str.maketrans("〇○零一二三四五六七八九", "000123456789")
_TO = r"(?:[-—–~至到]+)"
_YEAR_WORDS = lazy_regex(r"[〇○零一二三四五六七八九]{4}(?=年)")
_MONTH_WORDS = lazy_regex(
    r"(十[一二]?|[一二三四五六七八九])(?=(?:[、,和及至到-](?:十[一二]?|[一二三四五六七八九]))*月)"
)
_MONTH_LIST = lazy_regex(r"(?<![0-9./-])[0-9]{1,2}(?:[、,和及][0-9]{1,2})+(?=月)")
_QUARTER_LIST = lazy_regex(
    r"(?:前[两二三]|(?<![0-9])[一二三四1-4](?:[、,和及至到~—-]?第?[一二三四]|[、,和及至到~—-]第?[1-4])+)(?=个?季度)"
)
_DAYS = lazy_regex(
    rf"([12]\d{{3}})[年./-](\d{{1,2}})[月./-](\d{{1,2}})[日号]?{_TO}"
    r"(?:([12]\d{3})[年./-])?(\d{1,2})[月./-](\d{1,2})[日号]?"
)
_MONTHS = lazy_regex(rf"([12]\d{{3}})年(\d{{1,2}})月?份?{_TO}(?:([12]\d{{3}})年)?(\d{{1,2}})月")
# 10-12月 without a year is not December.
_BARE_MONTHS = lazy_regex(rf"(?<![0-9])[0-9]{{1,2}}月?份?{_TO}[0-9]{{1,2}}月份?(?![0-9])")
_DOTTED_MONTHS = lazy_regex(rf"([12]\d{{3}})[./-](\d{{1,2}}){_TO}([12]\d{{3}})[./-](\d{{1,2}})(?![\d./-])")
_DAY = lazy_regex(r"([12]\d{3})[年./-](\d{1,2})[月./-](\d{1,2})(?!\d|组(?!织))[日号]?")
_QUARTER = lazy_regex(r"([12]\d{3})年?度?(?:第?([一二三四1-4])季度?|[Qq]([1-4]))")
_HALF = lazy_regex(r"([12]\d{3})年?度?(?:([上下])半年|[Hh]([12]))")
_MONTH = lazy_regex(r"([12]\d{3})(?:年(\d{1,2})月份?|[./-](\d{1,2})(?!\d))")
# 资产登记表2026 names a year as well.
_YEAR = lazy_regex(r"([12]\d{3})(?:年度?|(?<=[表账帐簿册单细示开]\d{4})$)")
_BARE_MONTH = lazy_regex(r"(?<!\d)(\d{1,2})月份?(?!\d*[日号])")
_BARE_QUARTER = lazy_regex(r"第?([一二三四1-4])季度")
_BARE_HALF = lazy_regex(r"([上下])半年")
# A date after these labels is the date of posting or signing, never the table's period.
_OTHER_DATES = lazy_regex(r"(?:公示|公开|张贴|填报|填表|制表|编制|审核|报出|打印|监督|举报)[^:]{0,6}:")
# 9月结余：5000 above October's table dates a figure, not the table.
_DATED_BALANCE = lazy_regex(r"(?<![0-9年])[0-9]{1,2}月份?[底末]?(?:结余|余额|结转|结存)(?=[:为¥0-9]|$)")
TIME_WORDS = lazy_regex(
    r"(?:[0-9〇○零一二三四五六七八九十第上下半全前两个、,和及至到~—–./-]+(?:年度?|月份?|季度?|[日号]))+(?:[QqHh][1-4])?"
    r"|(?<![0-9])[12][0-9]{3}(?:[./-]?[0-9]{1,2}){0,2}(?:[QqHh][1-4])?(?![0-9])"
)


@dataclass(frozen=True, slots=True)
class DateMentions:
    """The dates in a text: full spans, bare years, and months, quarters or halves without a year."""

    spans: tuple[tuple[date, date], ...] = ()
    years: tuple[int, ...] = ()
    parts: tuple[str, ...] = ()
    text: str = field(default="", compare=False)


def written_time(text: str) -> str:
    """Return the words of a text that state its time, and none of the others, which may be personal."""
    return quoted(max(TIME_WORDS.findall(normalise_label(text)), key=len, default="").strip("、,和及.-"))


def as_quoted(words: str) -> str:
    """Return words from a sheet in the quotation marks that messages use."""
    return f"「{words}」"


def find_dates(text: str) -> DateMentions:
    """Return the dates that ``text`` mentions."""
    words = normalise_label(text)
    other = _OTHER_DATES.search(words)
    if other is not None:
        words = words[: other.start()]
    words = _YEAR_WORDS.sub(lambda match: match[0].translate(_FIGURES), words)
    words = _MONTH_WORDS.sub(lambda match: str(_month_of_word(match[1])), words)
    words = _DOTTED_MONTHS.sub(r"\1年\2月至\3年\4月", _DATED_BALANCE.sub(" ", words))
    words = _QUARTER_LIST.sub(_each_quarter, _MONTH_LIST.sub(_run_of_months, words))
    spans: list[tuple[date, date]] = []
    for pattern in (_DAYS, _MONTHS, _DAY, _QUARTER, _HALF, _MONTH):
        words = pattern.sub(partial(_take_span, pattern, spans), words)
    words = _BARE_MONTHS.sub(" ", words)
    years = [int(match[1]) for match in _YEAR.finditer(words)]
    words = _YEAR.sub(" ", words)
    parts = [f"-{int(match[1]):02d}" for match in _BARE_MONTH.finditer(words) if 1 <= int(match[1]) <= 12]
    parts += [f"Q{_quarter(match[1])}" for match in _BARE_QUARTER.finditer(words)]
    parts += [f"H{1 if match[1] == '上' else 2}" for match in _BARE_HALF.finditer(words)]
    return DateMentions(tuple(spans), tuple(years), tuple(parts), text)


def _run_of_months(match: re.Match[str]) -> str:
    """Return 7、8、9 as 7-9, and 7、9 behind a year as two months; 1、10月收支 is a numbered title."""
    months = [int(number) for number in re.findall("[0-9]+", match[0])]
    if months == list(range(months[0], months[-1] + 1)):
        return f"{months[0]}-{months[-1]}"
    return "月、".join(map(str, months)) if match.string[: match.start()].endswith("年") else match[0]


def _each_quarter(match: re.Match[str]) -> str:
    """Return 三、四 before 季度 as two quarters, of which neither is the table's alone."""
    named = match[0].replace("前", "一").replace("两", "二")
    return "季度".join(re.findall("[一二三四1-4]", named))


def _take_span(pattern: re.Pattern[str], spans: list[tuple[date, date]], match: re.Match[str]) -> str:
    try:
        spans.append(_span(match, pattern))
    except ValueError:
        return match[0]
    return " "


def _span(match: re.Match[str], pattern: re.Pattern[str]) -> tuple[date, date]:
    year = int(match[1])
    if pattern is _DAYS:
        end = date(int(match[4] or year), int(match[5]), int(match[6]))
        return date(year, int(match[2]), int(match[3])), end
    if pattern is _MONTHS:
        last = int(match[3] or year), int(match[4])
        return date(year, int(match[2]), 1), date(*last, calendar.monthrange(*last)[1])
    if pattern is _DAY:
        day = date(year, int(match[2]), int(match[3]))
        return day, day
    if pattern is _QUARTER:
        return _bounds(f"{year}Q{_quarter(match[2] or match[3])}")
    if pattern is _HALF:
        return _bounds(f"{year}H{match[3] or ('1' if match[2] == '上' else '2')}")
    return _bounds(f"{year}-{int(match[2] or match[3]):02d}")


def _bounds(text: str) -> tuple[date, date]:
    period = Period.parse(text)
    return period.start, period.end


def _quarter(word: str) -> int:
    return int(word) if word.isdigit() else "一二三四".index(word) + 1


def _month_of_word(word: str) -> int:
    if word.startswith("十"):
        return 10 + (int(word[1].translate(_FIGURES)) if len(word) > 1 else 0)
    return int(word.translate(_FIGURES))


def period_of(span: tuple[date, date]) -> Period | None:
    """Return the period that fills a span exactly, or None."""
    for kind in ("day", "month", "quarter", "half", "year"):
        period = Period.holding(span[0], kind)
        if (period.start, period.end) == span:
            return period
    return None


class TitleTimes(NamedTuple):
    """The times that a table's texts state: periods that fit the item, and wider spans."""

    fitting: tuple[Period, ...]
    wider: tuple[tuple[date, date], ...]
    year: int | None


def times_of(mentions: Sequence[DateMentions], kind: str | None, year: int | None = None) -> TitleTimes:
    """Return the periods of ``kind`` (None: any) that are stated; a part takes the only year, or ``year``."""
    spans = [span for mention in mentions for span in mention.spans]
    named_years = [named for mention in mentions for named in mention.years]
    years = {day.year for span in spans for day in span} | set(named_years)
    year = next(iter(years)) if len(years) == 1 else year
    if year is not None:
        spans += [_bounds(f"{year}{part}") for mention in mentions for part in mention.parts]
    fitting, wider = _fitting_and_wider(spans, kind)
    may_be_year = kind == "year" or (kind is None and not spans)
    if not fitting and may_be_year:
        fitting = [Period.parse(str(named)) for named in named_years]
    elif not fitting and kind is not None and not wider:
        wider = [_bounds(str(named)) for named in named_years]
    return TitleTimes(tuple(dict.fromkeys(fitting)), tuple(dict.fromkeys(wider)), year)


def _fitting_and_wider(
    spans: Iterable[tuple[date, date]], kind: str | None
) -> tuple[list[Period], list[tuple[date, date]]]:
    """Return the spans that are exactly one period of ``kind``, and those that are wider than one."""
    fitting = []
    wider = []
    for span in spans:
        period = period_of(span)
        if period is not None and (kind is None or period.kind == kind):
            fitting.append(period)
        elif kind is not None and _is_wider(span, kind):
            wider.append(span)
    return fitting, wider


def _is_wider(span: tuple[date, date], kind: str) -> bool:
    first = Period.holding(span[0], kind)
    last = Period.holding(span[1], kind)
    return first != last and first.start == span[0] and last.end == span[1]


def longest_names(text: str, names: Iterable[str]) -> list[str]:
    """Return the names that occur in ``text``, except those that occur only inside a longer name."""
    words = normalise_label(text)
    matching = [
        name for name in sorted(set(names), key=len, reverse=True) if name and normalise_label(name) in words
    ]
    longest: list[str] = []
    for name in matching:
        rest = words
        for longer in longest:
            if normalise_label(name) in normalise_label(longer):
                rest = rest.replace(normalise_label(longer), " ")
        if normalise_label(name) in rest:
            longest.append(name)
    return longest


def without_days(text: str) -> str:
    """Return ``text`` without the days that it names with their year."""
    return _DAY.sub("", text)


def without_times(text: str) -> str:
    """Return a normalised text with a space in place of each year, quarter, month or date."""
    return TIME_WORDS.sub(" ", text)
