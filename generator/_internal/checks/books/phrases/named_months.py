"""Reads which months a payment says it is for: 3月, 第二季度, 4至6月, 上半年, 去年."""

from __future__ import annotations

import re
from collections.abc import Iterator
from datetime import date, timedelta
from functools import lru_cache

from generator._internal.checks.books.phrases.references import SPELT_YEAR, with_digits
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.wording import plain
from generator._internal.system.lazy_regex import lazy_regex

_YEAR = r"(20\d\d|[去上今本明下])年度?"
_NUMBER = r"(?<!\d)\d\d?|十[一二]?|[一二三四五六七八九]"
_UNTIL = "-—~至到"
# A number has its own unit, or that of the last in its list.
_SPAN = lazy_regex(
    rf"(?P<until>(?<=[月份度\d一二三四五六七八九十])[{_UNTIL}])?(?:{_YEAR})?第?(?P<number>{_NUMBER}|[上下本])"
    rf"(?=(?:[{_UNTIL}、,和及]第?(?:{_NUMBER}))*(?P<unit>月|季度|半年)|(?<=上)个(?P<month>月))"
)
_WHOLE_YEAR = lazy_regex(_YEAR)
_NEXT_YEAR = lazy_regex("(?<![一二两这本每])[次来翌]年")
_DOTTED = lazy_regex(r"(?<![\d.])(20\d\d)\.(1[0-2]|0?[1-9])(?![\d.元月])")
_DAYS = lazy_regex(
    r"(?<![\d.a-z])(20\d\d)([-./])(\d\d?)\2(\d\d?)[-—~至到]+(?:(20\d\d)\2)?(\d\d?)\2(\d\d?)(?![\d元])"
)
_TWO_BEFORE = lazy_regex("(?<![以之目提此当年税])(?<!调整|[涨降调]价|减免|变更|续签)(大?)前年")
# What stands before and after a figure that is no year: HT-2024, 收据号2025, 2025元, 2000斤.
NO_CODE = r"(?<![\d.a-z#/第号字-])(?<!合同|项目|收据|发票|凭证|[号同]:)"
_UNIT = "[元块万千百斤吨亩米方株棵个只头件份张袋箱间户人名天日号组届次度%#a-z]|平[方米]|公[斤里顷]"
NO_UNIT = f"(?![多余]?(?:{_UNIT}))"
_DOTTED_MONTHS = lazy_regex(
    rf"(?<![\d.])(20\d\d)\.(1[0-2]|0?[1-9])[-—~至到](1[0-2]|0?[1-9])(?![\d.年]){NO_UNIT}月?"
)
# 承包期25年 is a length of time.
_SHORT_YEAR = lazy_regex(
    r"(?<![\d.期限共为满])(?<!承包)(?P<short>\d\d)(?:年(?![期限])|(?=-\d\d年(?![期限])))"
    r"|(?<![\d.-])20(?P<bare>\d\d)(?=的?(?:租|承包|流转|分红|股))"
    rf"|{NO_CODE}20(?P<apart>\d\d){NO_UNIT}(?![年签]|合同)"
    r"(?=[一-鿿]{1,8}?(?:租金|租赁费|承包[费款金]|分红)|[一-鿿]{0,8}?(?:补[助贴偿]|经费|报酬|工资))"
)
# Two figures are a year only so near to the day of writing.
_NEAR_YEARS = 3
_LENGTHS = {"月": 1, "季度": 3, "半年": 6}
_SPELT = {word: at for at, word in enumerate([*"一二三四五六七八九十", "十一", "十二"], 1)}


def months_paid_for(entry: LedgerEntry) -> tuple[date, ...]:
    """Return the months that the summary names, or else the remark; a meeting's day is none of them."""
    return months_named(entry.summary, entry.day) or months_named(without_meetings(entry.remark), entry.day)


def without_meetings(remark: str) -> str:
    """Return a remark less the clauses that name a meeting."""
    return "，".join(one for one in re.split("[，,；;。]", remark) if "会" not in one)


@lru_cache(maxsize=8_192)
def months_named(text: str, day: date) -> tuple[date, ...]:
    """Return the first day of each month that ``text``, written on ``day``, names."""
    text = with_full_years(text, day)
    months = set(_months(text, day))
    if not months and (whole := _WHOLE_YEAR.search(text)):
        months = {12 * _year(whole[1], day) + month for month in range(12)}
    return tuple(date(month // 12, month % 12 + 1, 1) for month in sorted(months))


@lru_cache(maxsize=8_192)
def with_full_years(text: str, day: date) -> str:
    """Return ``text`` plain, with its years written as 2025年: 25年, 二〇二五年, 2025.1, 2025租金, 前年."""

    def full(match: re.Match[str]) -> str:
        year = 2000 + int(match["short"] or match["bare"] or match["apart"])
        return f"{year}年" if abs(year - day.year) <= _NEAR_YEARS else match[0]

    text = SPELT_YEAR.sub(lambda year: with_digits(f"{year[0]}年")[:-1], plain(text))
    text = _DAYS.sub(lambda d: f"{d[1]}年{d[3]}月{d[4]}日-{d[5] or d[1]}年{d[6]}月{d[7]}日", text)
    text = _DOTTED_MONTHS.sub(r"\1年\2月-\3月", text)
    text = _TWO_BEFORE.sub(lambda word: f"{day.year - 2 - len(word[1])}年", text)
    text = _DOTTED.sub(r"\1年\2月", _NEXT_YEAR.sub("明年", text))
    return _SHORT_YEAR.sub(full, text)


def _months(text: str, day: date) -> Iterator[int]:
    """Yield months, counted from the year 0. One without a year is the last that has (nearly) begun."""
    ahead = day + timedelta(
        0 if "补发" in text else 183 if re.search("预[发付支收交缴拨]|提前", text) else 15
    )
    now, latest = (12 * one.year + one.month - 1 for one in (day, ahead))
    year, before = None, None
    for match in _SPAN.finditer(text):
        word, length = match["number"], _LENGTHS[match["unit"] or match["month"]]
        year = _year(match[2], day) if match[2] else year
        if word in "上下本" and length < _LENGTHS["半年"]:
            start = now - now % length + length * ("上本下".index(word) - 1)
        else:
            number = int(word) if word.isdigit() else _SPELT.get(word, 1 + (word == "下"))
            if not 0 <= (month := (number - 1) * length) < 12:
                continue
            start = 12 * year + month if year else latest - (latest - month) % 12
        if match["until"] and before is not None:
            yield from range(before, before + (start - before) % 12 + length)
        else:
            yield from range(start, start + length)
        before = start


def _year(word: str, day: date) -> int:
    return int(word) if word.isdigit() else day.year - (word in "去上") + (word in "明下")
