"""Tells whether an entry is of the time that a table's row speaks of, by its day and the period it names."""

from __future__ import annotations

import re
from datetime import date, timedelta
from decimal import Decimal
from enum import Enum, auto
from functools import lru_cache

from generator._internal.checks.books import stated_sums as kinds
from generator._internal.checks.books.other_money import most_by_year, most_towards, own_parts, years_in
from generator._internal.checks.books.phrases.named_months import months_named, without_meetings
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.stated_sums import ZERO, StatedSum
from generator._internal.checks.books.wording import plain
from generator._internal.system.lazy_regex import lazy_regex

LATE = timedelta(31)
# When something was done, which is not what the money is for.
_DATED = lazy_regex(
    r"(?<![-—~至到\d年])(?:20\d\d年)?\d\d?月(?:\d\d?[日号](?![-—~至到])|份?(?=签|已))|(?<=月)\d\d?[日号]"
)
_AHEAD = lazy_regex("预[收交缴付拨]|提前")
_ARREARS = lazy_regex("补[交缴收]|欠")
# These are named after the time in which they arose, however late they are paid.
_PAID_LATER = (kinds.RECEIVABLE, kinds.PAYABLE, kinds.LOAN, kinds.WORKS, kinds.COMPENSATION)


class Whose(Enum):
    """Which period an entry is for, seen from a row."""

    OWN = auto()
    OTHER = auto()
    UNKNOWN = auto()


def whose_period(stated: StatedSum, entry: LedgerEntry) -> Whose:
    """Return which period an entry is for. One that is booked in the row's time is the row's."""
    if stated.start <= entry.day <= stated.end:
        return Whose.OWN
    is_early = entry.day < stated.start
    is_ahead = is_early and bool(_AHEAD.search(entry.summary + entry.remark))
    text = entry.summary if is_ahead or _months(entry.summary, entry.day) else without_meetings(entry.remark)
    is_arrears = bool(_ARREARS.search(entry.summary))
    if not (months := _months(text, entry.day)):
        if is_early and is_arrears and not is_ahead and stated.kind is kinds.RENT:
            return Whose.OTHER
        # The row itself may say that its money came earlier.
        return Whose.OWN if is_ahead or stated.needed[0] <= entry.day <= stated.end else Whose.UNKNOWN
    period = stated.row.resource.period
    first = min(stated.start, period.start).replace(day=1)
    if own := [month for month in months if first <= month <= stated.end]:
        # A year's name does not tell its quarters apart.
        return Whose.OWN if period.kind == "year" or len(own) == len(months) else Whose.UNKNOWN
    # 1月, written in December, may be the coming one.
    coming = () if is_arrears else _months(f"提前,{text}", entry.day)
    may_be_own = any(first <= month <= stated.end for month in coming)
    if may_be_own or stated.kind in _PAID_LATER or months & _months(stated.name, stated.end):
        return Whose.UNKNOWN
    return Whose.OTHER


@lru_cache(maxsize=8_192)
def _months(text: str, day: date) -> frozenset[date]:
    text = _DATED.sub("", plain(text))
    if "月" in text or "季度" in text or "半年" in text:
        return frozenset(months_named(text, day))
    return frozenset(date(year, month, 1) for year in years_in(text, day) for month in range(1, 13))


def years_paid_for(entry: LedgerEntry) -> range:
    """Return the years that an entry says it is for."""
    text = f"{entry.summary}，{without_meetings(entry.remark)}" if entry.remark else entry.summary
    years = years_in(text, entry.day)
    if re.search(r"20\d\d ?年", text):
        years.update(month.year for month in _months(text, entry.day))
    if entry.day.month > 10 and "预" in text and not (years or _months(entry.summary, entry.day)):
        years.add(entry.day.year + 1)
    return range(min(years), max(years) + 1) if years else range(0)


def is_in_time(stated: StatedSum, entry: LedgerEntry) -> bool:
    """Return whether an entry names the row's year, or else is booked in its time."""
    if stated.kind in (kinds.RENT, kinds.DIVIDEND) and (years := years_paid_for(entry)):
        if stated.row.resource.period.start.year in years:
            return True
        if stated.kind is kinds.RENT or entry.day.year not in years:
            return False
    return stated.start <= entry.day <= stated.end


def most_meant(stated: StatedSum, entry: LedgerEntry, *, is_cited: bool) -> Decimal:
    """Return how much of an entry can be meant by the row, going by its day and its words."""
    if not stated.start - stated.leeway <= entry.day <= stated.end + LATE:
        return ZERO
    if (
        stated.kind is kinds.RENT
        and not is_cited
        and kinds.predates(stated, entry.day, entry.summary + entry.remark)
        and stated.start.year not in years_paid_for(entry)
    ):
        return ZERO
    most, whose = most_towards(stated, entry), whose_period(stated, entry)
    if stated.kind is kinds.RENT:
        parts = own_parts(stated, entry)
        rents = (min(most_by_year(stated, one), _most_rent(stated, one, whose)) for one in parts)
        return min(most, sum(rents, ZERO))
    if whose is Whose.OTHER:
        return ZERO
    return ZERO if most == entry.amount and is_households_part(stated, entry) else most


def is_households_part(stated: StatedSum, entry: LedgerEntry) -> bool:
    """Return whether ``entry`` is as much as passes through to households, and so not the collective's."""
    if stated.kind is not kinds.COMPENSATION or entry.amount == stated.amount:
        return False
    passing = stated.row.resource.table.values.get("分配到户", ())
    return entry.amount in (*passing, sum(filter(None, passing)))


def _most_rent(stated: StatedSum, entry: LedgerEntry, whose: Whose) -> Decimal:
    if stated.start <= entry.day <= stated.end or stated.start.year in (years := years_paid_for(entry)):
        return entry.amount
    begun = stated.row.day("开始日") or date.min
    is_near = entry.day >= stated.start - LATE or begun >= stated.start
    if is_near and not years and whose is not Whose.OTHER:
        return entry.amount
    # What exceeds the rent of the years between was paid ahead.
    between = stated.start.year - max(entry.day.year, begun.year)
    rent = stated.row.number("年租金") or stated.amount
    return max(ZERO, entry.amount - rent * between) if between > 0 else ZERO
