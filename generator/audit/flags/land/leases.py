"""Reads a contract's term, area, rent and kind from its cells.

The columns are 标的 (what is let), 承包方 (tenant), 签订日, 开始日 and 到期日 (dates of signing, start and
end), 期限 (term), 年租金 (yearly rent), 单价 (unit price), 合同总额 (total), 本年应收 (due this year) and
决议 (resolution). The status 已终止 means terminated. Areas are in 亩 (mu, 1/15 hectare).
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from itertools import groupby

from generator.check.cross_checks.meetings import meetings_of
from generator.check.cross_checks.newest_rows import newest_rows
from generator.check.cross_checks.things import things_of
from generator.check.cross_checks.village_books import Books
from generator.core.values.flag import Flag
from generator.read.formats.cells.numerals import read_sum
from generator.read.formats.cells.plain_text import plain
from generator.subjects.finance.rows import Row

ENDLESS = Decimal("Infinity")
# How many of each unit of time (year, quarter) a year has.
IN_YEAR = {"年": 1, "季": 4}
_IN_MU = {"亩": Decimal(1), "平方米": Decimal("0.0015")}
# A notional value in yuan, used only to rank the flags that have no amount.
_STAND_IN_PER_MU = 300
BUILDINGS = ("门面", "厂房仓库", "房屋")
# A property has the first kind that its name fits. Kinds of land are spelt as in the register of resources.
_KINDS = {
    "门面": ("门面", "门市", "商铺", "店铺", "铺面", "店面"),
    "厂房仓库": ("厂房", "仓库", "库房", "车间"),
    "大棚": ("棚",),
    "房屋": ("房", "屋", "楼"),
    "四荒地": ("荒",),
    "水面": ("塘", "水库", "水面", "鱼池"),
    "园地": ("果园", "茶园", "桑园", "橘园", "梨园", "桃园", "园地"),
    "滩涂": ("滩",),
    "林地": ("林", "山场"),
    "耕地": ("田", "耕地", "旱地", "菜地", "机动地"),
}


@dataclass(slots=True, eq=False)
class Lease:
    """A contract's row. ``area`` is in mu and ``rent`` is per year; a value is None if it is not stated."""

    row: Row
    name: str
    years: Decimal | None
    area: Decimal | None
    rent: Decimal | None

    @property
    def day(self) -> date:
        """Return the day on which it was let, or else the first of its table's period."""
        return self.row.day("签订日") or self.row.day("开始日") or self.row.resource.period.start

    def runs_on(self, day: date) -> bool:
        """Return whether it may still run on ``day``. The table gives no date for an early termination."""
        is_broken_off = self.row.text("状态") == "已终止" and self.row.resource.period.end < day
        return (self.row.day("到期日") or day) >= day and not is_broken_off


def leases_of(books: Books) -> Sequence[Lease]:
    """Return each contract that the village has ever listed; ask through ``books.once``."""
    return [_lease(row) for row in newest_rows(books, "contracts")]


def running_leases(books: Books) -> list[Lease]:
    """Return the contracts that ran in the latest period, and were not terminated."""
    leases = books.once(leases_of)
    start = max((lease.row.resource.period.start for lease in leases), default=books.as_of)
    return [lease for lease in leases if lease.runs_on(start) and lease.row.text("状态") != "已终止"]


def is_decided(books: Books, lease: Lease) -> bool:
    """Return whether a meeting on record passed the contract."""
    thing = things_of(books).of_row(lease.row)
    meetings = meetings_of(books)
    if meetings.decided(thing).is_refused:
        return False
    return any(meeting.passed for meeting in meetings.of_thing(thing))


def names_unseen_meeting(books: Books, lease: Lease) -> bool:
    """Return whether the contract cites a meeting from a time for which there are no minutes."""
    meetings = meetings_of(books)
    is_older = all(lease.day < meeting.day for meeting in meetings.all)
    return bool(lease.row.text("决议")) and (is_older or meetings.lacks_minutes(lease.day))


def kind_of(name: str) -> str:
    """Return the kind of property that ``name`` suggests, or ""."""
    return next((kind for kind, words in _KINDS.items() if any(word in name for word in words)), "")


def ranked_by_area(flag: Flag, area: Decimal | None) -> Flag:
    """Return a flag without an amount, with a notional amount for ``area`` mu by which it is ranked."""
    return flag._replace(stand_in=area * _STAND_IN_PER_MU) if area else flag


def _lease(row: Row) -> Lease:
    years = _years(row)
    quantity = row.number("数量")
    unit = row.text("计量单位")
    rent = row.number("年租金")
    price = row.number("单价")
    total = row.number("合同总额")
    if price and unit in IN_YEAR and not (row.text("年租金") or total):
        # The quantity may be the whole term.
        rent = price * IN_YEAR[unit]
    if not rent and total and years and years != ENDLESS:
        rent = total / years
    if rent is None:
        rent = row.number("本年应收")
    area = quantity * _IN_MU[unit] if quantity and unit in _IN_MU else None
    return Lease(row, row.text("标的"), years, area, rent)


def _years(row: Row) -> Decimal | None:
    """Return the term from the days, or else from 期限: 30 年, 三十年, 2020—2050 or 长期."""
    start = row.day("开始日") or row.day("签订日")
    end = row.day("到期日")
    if start and end and start < end:
        return round(Decimal((end - start).days + 1) / Decimal("365.25"), 1)
    term = plain(row.text("期限"))
    if term.startswith(("长期", "永久", "无限期")):
        return ENDLESS
    figures = ("".join(run) for is_figure, run in groupby(term, str.isdecimal) if is_figure)
    if named := [int(figure) for figure in figures if len(figure) == 4]:
        return Decimal(named[-1] - (start.year if start else named[0])) or None
    count = term.partition("年")[0]
    return Decimal(count) if count.isdecimal() else read_sum(f"{count}元")
