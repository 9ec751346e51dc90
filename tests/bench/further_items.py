"""Further items: the small tables that only some villages of the varied county keep."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import date
from random import Random

from tests.bench.ledgers import yuan

# Each period with its last day.
QUARTERS = {
    "2025Q4": date(2025, 12, 31),
    "2026Q1": date(2026, 3, 31),
    "2026Q2": date(2026, 6, 30),
    "2026Q3": date(2026, 9, 30),
}
YEARS = {"2025": date(2025, 12, 31)}
# The chance that a village keeps any one of the items.
SHARE = 0.4
# The words that fill the tables, in Chinese and in English. A table has a row for each of the ``_THINGS``.
_THINGS = (
    ("蓄水池", "Reservoir"),
    ("人行便道", "Footpath"),
    ("活动室", "Activity room"),
    ("茶园", "Tea garden"),
)
_WORDS = {
    "source": ("县财政", "County budget"),
    "partner": ("种植合作社", "Growers' cooperative"),
    "purpose": ("修补和养护", "Repairs and upkeep"),
    "keeper": ("管护员", " keeper"),
}


@dataclass(frozen=True, slots=True)
class FurtherItem:
    """An item's table. ``row`` is a format string for the words and amounts that ``tables`` supplies."""

    name: str
    title: str
    periods: Mapping[str, date]
    header: str
    row: str

    def tables(self, chance: Random, *, is_english: bool) -> Iterator[tuple[str, str]]:
        """Yield each period with its table as CSV. A row's balance is carried from period to period."""
        words = {name: texts[is_english] for name, texts in _WORDS.items()}
        balances = [chance.randrange(100_000, 900_000) for _thing in _THINGS]
        for period, day in self.periods.items():
            lines = [self.header]
            for index, thing in enumerate(_THINGS):
                amounts = _amounts(balances[index], chance)
                balances[index] = amounts["closing"]
                cells = words | {name: yuan(cents) for name, cents in amounts.items()}
                lines.append(self.row.format(number=index + 1, thing=thing[is_english], day=day, **cells))
            yield period, "\n".join((*lines, ""))


FURTHER_ITEMS = (
    FurtherItem(
        "cadre_pay",
        "干部报酬与误工补贴",
        QUARTERS,
        "编号,主体,岗位,人数,标准,计算单位,数量,发放金额,标准依据,备注",
        "B0{number},村集体,{thing}{keeper},1,{received},次,1,{received},,",
    ),
    FurtherItem(
        "operating_funds",
        "运转经费",
        QUARTERS,
        "编号,主体,经费项目,来源,上期结转,计划拨付,实际到账,使用,结余,说明",
        "J0{number},村集体,{thing},{source},{opening},{received},{received},{used},{closing},{purpose}",
    ),
    FurtherItem(
        "special_funds",
        "专项资金",
        QUARTERS,
        "编号,主体,资金名称,来源,指定用途,上期结转,收到,使用,结余,用在哪里",
        "X0{number},村集体,{thing},{source},{purpose},{opening},{received},{used},{closing},{purpose}",
    ),
    FurtherItem(
        "debts",
        "债权债务",
        QUARTERS,
        "编号,主体,种类,对方,事由,期初余额,本期增加,本期减少,期末余额,约定日,备注",
        "Z0{number},村集体,应收款,{partner},{thing},{opening},{received},{used},{closing},2027-12-31,",
    ),
    FurtherItem(
        "assets",
        "固定资产",
        YEARS,
        "编号,主体,名称,数量,坐落,购建年,原值,累计折旧,净值,使用状况,处置决议,评估价,处置收入,备注",
        "G0{number},村集体,{thing},1,,2019,{received},{used},{left},自用,,,,",
    ),
    FurtherItem(
        "contracts",
        "承包租赁合同",
        YEARS,
        "合同号,主体,标的,承包方,关系,决议,签订日,开始日,到期日,数量,计量单位,单价,年租金,年租金大写,"
        "本年应收,已收,欠收,约定付款日,状态,合同类型,备注",
        "2024-0{number},村集体,{thing},{partner},无,,2024-08-20,2024-09-01,2029-08-31,1,处,{received},{received},,"
        "{received},{used},{left},,执行中,租赁,",
    ),
    FurtherItem(
        "projects",
        "工程项目",
        YEARS,
        "项目号,主体,项目,预算,资金来源,决议,开标日,施工单位,合同价,结算价,已付,开工日,完工日,验收日,进度,备注",
        "2025-0{number},村集体,{thing},{received},{source},,,{partner},{received},,{used},2025-08-11,,,施工中,",
    ),
    FurtherItem(
        "mediation",
        "人民调解",
        YEARS,
        "编号,受理日,类型,调解员,地点,结果,办结日,期限,做法",
        "2025-0{number},{day},邻里,人民调解员,{thing},调成,{day},,{purpose}",
    ),
)


def chosen_items(chance: Random) -> list[FurtherItem]:
    """Return the further items that one village keeps."""
    return [item for item in FURTHER_ITEMS if chance.random() < SHARE]


def _amounts(opening: int, chance: Random) -> dict[str, int]:
    """Return the amounts of one row, in 分."""
    received = chance.randrange(100_000, 900_000)
    used = chance.randrange(received)
    left = received - used
    return {"opening": opening, "received": received, "used": used, "left": left, "closing": opening + left}
