"""The sample's tables tell the same story as its ledgers, and carry on from quarter to quarter."""

from __future__ import annotations

from collections import defaultdict
from decimal import Decimal
from itertools import pairwise

import pytest

from generator.core.values.period import Period
from generator.core.values.resource import Package, Resource
from tests.support.counties import sample_packages

_PACKAGES = {package.village.slug: package for package in sample_packages()[1]}
VILLAGES = ("hexin", "qingshi", "shiqiao", "zhuyuan")
QUARTERS = tuple(map(Period.parse, ("2025Q4", "2026Q1", "2026Q2", "2026Q3")))
# Zhuyuan has not yet put up its ledger of September.
WHOLE = [(village, q) for village in VILLAGES for q in QUARTERS if (village, q.text) != ("zhuyuan", "2026Q3")]
# Tongzi came to the county on 1 July.
WHOLE.append(("tongzi", QUARTERS[-1]))
# Item: what tells a row from the others, its opening and its closing.
CARRIED = {
    "debts": ("编号", "期初余额", "期末余额"),
    "donations": ("编号", "上期结存", "结存"),
    "relief_funds": ("编号", "上期结存", "结存"),
    "special_funds": ("编号", "上期结转", "结余"),
    "operating_funds": ("编号", "上期结转", "结余"),
    "assist_government": ("事项", "上期结余", "结余"),
}


def resources_of(package: Package, item: str) -> list[Resource]:
    return [resource for resource in package.resources if resource.item.name == item]


def ledger_rows(village: str, quarter: Period) -> list[dict[str, object]]:
    ledgers = resources_of(_PACKAGES[village], "finance")
    months = [ledger for ledger in ledgers if quarter.start <= ledger.period.start <= quarter.end]
    return [record for month in months for record in month.table.records()]


def rows_of(village: str, item: str, quarter: Period) -> list[dict[str, object]]:
    resources = [
        resource for resource in resources_of(_PACKAGES[village], item) if resource.period == quarter
    ]
    return [record for resource in resources for record in resource.table.records()]


@pytest.mark.parametrize(("village", "quarter"), WHOLE, ids=str)
def test_payments_to_cadres_and_helpers_match_the_ledger(village: str, quarter: Period):
    paid: dict[str, Decimal] = defaultdict(Decimal)
    booked: dict[str, Decimal] = defaultdict(Decimal)
    for row in rows_of(village, "cadre_pay", quarter):
        paid[row["主体"]] += row["发放金额"]
    for row in ledger_rows(village, quarter):
        if row["类别"].removeprefix("管理费用-") in ("干部报酬", "误工补贴"):
            booked[row["主体"]] += row["支出"]

    assert paid == booked


@pytest.mark.parametrize("item", CARRIED)
@pytest.mark.parametrize("village", VILLAGES)
def test_the_remainder_of_one_quarter_is_there_in_the_next(village: str, item: str):
    key, opening, closing = CARRIED[item]
    for before, after in pairwise(QUARTERS):
        left = {row[key]: row[closing] for row in rows_of(village, item, before) if row[closing]}
        there = {row[key]: row[opening] for row in rows_of(village, item, after) if row[opening]}

        assert there == left, f"{village} {item} {after.text}"


def all_rows(village: str, item: str) -> list[dict[str, object]]:
    return [row for resource in resources_of(_PACKAGES[village], item) for row in resource.table.records()]


def booked(citation: str, column: str, since: str = "") -> Decimal:
    rows = [row for row in all_rows("qingshi", "finance") if str(row["日期"]) >= since]
    return sum(row[column] or 0 for row in rows if citation in f"{row['摘要']}{row['备注']}")
