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
_DAY_WORD = "(?:日(?!内)|号(?![楼门路院房线]))"
_MORE = rf"(?:{_LINK}{_NUMBER})+ ?{_DAY_WORD}"
_LUNAR = "[农阴古旧]历"
_DAYS = lazy_regex(
    rf"(?P<month>{_MONTH}) ?月份?\s?"
    rf"(?:[底末]|(?P<days>{_NUMBER}(?: ?[日号])?(?:{_MORE})*))"
    r"|(?<!\d)(?P<figure>\d\d?) ?[-/.](?P<day>\d\d?)(?![-/.\d元])"
    r"|(?<![\d每上去前明下个历])(?<!\d )(?<![上下]半)(?P<end>[月年])[底末]"
)
_ANY_NUMBER = lazy_regex(_NUMBER)
_YEARS_AWAY = {"前": -2, "去": -1, "上": -1, "今": 0, "本": 0, "明": 1, "后": 2}
_DIGITS = str.maketrans("〇零○一二三四五六七八九", "000123456789")
# What stands right before a day and tells its calendar or its year.
_BEFORE = lazy_regex(
    rf"(?P<lunar>{_LUNAR}[ :]?)?(?:(?P<year>\d{{4}}|\d\d(?= ?年)|[〇零○{_NUMERALS[:-1]}]{{4}}) ?[年./-]"
    rf"|(?P<away>[{''.join(_YEARS_AWAY)}])年|次年)?[的 ]?(?P<lunar_too>{_LUNAR} ?)?$"
)
_BEFORE_LETTERS = 14
_BETWEEN = lazy_regex(_LINK)
_ASIDE = lazy_regex(r"\([^()]*\)")
_UNREAD = lazy_regex(
    rf"{_LUNAR}|[腊正冬]月|[上中下]旬|月[初中]|下个?月|(?:元旦|春节|过年|清明|端午|中秋|国庆|重阳)节?[以之]?[前后期当]"
    rf"|\d\d ?[日天]内|{_NUMBER} ?(?:日(?!内)|号[以之]?[前起上下晚早])"
)
_BARE_MONTH = lazy_regex(rf"(?<!\d)({_NUMBER}) ?月")
_BARE_DAY = lazy_regex(rf"(?<![\d{_NUMERALS}])({_NUMBER}) ?{_DAY_WORD}")
_WEEKDAY = lazy_regex("(?<!每)(?:周|星期|礼拜)([一二三四五六日天])")
_DAYS_AWAY = ("今[天日晚]", "明[天日晚早]", "后天")
_RELATIVE = lazy_regex("|".join((*_DAYS_AWAY, "[本这下]个?(?:周|星期)|下个?月")))
# A bare 今天 mostly tells when something was learnt.
_NEAR_DAYS = (r"今晚|今[天日] ?(?:[上中下]午|[早晚]上|全天|\d)", *_DAYS_AWAY[1:])
# What may last beyond the days that a text names.
_LASTING = lazy_regex(
    rf"起|开始|[以之日号天]后|后[两几]|每[天日晚周月年逢]|为期|[持连]续|另行|大后天"
    rf"|周|星期|礼拜|[\d{_NUMERALS}两几半] ?(?:天|个月)"
)
_CLAUSE_END = lazy_regex("[，,；;。！!]")
_LAST_DAY = lazy_regex("截[止至]|最[迟晚]|最后一天|期限")
# 前往 is no 前, 改到 moves a day, and 8点至11点 is no run of days.
_UP_TO = lazy_regex(
    r"(?:[\d日号底末点时分半午天一二三四五六)）] ?[以之]?前(?!往)|为止|[日号时]止|不[得能]?[晚迟]于)"
    r"|(?:(?<![改迟后整前期])[至到]|(?:[日号]|月 ?\d\d?) ?[-—–~～]+) ?"
    r"(?:[\d一二三四五六七八九十元]+ ?[年月日号./-]|[本下今明]?[月年]|周|星期)"
)
_MONTHS, _MONTH_DAYS, _TWO_WEEKS = 12, 31, 14


class Written(NamedTuple):
    """A day as a text names it; ``year`` is None unless the text tells it."""

    year: int | None
    month: int
    day: int

    def may_be(self, day: date) -> bool:
        """Return whether nothing that is written differs from ``day``."""
        return (self.month, self.day) == (day.month, day.day) and self.year in (None, day.year)


