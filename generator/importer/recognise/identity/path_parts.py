"""Parses a folder name, file name or sheet text into places, times and the remaining words."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import date

from generator.core.values.period import Period
from generator.core.values.village import Village
from generator.importer.recognise.table_identity import CountyIndex, villages_in
from generator.read.formats.cells.filing_words import GROUP, NUMERALS
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.title_dates import DateMentions, find_dates

_YEAR = "(?:19|20)[0-9]{2}"
_TO = "[-—–~至到]"
# A range of years (2022-2024), and a range of months without a year (1-6月).
_YEARS = re.compile(rf"(?<![0-9])({_YEAR})(?:年度?)?{_TO}({_YEAR})(?![0-9]|[年./-][0-9])(?:年度?)?")
_MONTHS = re.compile(rf"(?<![0-9年])([0-9]{{1,2}})月?份?{_TO}([0-9]{{1,2}})月份?(?![0-9])")
_SPELLINGS = (
    (re.compile(r"(?<![0-9])([0-9]{2})(?=年)"), r"20\1"),
    (re.compile(rf"(?<![0-9])({_YEAR})_?(0[1-9]|1[0-2])(?![0-9])月?"), r"\1年\2月"),
    (re.compile(rf"(?<![0-9])({_YEAR})(?![0-9年]|[./-][0-9]|[QqHh][1-4])"), r"\1年"),
)
_TIME = re.compile(
    rf"(?<![0-9]){_YEAR}(?:(?:[./-][0-9]{{1,2}}){{1,2}}月?|年?度?[QqHh][1-4]|年度?)|[〇○零一二三四五六七八九]{{4}}年度?"
    rf"|第?[{NUMERALS}]{{1,2}}(?:[、,和及至到~-][{NUMERALS}]{{1,2}})*(?:月(?:份|[0-9]{{1,2}}[日号])?|季度)"
    r"|[上下]半年|全年"
)
# What people call any file or folder. A word missing here only causes a question to the clerk.
_FILING = re.compile(
    r"[已未待]?(?:公开|公示|公布|归档|存档|审核|上报|打印|修?改)[版稿]?|村务|财务|会计|资料|材料|档案|文件夹?|数据"
    r"|备份|副本|最终版?|[定终]稿|电子版|(?:工作|报)?表格?|工作簿|[旧老台]?[账帐][本目簿]?|明细|名单|发放|[历往]年"
    r"|[月季年][度报]|[各全](?:县|乡镇|[乡镇村])|村集体|[村居]民?委员?会|(?:股份)?经济合作社|[的和及至]"
    r"|\([0-9]{1,2}\)|(?:book|sheet)[0-9]*|copy|(?:单位:?)?[百千万亿]+元|单位:?元",
    re.IGNORECASE,
)


@dataclass(frozen=True, slots=True)
class PathPart:
    """A folder's or a file's name, and what it states; ``rest`` is the name without that.

    ``spans`` are its times with a year, ``months`` the months of those without one.
    """

    name: str
    villages: tuple[Village, ...]
    townships: frozenset[str]
    dates: DateMentions
    spans: tuple[tuple[date, date], ...]
    months: frozenset[int]
    rest: str

    def admits(self, period: Period) -> bool:
        """Return whether ``period`` overlaps one of the times with a year, and one of those without."""
        in_spans = (first <= period.end and period.start <= last for first, last in self.spans)
        overlaps = not self.spans or any(in_spans)
        return overlaps and (not self.months or not self.months.isdisjoint(period.months))

    def months_in(self, year: int) -> set[int]:
        """Return the months stated other than by a bare year; of a longer span, those in ``year``."""
        months = set(self.months)
        for first, last in self.dates.spans:
            is_cut = first.year < last.year
            start = 1 if is_cut and first.year < year else first.month
            end = last.month
            months.update(range(start, (12 if is_cut and last.year > year else end) + 1))
        return months

    @property
    def crosses_years(self) -> bool:
        """Return whether a span of months begins and ends in different years."""
        return any(first.year != last.year for first, last in self.dates.spans)

    @property
    def is_a_day(self) -> bool:
        """Return whether only single days are stated, which may be those of writing or posting."""
        spans = self.dates.spans
        return bool(spans) and not self.months and all(first == last for first, last in spans)

    def unknown(self, words: Collection[str]) -> str:
        """Return the text that is not a place, a time, a generic filing word or a fragment of ``words``."""
        known = {place for match in _FILING.finditer(self.rest) for place in range(*match.span())}
        for place in range(len(self.rest) - 1):
            if any(self.rest[place : place + 2] in word for word in words):
                known |= {place, place + 1}
        remaining = "".join(" " if place in known else letter for place, letter in enumerate(self.rest))
        return " ".join(re.findall(r"[^\W_]+", remaining))


def with_full_years(text: str) -> str:
    """Return ``text`` with 23年, 2023 and 202303 written as a title would."""
    for pattern, spelled in _SPELLINGS:
        text = pattern.sub(spelled, text)
    return text


def read_part(name: str, index: CountyIndex) -> PathPart:
    """Return what one name on a path states."""
    text = normalise_label(name)
    addressed = [village for village in index.villages if name in (village.slug, village.code)]
    bare = with_full_years(_YEARS.sub(" ", text))
    short = re.sub(r"[\W\d_]", "", _FILING.sub("", _TIME.sub("", bare)))
    named = addressed or index.villages_called(text) or villages_in(index, text)
    named = named or index.villages_called(short) or _by_short_name(bare, index)
    villages = tuple(village for village in named if village.kind in ("village", "community"))
    offices = [office for office in index.villages if office.kind in ("township", "county")]
    offices = [office for office in offices if office in addressed or office.name in text]
    # A village whose name begins with a township's need not lie in it.
    offices = [office for office in offices if not any(office.name in village.name for village in villages)]
    text = "" if addressed else _without(text, (place.name for place in (*villages, *offices)))
    if villages:
        text = _without(text, (village.name.removesuffix("村") for village in villages))
        text = re.sub(r"^[0-9]{1,3}[\W_]* ", " ", text)  # its number in the township
    ranges = [(int(first), int(last)) for first, last in _YEARS.findall(text)]
    text = with_full_years(_YEARS.sub(" ", text))
    months = {month for first, last in _MONTHS.findall(text) for month in range(int(first), int(last) + 1)}
    dates = find_dates(text)
    if "全年" in text:
        months.update(range(1, 13))
    for subperiod in dates.parts:
        # Any year will do, because only the months are used.
        period = Period.parse(f"2000{subperiod}")
        months.update(period.months)
    ranges += [(year, year) for year in dates.years]
    return PathPart(
        name=name,
        villages=villages,
        townships=frozenset(office.township for office in offices if office.kind == "township"),
        dates=dates,
        spans=(*dates.spans, *((date(first, 1, 1), date(last, 12, 31)) for first, last in ranges)),
        months=frozenset(months),
        rest=_TIME.sub(" ", _MONTHS.sub(" ", text)),
    )


def _by_short_name(text: str, index: CountyIndex) -> list[Village]:
    """Return the villages named without 村 among known words: 竹园高龄津贴, but not 竹园组 or 竹园路."""
    villages = []
    for village in index.villages:
        short = village.name.removesuffix("村").removesuffix("社区")
        if len(short) > 1 and short != village.name and short in text:
            before, _short, after = _TIME.sub(" ", text).partition(short)
            items = (versions[-1] for versions in index.items.values())
            words = [word for item in items for word in (item.title, *item.called, *item.schemes.values())]
            words += [other.name for other in index.villages if other.kind not in ("village", "community")]
            is_start = not before[-1:].isalpha() or before.endswith(tuple(words))
            is_end = not after[:1].isalpha() or _FILING.match(after) or GROUP.match(after)
            has_known_word_after = any(word[:2] == after[:2] for word in words)
            if is_start and (is_end or has_known_word_after):
                villages.append(village)
    return villages


def _without(text: str, names: Iterable[str]) -> str:
    for name in sorted(names, key=len, reverse=True):
        text = text.replace(normalise_label(name), " ")
    return text
