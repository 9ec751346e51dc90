"""Invents who was paid what in a year, and the exports that say so. Imports nothing from the package."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from decimal import Decimal
from itertools import product
from random import Random
from typing import NamedTuple

VILLAGES = {"qingshi": "青石村", "liushu": "柳树村", "zhuyuan": "竹园村"}
SCHEMES = {"elderly": "高龄津贴", "farmland": "耕地地力保护补贴"}
STANDARDS = """编号,项目,对象,标准,单位,文件,咨询
B01,耕地地力保护补贴,承包耕地的农户,110,亩,,
B02,高龄津贴,八十岁以上,50,月,,
B03,高龄津贴,九十岁以上,100,月,,
"""
# The schemas' examples use none of these names.
NAMES = tuple(map("".join, product("邓廖谭龚蔡潘", "某", "子丑寅卯辰巳午未申酉戌亥")))
_NAMESAKE = NAMES[0]
_RATE = Decimal(110)
_DISPLAY = timedelta(days=20)
# How a title says which batch it is, and the address that the manual promises for such a batch.
_SLUGS = {"": "{}", "第二批": "{}-2", "补发": "supplementary--{}", "追回": "recovered--{}"}


class Payment(NamedTuple):
    name: str
    quantity: Decimal
    rate: Decimal

    @property
    def amount(self) -> Decimal:
        return self.quantity * self.rate


class Batch(NamedTuple):
    """One village's list. ``month`` is 0 if it covers the year."""

    village: str
    scheme: str
    month: int
    payments: tuple[Payment, ...]
    kind: str = ""

    @property
    def address(self) -> str:
        period = f"2026-{self.month:02}" if self.month else "2026"
        return f"{self.village}/subsidy/{period}--{_SLUGS[self.kind].format(self.scheme)}"

    @property
    def total(self) -> Decimal:
        return sum(payment.amount for payment in self.payments)

    @property
    def is_recovery(self) -> bool:
        return self.kind == "追回"

    @property
    def public_names(self) -> set[str]:
        return set() if self.is_recovery else {payment.name for payment in self.payments}


class Step(NamedTuple):
    """What happens before the publication on ``day``. Each of the ``exports`` is one file of batches."""

    day: date
    exports: Sequence[Sequence[Batch]] = ()
    is_unmerged: bool = False
    deletes_expired: bool = False

    @property
    def last_day(self) -> date:
        return self.day + _DISPLAY


def export_text(batches: Sequence[Batch]) -> str:
    """Return the township's file for batches of one kind, which are all monthly or all yearly."""
    first = batches[0]
    lines = [f"清溪镇2026年{SCHEMES[first.scheme]}{first.kind}名单"]
    lines.append("村,组,姓名,数量,单位,标准,金额" + (",月份" if first.month else ""))
    for batch in batches:
        unit = "月" if batch.month else "亩"
        month = f",2026年{batch.month}月" if batch.month else ""
        for payment in batch.payments:
            figures = f"{payment.quantity},{unit},{payment.rate},{payment.amount}"
            lines.append(f"{VILLAGES[batch.village]},一组,{payment.name},{figures}{month}")
    return "\n".join(lines) + "\n"


class _Township:
    """Draws people and their payments."""

    def __init__(self, seed: int, villages: Sequence[str]) -> None:
        self.random = Random(seed)
        self._names = self.random.sample(NAMES[1:], len(NAMES) - 1)
        self._areas = self.random.sample(range(300, 600), len(NAMES))
        self._elders = {village: [self.elder() for _ in range(4)] for village in villages}

    def elder(self) -> Payment:
        return Payment(self._names.pop(), Decimal(1), Decimal(self.random.choice((50, 100))))

    def farmer(self, name: str = "") -> Payment:
        return Payment(name or self._names.pop(), Decimal(self._areas.pop()) / 100, _RATE)

    def allowances(self, *months: int) -> list[Batch]:
        """Return the lists of these months, in each of which one person leaves and another joins."""
        batches = []
        for month in months:
            largest = max(self._elders.values(), key=len)
            largest.remove(self.random.choice(largest))
            self._elders[self.random.choice(list(self._elders))].insert(0, self.elder())
            batches += (
                Batch(village, "elderly", month, tuple(elders)) for village, elders in self._elders.items()
            )
        return batches

    def farmland(self, village: str) -> Batch:
        return Batch(village, "farmland", 0, (self.farmer(_NAMESAKE), *(self.farmer() for _ in range(4))))


def plan_year(seed: int) -> Iterator[Step]:
    """Yield the year's publications, with the same kinds of event for every seed."""
    township = _Township(seed, list(VILLAGES))
    villages = township.random.sample(list(VILLAGES), len(VILLAGES))
    yield Step(date(2026, 2, 2), [township.allowances(1)])
    yield Step(date(2026, 3, 2), [township.allowances(2)])

    farmland = [township.farmland(village) for village in villages]
    spring = Step(date(2026, 6, 2), [township.allowances(3, 4, 5), farmland])
    yield spring
    *kept, mistaken = farmland[0].payments
    yield Step(date(2026, 6, 8), [[farmland[0]._replace(payments=(*kept, township.farmer(mistaken.name)))]])

    # A correction and a new batch wait on a branch for the rest of the year.
    longer = farmland[1]._replace(payments=(*farmland[1].payments, township.farmer()))
    waiting = Batch(villages[0], "farmland", 0, (township.farmer(), township.farmer()), "第二批")
    yield Step(spring.last_day, [[longer], [waiting]], is_unmerged=True)
    yield Step(spring.last_day + timedelta(days=1))

    summer = township.allowances(6, 7, 8)
    second = Batch(villages[2], "farmland", 0, (township.farmer(), township.farmer()), "第二批")
    arrears = summer[-1]._replace(payments=summer[-1].payments[:1], kind="补发")
    recovery = farmland[2]._replace(payments=farmland[2].payments[-1:], kind="追回")
    yield Step(date(2026, 9, 2), [summer, [second], [arrears], [recovery]])
    yield Step(date(2026, 12, 31), [township.allowances(9, 10, 11, 12)], deletes_expired=True)
    yield Step(date(2027, 1, 21))


def plan_short_year(seed: int) -> Iterator[Step]:
    """Yield each kind of event of ``plan_year`` once, in four publications about two villages."""
    villages = list(VILLAGES)[:2]
    township = _Township(seed, villages)
    first, second = map(township.farmland, villages)
    yield Step(date(2026, 6, 2), [township.allowances(3, 4), [first, second]])

    *kept, mistaken = first.payments
    corrected = first._replace(payments=(*kept, township.farmer(mistaken.name)))
    correction = Step(date(2026, 6, 3), [[corrected]])
    yield correction

    # The corrected list's last day is the first without the others. Two further lists wait on a branch.
    longer = corrected._replace(payments=(*corrected.payments, township.farmer()))
    waiting = Batch(first.village, "farmland", 0, (township.farmer(), township.farmer()), "第二批")
    yield Step(correction.last_day, [[longer], [waiting]], is_unmerged=True)

    summer = township.allowances(7)
    further = Batch(second.village, "farmland", 0, (township.farmer(), township.farmer()), "第二批")
    arrears = summer[-1]._replace(payments=summer[-1].payments[:1], kind="补发")
    recovery = second._replace(payments=second.payments[-1:], kind="追回")
    yield Step(date(2026, 9, 2), [summer, [further], [arrears], [recovery]], deletes_expired=True)
