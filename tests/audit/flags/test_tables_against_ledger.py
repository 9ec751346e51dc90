"""What a table says of money is held against the ledger, and large payments against the meetings."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator._internal.audit.flags.income.linked import all_links
from generator._internal.audit.flags.income.unbooked import IncomeNotBooked
from generator._internal.audit.flags.registry import RED_FLAGS
from generator._internal.checks.books.village_books import Books
from generator._internal.model.flag import Flag, NotCompared
from generator._internal.site.village.period.table_warnings import public_warnings
from tests.support.flags.books import books_of, ledger, raised
from tests.support.flags.money_tables import (
    compensation,
    contracts,
    dividend,
    fund,
    loan,
    meeting,
    pay,
    project,
    table,
)

OURS = [kind() for kind in RED_FLAGS if kind.__module__.split(".")[-2] in ("income", "meetings")]
CONTRACTS = "contracts/2026.csv"
POND, OTHER_POND = "2024-03,二组鱼塘,王家养殖场,8000", "2024-04,四组鱼塘,李家养殖场,8000"
RENT = {CONTRACTS: contracts(POND)}
NO_RENT = "income-not-booked contracts/2026:2 8000.00"
ROAD = meeting("2026-03-28", "硬化三组道路", "同意硬化三组道路（项目 2026-02），预算 60000 元。")
WORKS = {"projects/2026.csv": project(50_000, 60_000), **ROAD}
PAID = "2026-07-16,三组道路硬化付款（项目 2026-02）,工程建设,,50000"
FUND, LAND = "special_funds/2026Q2.csv", "land_compensation/2026-08-10.csv"
NO_LAND = "compensation-not-booked land_compensation/2026-08-10:2 30000.00"
PAY = {"cadre_pay/2026Q1.csv": pay(20), "cadre_pay/2026Q2.csv": pay(10)}
DUTY = ["2026-02-10,巡山用工,误工补贴,,2000", "2026-05-10,巡山用工,误工补贴,,1000"]
LAMPS = meeting("2026-03-01", "安装路灯", "同意安装路灯，不超过 20000 元。")
GIFT = {"编号": "K01", "收到日": "2026-05-04", "捐赠方": "返乡企业", "款物": "敬老款", "计量单位": "万元"}
GIFTS = {"donations/2026Q2.csv": table("donations", {**GIFT, "上期结存": 0, "收到": 2, "使用": 0, "结存": 2})}
RUNNING = {"编号": "J01", "经费项目": "水毁修复补助", "来源": "财政", "上期结转": 0, "计划拨付": 0, "使用": 0}
TWICE = {
    FUND: fund(9000),
    "operating_funds/2026Q2.csv": table("operating_funds", {**RUNNING, "实际到账": 9000, "结余": 9000}),
}
SOLD = {"编号": "G01", "名称": "旧拖拉机", "原值": 9000, "使用状况": "已处置", "处置收入": 3000}
DIVIDEND = {"distribution/2025.yaml": dividend(50_000)}

PLANTED = {
    "rent never booked": (RENT, [], NO_RENT),
    "rent booked short": (
        RENT,
        ["2026-03-02,收承包费（合同 2024-03）,发包收入,5000,"],
        "income-not-booked contracts/2026:2 3000.00",
    ),
    "rent booked and reversed": (
        RENT,
        ["2026-03-02,收二组鱼塘承包费,发包收入,8000,", "2026-04-02,冲销二组鱼塘承包费,发包收入,-8000,"],
        NO_RENT,
    ),
    "one entry for two equal rents": (
        {CONTRACTS: contracts(POND, OTHER_POND)},
        ["2026-03-02,收四组鱼塘承包费,发包收入,8000,"],
        NO_RENT,
    ),
    "another income of that amount": (RENT, ["2026-03-02,收晒坝使用费,租赁收入,8000,"], NO_RENT),
    "last year's rent and a remark": (
        {CONTRACTS: contracts(POND, 备注="去年已预收")},
        ["2025-10-02,收承包费（合同 2024-03）,发包收入,8000,"],
        NO_RENT,
    ),
    "asset sold": ({"assets/2026.csv": table("assets", SOLD)}, [], "income-not-booked assets/2026:2 3000.00"),
    "compensation kept": ({LAND: compensation()}, [], NO_LAND),
    "only the households' part booked": (
        {LAND: compensation("由镇里代管")},
        ["2026-08-02,收县道拓宽占地补偿费,其他收入,70000,"],
        NO_LAND,
    ),
    "grant hidden among others": (
        {FUND: fund(9000, note="镇里直接支付")},
        ["2026-05-06,收镇财政拨办公经费,财政补助,12000,"],
        "fund-not-booked special_funds/2026Q2:2 9000.00",
    ),
    "one grant in two tables": (TWICE, [], "fund-not-booked special_funds/2026Q2:2 9000.00"),
    "gift in 万元": (
        GIFTS,
        ["2026-05-04,收敬老捐款,社会捐赠,2000,"],
        "fund-not-booked donations/2026Q2:2 18000.00",
    ),
    "works paid off the books": (WORKS, [], "project-payment-not-booked projects/2026:2 50000.00"),
    "works paid twice": (
        WORKS | meeting("2026-03-28", "硬化三组道路", "同意硬化三组道路（项目 2026-02），预算 100000 元。"),
        [PAID, PAID.replace("07-16", "09-01")],
        "project-overpaid finance/2026-09:3 50000.00",
    ),
    "works paid again in other words": (
        WORKS,
        [PAID, "2026-10-09,付川水建筑队三组道路款,维修养护,,9000"],
        "project-overpaid finance/2026-10:3 9000.00",
    ),
    "pay above the table": (
        PAY,
        [*DUTY, "2026-06-10,值班,误工补贴,,900"],
        "pay-above-table finance/2026-06:3 900.00",
    ),
    "pay in another category": (
        PAY,
        [*DUTY, "2026-03-10,村干部春节补助,其他支出,,1500"],
        "pay-above-table finance/2026-03:3 1500.00",
    ),
    "dividend short": (
        DIVIDEND,
        ["2026-04-02,发成员分红,其他支出,,42000"],
        "dividend-differs distribution/2025:1 8000.00",
    ),
    "dividend over": (
        DIVIDEND,
        ["2026-04-02,发成员分红,其他支出,,50000", "2026-06-02,补发分红,福利慰问,,6000"],
        "dividend-differs finance/2026-06:3 6000.00",
    ),
    "loan not booked": ({"debts/2026Q2.csv": loan(30_000, 0)}, [], "debt-differs debts/2026Q2:2 30000.00"),
    "repayment not in the table": (
        {"debts/2026Q2.csv": loan(0, 0)},
        ["2026-05-02,归还清溪信用社借款,其他支出,,9000"],
        "debt-differs finance/2026-05:3 9000.00",
    ),
    "no meeting": (
        LAMPS,
        ["2026-05-02,购办公家具,办公费,,18000"],
        "no-meeting-named finance/2026-05:3 18000.00",
    ),
    "any remark": (
        LAMPS,
        ["2026-05-02,购办公家具,办公费,,18000,已审批"],
        "no-meeting-named finance/2026-05:3 18000.00",
    ),
    "meeting never held": (
        LAMPS,
        ["2026-05-02,购路灯,公益事业,,18000,2026 年 4 月 2 日村民代表会议"],
        "meeting-not-on-record finance/2026-05:3 18000.00",
    ),
    "meeting on another matter": (
        LAMPS,
        ["2026-05-02,购办公家具,办公费,,18000,2026-03-01 村民代表会议"],
        "meeting-on-other-matter finance/2026-05:3 18000.00",
    ),
    "meeting that allowed less": (
        LAMPS,
        ["2026-05-02,购路灯,公益事业,,48000,2026-03-01 村民代表会议"],
        "meeting-on-other-matter finance/2026-05:3 48000.00",
    ),
    "meeting that refused": (
        meeting("2026-03-01", "安装路灯", "不同意安装路灯。"),
        ["2026-05-02,购路灯,公益事业,,18000,2026-03-01 村民代表会议"],
        "meeting-on-other-matter finance/2026-05:3 18000.00",
    ),
}
HONEST = {
    "rent in parts without keys": (
        RENT,
        ["2026-03-02,收二组鱼塘上半年承包费,发包收入,4000,", "2026-09-02,收王家养殖场交款,发包收入,4000,"],
    ),
    "rent paid ahead": (RENT, ["2025-11-20,收鱼塘明年承包费（合同 2024-03）,发包收入,8000,"]),
    "three years at once": (
        {CONTRACTS: contracts(POND, 签订日="2025-06-01", 年租金="8000")},
        ["2025-06-02,收二组鱼塘承包费,发包收入,24000,"],
    ),
    "rents in one entry": (
        {CONTRACTS: contracts(POND, OTHER_POND)},
        ["2026-03-02,收各户承包费,发包收入,16000,"],
    ),
    "asset sold and booked": (
        {"assets/2026.csv": table("assets", SOLD)},
        ["2026-03-02,卖拖拉机,其他收入,3000,"],
    ),
    "compensation booked whole": ({LAND: compensation()}, ["2026-08-02,收征地补偿款,其他收入,100000,"]),
    "compensation held by the township": (
        {LAND: compensation(), **meeting("2026-08-01", "县道拓宽的补偿费", "留用的补偿费由镇农经站代管。")},
        [],
    ),
    "grant booked in the next quarter": (TWICE, ["2026-07-03,收水毁修复款,财政补助,9000,"]),
    "builder paid by the township": (
        {
            **WORKS,
            "projects/2026.csv": project(50_000, 60_000, 资金来源="县财政补助", 备注="县里直接付给施工队"),
        },
        [],
    ),
    "grant paid to the builder": (
        {
            FUND: fund(9000, 9000, "镇财政直接付给施工队"),
            **meeting("2026-05-01", "水毁修复", "水毁修复补助由镇财政直接付给施工队。"),
        },
        [],
    ),
    "gift booked": (GIFTS, ["2026-05-04,收返乡企业捐款,社会捐赠,20000,"]),
    "instalments and upkeep": (
        WORKS,
        [
            "2026-07-16,三组道路硬化首次付款,工程建设,,25000",
            "2026-09-16,付川水建筑队工程款,工程建设,,25000",
            "2026-10-16,三组道路硬化监理费,工程建设,,1500",
        ],
    ),
    "approved change": (
        {
            "projects/2026.csv": project(50_000, 45_000),
            **meeting("2026-07-01", "三组道路硬化变更", "同意加宽（项目 2026-02）。"),
        },
        [PAID],
    ),
    "duty paid a quarter late": (PAY, ["2026-04-10,巡山用工,误工补贴,,3000"]),
    "dividend by group": (
        DIVIDEND,
        ["2026-04-02,发一组分红,其他支出,,20000", "2026-04-09,发二组分红,其他支出,,30000"],
    ),
    "loan repaid with interest": (
        {"debts/2026Q2.csv": loan(0, 20_000)},
        ["2026-05-02,还清溪信用社贷款,其他支出,,20000", "2026-05-02,付清溪信用社贷款利息,利息,,900"],
    ),
    "decided in other words": (LAMPS, ["2026-05-02,购太阳能路灯 20 盏,公益事业,,18000,3月1日村民代表会议"]),
    "emergency ratified": (
        meeting("2026-07-28", "追认抢险开支", "追认河堤缺口抢险 16000 元。"),
        ["2026-07-14,河堤缺口抢险,维修养护,,16000"],
    ),
    "monthly wages": (LAMPS, [f"2026-0{month}-25,发保洁员工资,环境卫生,,12000" for month in (4, 5)]),
    "a ledger and nothing else": (
        {},
        ["2026-05-02,购办公家具,办公费,,18000", PAID + ",2026-03-28 村民代表会议"],
    ),
}


def village(root: Path, files: dict[str, str], entries: list[str], end: str = "2026-12") -> Books:
    return books_of(root, {**ledger(*entries, start="2025-06", end=end), **files})


def all_raised(books: Books) -> list[str]:
    return [f"{red_flag.name} {flag}" for red_flag in OURS for flag in raised(red_flag, books)]


def reminders(books: Books) -> list[str]:
    found = (
        f for resource in books.package.resources for f in resource.findings if f.code == "ledger-differs"
    )
    return [f"{f.place.file.rpartition('xi/')[2]}:{f.place.line}:{f.place.column}" for f in found]


@pytest.mark.parametrize("case", PLANTED)
def test_a_planted_trace_raises_one_flag_at_its_row(case: str, tmp_path: Path):
    files, entries, expected = PLANTED[case]

    assert all_raised(village(tmp_path, files, entries)) == [expected]


@pytest.mark.parametrize("case", HONEST)
def test_an_innocent_explanation_raises_nothing(case: str, tmp_path: Path):
    books = village(tmp_path, *HONEST[case])

    assert all_raised(books) == reminders(books) == []


@pytest.mark.parametrize(
    ("start", "end", "cells"),
    [("2026-07", "2026-12", {}), ("2026-01", "2026-09", {"约定付款日": "2026-10-10"})],
)
def test_rent_that_may_stand_in_an_unknown_month_is_not_compared(
    start: str, end: str, cells: dict[str, str], tmp_path: Path
):
    books = books_of(tmp_path, {**ledger(start=start, end=end), CONTRACTS: contracts(POND, **cells)})

    assert [type(found) for found in IncomeNotBooked().find(books)] == [NotCompared]


def test_a_difference_along_a_key_reminds_the_clerk_in_both_tables_and_no_reader(tmp_path: Path):
    books = village(tmp_path, RENT, ["2026-03-02,收承包费（合同 2024-03）,发包收入,5000,"])

    (flag,) = IncomeNotBooked().find(books)

    assert reminders(books) == ["contracts/2026.csv:2:已收", "finance/2026-03.csv:3:收入"]
    assert not [found for resource in books.package.resources for found in public_warnings(resource)]
    assert isinstance(flag, Flag) and not flag.is_likely


def test_a_likely_link_says_so_and_reminds_nobody(tmp_path: Path):
    books = village(tmp_path, RENT, ["2026-03-02,收二组鱼塘承包费,发包收入,5000,"])

    (flag,) = IncomeNotBooked().find(books)

    assert reminders(books) == []
    assert isinstance(flag, Flag) and flag.is_likely and "可能没有找对" in flag.message


def test_many_equal_rents_each_get_an_entry_of_their_own(tmp_path: Path):
    rows = [f"2026-{number},鱼塘,养殖户,800" for number in range(201)]
    books = village(tmp_path, {CONTRACTS: contracts(*rows)}, ["2026-03-02,收鱼塘承包费,发包收入,800,"] * 200)

    assert [link.missing for link in all_links(books) if link.missing] == [800]
