"""Reads a contract's term, area and rent, however its row states them."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from decimal import Decimal

from generator._internal.checks.books.newest_rows import newest_rows
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import party_of, plain
from generator._internal.formats.cells.numerals import read_sum
from generator._internal.messages import _
from generator._internal.model.flag import Flag
from generator._internal.system.lazy_regex import lazy_regex

_SQUARE_METRES_IN_MU = Decimal(2000) / 3
_YEAR = lazy_regex(r"(?<!\d)(?:19|20|21)\d\d")
_YEARS = lazy_regex(
    r"(?<![\d.])(\d{1,3}(?:\.\d+)?)(?:周?年|$)|([一二两三四五六七八九十百壹贰叁肆伍陆柒捌玖拾佰]+)年"
)
_NO_TERM = lazy_regex("[第前头每满].{1,3}?年|(?<![十限期])一年")
_ENDLESS = lazy_regex(r"长期|永久|无限期")
ENDLESS = Decimal("Infinity")
_STAND_IN_PER_MU = 300
_CLOSE = timedelta(31)
_IN_YEAR = {"年": 1, "季": 4}


@dataclass(slots=True, eq=False)
class Lease:
    """A contract's newest row. ``area`` is in 亩 and ``rent`` for a year; None is what it does not say.

    Its ``years`` include those of its ``sequels``, which the same tenant signed with it.
    """

    row: Row
    name: str
    years: Decimal | None
    area: Decimal | None
    rent: Decimal | None
    sequels: tuple[Row, ...] = ()

    @property
    def day(self) -> date:
        """Return the day on which it was let, or else the first of its table's period."""
        return self.row.day("签订日") or self.row.day("开始日") or self.row.resource.period.start


def leases_of(books: Books) -> Sequence[Lease]:
    """Return each contract that the village has ever listed."""
    leases = [lease_of(row) for row in newest_rows(books, "contracts")]
    runs: dict[object, tuple[Lease, Lease]] = {}
    for lease in sorted(leases, key=lambda one: one.row.day("开始日") or date.min):
        key = plain(lease.name), party_of(lease.row.text("承包方"))
        first, last = runs.get(key, (lease, lease))
        if last is not lease and first.years and lease.years and _continues(first, last, lease):
            first.years += lease.years
            first.sequels = (*first.sequels, lease.row)
            runs[key] = first, lease
        else:
            runs[key] = lease, lease
    return leases


def _continues(first: Lease, last: Lease, lease: Lease) -> bool:
    """Return whether ``lease`` was signed with ``first``, and begins when ``last`` ends."""
    end, start = last.row.day("到期日"), lease.row.day("开始日")
    return bool(end and start and max(abs(start - end), abs(lease.day - first.day)) <= _CLOSE)


def ranked_by_area(flag: Flag, area: Decimal | None) -> Flag:
    """Return a flag on ``area`` 亩 that has no amount, with a stand-in to rank it by."""
    if not area:
        return flag
    note = _("这一条没有金额，排先后时按每亩 {rate} 元算（程序的默认值，不是估价）。")
    return replace(
        flag, stand_in=area * _STAND_IN_PER_MU, message=flag.message + note.format(rate=_STAND_IN_PER_MU)
    )


def years_in(text: str) -> list[Decimal]:
    """Return the terms, in years, that a meeting's words name."""
    found = _YEARS.findall(_NO_TERM.sub("", plain(text)) + "。")
    return [
        years for figure, words in found if (years := Decimal(figure) if figure else read_sum(f"{words}元"))
    ]


def lease_of(row: Row) -> Lease:
    """Return what one row says of its contract."""
    years, quantity, unit = _years(row), row.number("数量"), row.text("计量单位")
    area = (
        quantity
        if unit == "亩"
        else quantity / _SQUARE_METRES_IN_MU
        if quantity and unit == "平方米"
        else None
    )
    rent, price, total = row.number("年租金"), row.number("单价"), row.number("合同总额")
    if price and unit in _IN_YEAR and not (row.text("年租金") or total):
        # The quantity may be the whole term.
        rent = price * _IN_YEAR[unit]
    if not rent and total and years and years != ENDLESS:
        rent = total / years
    if rent is None:
        rent = price * quantity if price is not None and quantity else row.number("本年应收")
    return Lease(row, row.text("标的"), years, area or None, rent)


def _years(row: Row) -> Decimal | None:
    start, end = row.day("开始日") or row.day("签订日"), row.day("到期日")
    if start and end and start < end:
        return round(Decimal((end - start).days + 1) / Decimal("365.25"), 1)
    term = plain(row.text("期限"))
    named = [int(year) for year in _YEAR.findall(term)]
    if len(named) > 1:
        return Decimal(named[-1] - named[0])
    # Beside a date, a bare number is its day.
    if (match := _YEARS.search(term)) and (not named or match[0].endswith("年")):
        return Decimal(match[1]) if match[1] else read_sum(f"{match[2]}元")
    if _ENDLESS.search(term):
        return ENDLESS
    # With only one end known, the term is at least what is known of it.
    last = end.year if end else named[0] if named else 0
    first = (start or row.resource.period.end).year
    return Decimal(last - first) if last > first else None