def days_in(text: str, written_on: date | None = None) -> set[tuple[int, int]]:
    """Return the days that a text names, each as month and day; 本月 and 月底 need ``written_on``."""
    return {(one.month, one.day) for one in written_days(text, written_on)}


@lru_cache(maxsize=2_048)
def written_days(text: str, written_on: date | None) -> tuple[Written, ...]:
    """Return the days that a text names; of a range, the ends. Those of the lunar calendar are not read."""
    text, found = unicodedata.normalize("NFKC", text), list[Written]()
    end, year, is_lunar, last = 0, None, False, (0, 0)
    for match in _DAYS.finditer(text):
        if match["figure"]:
            days: tuple[tuple[int, int], ...] = ((int(match["figure"]), int(match["day"])),)
        else:
            month = "12" if match["end"] == "年" else match["month"] or "本"
            days = tuple(_days_of(month, match["days"], written_on))
        before = _BEFORE.search(text, max(end, match.start() - _BEFORE_LETTERS), match.start())
        if not days or before is None:
            continue
        # The rest of a range or a list has the calendar and the year of its start.
        if not _BETWEEN.fullmatch(text, end, before.start()):
            year, is_lunar = None, False
        if before["year"] or before["away"]:
            year, last = _year(before["year"], before["away"], written_on), (0, 0)
        end, is_lunar = match.end(), is_lunar or bool(before["lunar"] or before["lunar_too"])
        for day in () if is_lunar else days:
            year, last = year and year + (day[0] < last[0]), day
            found.append(Written(year, *day))
    return tuple(found)


def _year(figures: str | None, away: str, written_on: date | None) -> int | None:
    if figures:
        return int(figures.translate(_DIGITS).rjust(3, "0").rjust(4, "2"))
    return written_on.year + _YEARS_AWAY[away] if written_on else None


def names_in_short(text: str, written_on: date, day: date) -> bool:
    """Return whether a text may name a near ``day`` without its month: 30日, 周三, 明天."""
    rest, ahead = _DAYS.sub("。", unicodedata.normalize("NFKC", text)), (day - written_on).days
    weekdays = ("一二三四五六日".index(one.replace("天", "日")) for one in _WEEKDAY.findall(rest))
    return ahead >= 0 and (
        (ahead < _MONTH_DAYS and day.day in map(_value, _BARE_DAY.findall(rest)))
        or (ahead < _TWO_WEEKS and day.weekday() in weekdays)
        or (ahead < len(_DAYS_AWAY) and bool(lazy_regex(_DAYS_AWAY[ahead]).search(rest)))
    )


def near_days(text: str, written_on: date) -> list[date]:
    """Return the days that a text names as 今晚, 明天 or 后天."""
    aways = (away for away, words in enumerate(_NEAR_DAYS) if lazy_regex(words).search(text))
    return [date.fromordinal(min(written_on.toordinal() + away, date.max.toordinal())) for away in aways]


def may_last(text: str, written_on: date) -> bool:
    """Return whether a text may speak of a time beyond its ``written_days`` and ``near_days``."""
    return bool(_LASTING.search(text) or _BARE_DAY.search(_DAYS.sub("。", text))) or has_unread_day(
        text, written_on
    )


def words_on_single_day(text: str, written_on: date, day: date) -> list[str]:
    """Return the clauses that name ``day``; none if any word of the text makes it a last day."""
    own = []
    for clause in _CLAUSE_END.split(text):
        days = written_days(clause, written_on)
        if any(one.may_be(day) for one in days) or names_in_short(clause, written_on, day):
            own.append(clause)
            opens_range = len(days) > 1 and days[0].may_be(day) and not days[-1].may_be(day)
            if _LAST_DAY.search(clause) or (_UP_TO.search(clause) and not opens_range):
                return []
        elif not days and _LAST_DAY.search(clause):
            return []
    return own


def is_relative(text: str) -> bool:
    """Return whether a text, quoted on another day, would mean another day: 明天, 下周."""
    return bool(_RELATIVE.search(text))


def has_unread_day(text: str, written_on: date) -> bool:
    """Return whether a text seems to name a coming time besides its ``written_days``."""
    rest = _DAYS.sub("。", unicodedata.normalize("NFKC", text))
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
