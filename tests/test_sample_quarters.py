"""The sample's tables tell the same story as its ledgers, and carry on from quarter to quarter."""

from __future__ import annotations

import re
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
# These three came to the county on 1 July.
WHOLE += [(village, QUARTERS[-1]) for village in ("fengxiang", "meiling", "tongzi")]
COMMITTEES = ("村委会", "居委会")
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


@pytest.mark.parametrize(("village", "quarter"), WHOLE, ids=str)
def test_the_operating_funds_of_a_committee_are_what_it_has(village: str, quarter: Period):
    left = {row["账户"]: row["结余"] for row in ledger_rows(village, quarter) if row["主体"] in COMMITTEES}
    funds = [row for row in rows_of(village, "operating_funds", quarter) if row["主体"] in COMMITTEES]

    assert sum(row["结余"] for row in funds) == sum(left.values())


@pytest.mark.parametrize("item", CARRIED)
@pytest.mark.parametrize("village", VILLAGES)
def test_the_remainder_of_one_quarter_is_there_in_the_next(village: str, item: str):
    key, opening, closing = CARRIED[item]
    for before, after in pairwise(QUARTERS):
        left = {row[key]: row[closing] for row in rows_of(village, item, before) if row[closing]}
        there = {row[key]: row[opening] for row in rows_of(village, item, after) if row[opening]}

        assert there == left, f"{village} {item} {after.text}"


@pytest.mark.parametrize(("village", "quarter"), [(v, q) for v in VILLAGES for q in QUARTERS], ids=str)
def test_a_fund_on_two_lists_has_the_same_figures_on_both(village: str, quarter: Period):
    special = {row["资金名称"]: row for row in rows_of(village, "special_funds", quarter)}
    for row in rows_of(village, "operating_funds", quarter):
        twin = special.get(row["经费项目"])
        if twin is not None:
            assert (row["实际到账"], row["使用"], row["结余"]) == (twin["收到"], twin["使用"], twin["结余"])


def all_rows(village: str, item: str) -> list[dict[str, object]]:
    return [row for resource in resources_of(_PACKAGES[village], item) for row in resource.table.records()]


def booked(citation: str, column: str, since: str = "") -> Decimal:
    rows = [row for row in all_rows("qingshi", "finance") if str(row["日期"]) >= since]
    return sum(row[column] or 0 for row in rows if citation in f"{row['摘要']}{row['备注']}")


@pytest.mark.parametrize("village", VILLAGES)
def test_every_meeting_that_a_payment_names_is_on_record_in_time(village: str):
    held = {str(row["会议日"]) for row in all_rows(village, "meeting")}
    named = {
        (day, str(row["日期"]))
        for row in all_rows(village, "finance")
        for day in re.findall(r"([0-9-]{10}) [村居]民代表会议", row["备注"] or "")
    }

    assert named
    assert [(day, paid) for day, paid in named if day not in held or day[:7] > paid[:7]] == []


def test_what_a_contract_has_received_is_in_the_ledger_under_its_number():
    for row in all_rows("qingshi", "contracts"):
        since = "2025-12" if "预收" in (row["备注"] or "") else "2026"

        assert booked(f"（合同 {row['合同号']}）", "收入", since) == row["已收"], row["合同号"]


def test_what_was_paid_for_a_work_is_in_the_ledger_unless_its_row_says_where_else():
    elsewhere = {
        row["项目号"]: (rest, row["备注"])
        for row in all_rows("qingshi", "projects")
        if (rest := row["已付"] - booked(f"（项目 {row['项目号']}）", "支出"))
    }

    assert {work: rest for work, (rest, _note) in elsewhere.items()} == {"2025-04": 30800, "2026-04": 6500}
    assert "先付了 30800 元" in elsewhere["2025-04"][1]
    assert "不进村账" in elsewhere["2026-04"][1]


def test_the_plan_s_figures_so_far_are_the_ledger_s():
    sums: dict[tuple[object, ...], Decimal] = defaultdict(Decimal)
    for row in all_rows("qingshi", "finance"):
        for side in ("收入", "支出"):
            if row[side] and row["日期"].year == 2026 and row["类别"] != "内部转账":
                sums[row["主体"], side, row["类别"]] += row[side]
    plan = [row for row in all_rows("qingshi", "finance_plan") if row["项目"] != "合计"]

    assert {(row["主体"], row["类别"], row["项目"]): row["已完成"] for row in plan} == sums
