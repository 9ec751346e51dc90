"""Tells an entry that is counted for a time, although its words may speak of another."""

from __future__ import annotations

import re
from collections.abc import Set
from datetime import date

from generator._internal.checks.books import stated_sums as kinds
from generator._internal.checks.books.other_money import most_by_year, own_parts, years_in
from generator._internal.checks.books.phrases.named_months import (
    NO_CODE,
    NO_UNIT,
    with_full_years,
    without_meetings,
)
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.stated_sums import StatedSum
from generator._internal.checks.books.wording import in_figures, plain
from generator._internal.system.lazy_regex import lazy_regex

# The other kinds are debts and prices, which belong to no year.
_OF_A_TIME = (kinds.RENT, kinds.DIVIDEND, kinds.GRANT, kinds.RUNNING_COSTS, kinds.GIFT, kinds.COMPENSATION)
_LATE_OR_EARLY = lazy_regex(
    "补[交缴收发付拨]|(?<![尚还仍下不无未])(?<![不无未]拖)欠|预[收交缴付拨发]|提前|跨年|后年|[上下]一?期|以[前往]"
)
_FIGURE = lazy_regex(rf"{NO_CODE}20(\d\d)(?![\d.]|-\d\d?(?![\d年])){NO_UNIT}|年[-—~至到]20(\d\d)")
_SHORT_FIGURE = lazy_regex(rf"{NO_CODE}(?<![月至到~—、])(\d\d)(?=\.\d\d?[-—~至到]|[一-鿿]){NO_UNIT}(?!年)")
_DAY = r"(?:年(?:\d\d?月(?:\d\d?日)?)?|(?:[-./]\d\d?){1,2})?"
_SIGNED = lazy_regex(rf"20\d\d{_DAY}(?:签|合同|发包)")
_TERM = lazy_regex(rf"(20\d\d){_DAY}[-—~至到](20\d\d){_DAY}")
_CONTRACT_YEAR = lazy_regex(r"第(\d\d?|[一二三四五六七八九十]+)个?(?:合同|承包|租赁?)?年|[首头]一?年")
_SOME_YEARS = lazy_regex(
    r"(?:最后|末)一?年|(?<![第\d〇○零一二三四五六七八九十])(?:[2-9两二三四五六七八九多]|[二三]?十五?|1[05])年的?[租承]"
)
# A figure further from the day of writing is hardly a year: of four digits, and of two.
_NEAR, _NEAR_SHORT = 10, 2


def may_be_of_other_time(stated: StatedSum, entry: LedgerEntry) -> bool:
    """Return whether what counts of ``entry`` towards a stated sum has a sign of another time."""
    if stated.kind not in _OF_A_TIME:
        return False
    row = stated.row
    named = set() if stated.kind is kinds.RENT else years_in(stated.name, row.resource.period.end)
    term = (row.day("开始日") or date.min).year, (row.day("到期日") or date.min).year
    return any(
        hints_at_other_time(part, named or {row.resource.period.start.year}, term=term)
        or (
            stated.kind is kinds.RENT
            and _counts_other_years(part, row.resource.period.start.year - term[0] + 1)
        )
        for part in own_parts(stated, entry)
        if most_by_year(stated, part)
    )


def _counts_other_years(entry: LedgerEntry, current: int) -> bool:
    """Return whether ``entry`` is for several years of a contract, or for any but the ``current`` one."""
    text = plain(f"{entry.summary};{entry.remark}")
    ordinals = {in_figures(number or "1") for number in _CONTRACT_YEAR.findall(text)}
    return bool(ordinals - {str(current)} or _SOME_YEARS.search(text))


def hints_at_other_time(entry: LedgerEntry, own: Set[int], *, term: tuple[int, int] = (0, 0)) -> bool:
    """Return whether ``entry`` has what may be a year beside ``own``, or is late or early and names none.

    A lease's ``term``, its first and last year, says nothing of the money.
    """

    def unless_term(span: re.Match[str]) -> str:
        is_term = (int(span[1]), int(span[2])) == term and term[1] - term[0] > 1
        return "," if is_term else span[0]

    text = with_full_years(f"{entry.summary};{without_meetings(entry.remark)}", entry.day)
    text = _SIGNED.sub(",", _TERM.sub(unless_term, text))
    years = years_in(text, entry.day)
    figures = {
        year
        for pattern, near in ((_FIGURE, _NEAR), (_SHORT_FIGURE, _NEAR_SHORT))
        for match in pattern.finditer(text)
        if abs((year := 2000 + int("".join(match.groups("")))) - entry.day.year) <= near
    }
    return not years | figures <= own or (not years and bool(_LATE_OR_EARLY.search(text)))
