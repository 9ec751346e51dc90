"""Reads the months, days and voucher numbers by which one entry refers to another."""

from __future__ import annotations

import re
from datetime import date
from functools import lru_cache
from typing import NamedTuple

from generator._internal.checks.books.wording import plain
from generator._internal.formats.cells.numerals import read_sum
from generator._internal.system.lazy_regex import lazy_regex

_ONES = "一二三四五六七八九"
_DIGITS = str.maketrans(f"〇○零{_ONES}", "000123456789")
_APART = lazy_regex(r"(?<=\d)\s+(?=\d)")
SPELT_YEAR = lazy_regex(f"二[〇○零][〇○零{_ONES}]{{2}}(?=年)")
# 三四月 is two months, and stays as it is.
_SPELT = lazy_regex(rf"(?<![{_ONES}十百统每同])(?:[{_ONES}]?十[{_ONES}]?|[{_ONES}])(?=[月日号])")
_JANUARY = lazy_regex(rf"(?<![\d{_ONES}十百千万])元(?=月(?![租供薪]))")
_YEARS_BACK = {"今": 0, "本": 0, "去": 1, "上": 1, "前": 2}
_VOUCHER = lazy_regex(
    r"(?:凭证号?|(?<![多少误错重漏登书补])记字?|[银现][收付]字?)[-:#第]{0,2}"
    r"(?P<after>\d{1,12}+(?:号?[、和及](?:记-?)?\d{1,4}+(?![年月日元]))*)(?![\d年月日元万]|\.\d)号?(?:凭证)?"
    r"|第?(?<!\d)(?P<before>\d{1,4}(?:号?[、和及]\d{1,4})*)[号#](?:记账)?凭证"
)
_MONTH, _DAY = r"(?:1[0-2]|0?[1-9])", r"(?:3[01]|[12]\d|0?[1-9])"
_TIME = lazy_regex(
    rf"(?:(?:(?P<year>20\d\d|(?<!\d)\d\d)年|(?P<back>[今本去上前])年度?)的?)?"
    rf"(?<!\d)(?<!\d[-~、至到])(?P<month>{_MONTH})月份?"
    rf"(?:(?P<day>{_DAY})[日号])?"
    rf"|(?P<ago>上+|[本当])个?月份?(?:(?P<its_day>{_DAY})[日号])?"
    # 2026-03 alone may be a contract's key.
    rf"|(?<![\d.])(?P<figures>20\d\d(?:[-./]{_MONTH}[-./]{_DAY}|[./]{_MONTH}|-{_MONTH}(?=[月@])))(?![\d元])[日月]?"
)
# Words for a time or a range beside the voucher, which @ stands for.
_UNREAD = lazy_regex(r"[\d年月日季度旬期初底末份][的,]?@|@(?:[(,][^),/]*[年月季旬]|[-~至到]\d)")


class Time(NamedTuple):
    """A month; its ``year`` and ``day`` are 0 where they are not named."""

    year: int
    month: int
    day: int

    def holds(self, day: date, seen_from: date) -> bool:
        """Return whether ``day`` falls in it; without a year, it is the latest up to ``seen_from``."""
        year = self.year or seen_from.year - (self.month > seen_from.month)
        return (year, self.month) == (day.year, day.month) and self.day in (0, day.day)


class Reference(NamedTuple):
    """What a text names, and the ``rest`` of it. It ``is_unread`` if a voucher's time is not understood."""

    times: tuple[Time, ...]
    vouchers: frozenset[int]
    rest: str
    is_unread: bool

    def is_time_of(self, text: str, day: date, seen_from: date) -> bool:
        """Return whether a time is that of the entry ``text`` of ``day``: when it was booked, or for."""
        return any(
            time.holds(day, seen_from)
            or any(
                time[1:] == own[1:] and time.year in (0, own.year or day.year - (own.month > day.month))
                for own in reference_in(text, day).times
            )
            for time in self.times
        )


@lru_cache(maxsize=8_192)
def with_digits(text: str) -> str:
    """Return ``text`` plain, with years, months, days and numbers in figures: 三月十日 gives 3月10日."""
    text = SPELT_YEAR.sub(lambda year: year[0].translate(_DIGITS), plain(_APART.sub(",", text)))
    text = text.replace("月廿", "月二十").replace("月卅", "月三十")
    return _SPELT.sub(lambda number: f"{read_sum(f'{number[0]}元') or 0:.0f}", _JANUARY.sub("1", text))


@lru_cache(maxsize=8_192)
def reference_in(text: str, day: date) -> Reference:
    """Return the times and vouchers that ``text``, written on ``day``, names."""
    text = with_digits(text)
    runs = (after or before for after, before in _VOUCHER.findall(text))
    vouchers = frozenset(int(number) for run in runs for number in re.findall(r"\d+", run))
    text = _VOUCHER.sub("@", text)
    times, rest = tuple(_time(match, day) for match in _TIME.finditer(text)), _TIME.sub("", text)
    return Reference(times, vouchers, rest.replace("@", ""), bool(vouchers and _UNREAD.search(rest)))


def voucher_number(cell: str) -> int | None:
    """Return the number in a ledger's cell such as 记-001."""
    numbers = re.findall(r"\d{1,18}", with_digits(cell))
    return int(numbers[-1]) if numbers else None


def _time(match: re.Match[str], day: date) -> Time:
    if match["figures"]:
        year, month, *rest = map(int, re.split("[-./]", match["figures"]))
        return Time(year, month, sum(rest))
    if match["ago"]:
        year, month = divmod(12 * day.year + day.month - 1 - match["ago"].count("上"), 12)
        return Time(year, month + 1, int(match["its_day"] or 0))
    year = 2000 + int(match["year"][-2:]) if match["year"] else 0
    if match["back"]:
        year = day.year - _YEARS_BACK[match["back"]]
    return Time(year, int(match["month"]), int(match["day"] or 0))
