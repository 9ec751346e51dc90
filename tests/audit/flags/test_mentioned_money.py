"""Money is what its summary's last noun says, and no one cell outweighs the rest of its row."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.income.overpaid import DebtDiffers, DividendDiffers
from generator._internal.audit.flags.income.unbooked import CompensationNotBooked, FundNotBooked
from generator._internal.audit.flags.land.cheap_leases import LongCheapLease
from generator._internal.audit.flags.land.unpaid_rent import UnpaidRent
from generator._internal.audit.flags.payments.open_advances import OpenAdvance
from generator._internal.audit.flags.payments.perks import Hospitality
from tests.support.flags.books import raised
from tests.support.flags.entries import booked, said
from tests.support.flags.money_tables import compensation, contracts, dividend, loan, meeting, table

PLAN = {"distribution/2025.yaml": dividend(50_000)}
POND = {"签订日": "2023-12-22", "开始日": "2024-01-01", "到期日": "2028-12-31", "约定付款日": "2026-03-31"}


@pytest.mark.parametrize(
    ("paid", "other", "expected"),
    [
        (41_000, "分红大会会务及资料费,会议学习,,9000,会务公司", ["flag 9000"]),
        (41_000, "分红发放工作经费（4 月）,其他支出,,9000,成员", ["flag 9000"]),
        (41_000, "代发分红手续费 9000 元,其他支出,,9000,成员", ["flag 9000"]),
        (50_000, "分红大会会务费,会议学习,,860,文印店", []),
        (41_000, "付光伏合作方分红,其他支出,,9000,阳光公司", ["note 9000", "note 50000", "note 9000"]),
        (41_000, "付光伏合作方分红,其他支出,,9000,", ["note 9000", "note 50000"]),
        (41_000, "发成员分红及手续费,其他支出,,9000,成员", ["note 50000"]),
        (41_000, "发二组成员股息,其他支出,,9000,二组成员", []),
    ],
)
def test_only_a_dividend_counts_as_the_dividend(tmp_path, paid, other, expected):
    books = booked(tmp_path, PLAN, f"2026-04-05,发成员分红,其他支出,,{paid},成员", f"2026-04-06,{other}")
    assert said(DividendDiffers(), books) == expected


@pytest.mark.parametrize(
    ("head", "expected"), [("协调工作经费", ["flag 8000", "note 70000"]), ("青苗补偿费", ["note 70000"])]
)
def test_the_costs_of_taking_land_are_no_compensation(tmp_path, head, expected):
    entries = (
        "2026-05-02,收县道拓宽占地补偿费,其他收入,22000,,县交通局",
        f"2026-05-03,收县道拓宽占地{head},其他收入,8000,,县交通局",
    )
    books = booked(tmp_path, {"land_compensation/2026-05-09.csv": compensation()}, *entries)
    assert said(CompensationNotBooked(), books) == expected


@pytest.mark.parametrize("fee", ["付清溪信用社借款担保费", "交贷款印花税"])
@pytest.mark.parametrize(("repaid", "expected"), [(7000, ["3000.00"]), (10_000, [])])
def test_a_fee_on_a_loan_is_neither_repaid_nor_lent(tmp_path, fee, repaid, expected):
    entries = (
        f"2026-05-19,还清溪信用社借款,其他支出,,{repaid},清溪信用社",
        f"2026-05-20,{fee},其他支出,,3000,担保公司",
    )
    books = booked(tmp_path, {"debts/2026Q2.csv": loan(0, 10_000)}, *entries)
    assert [flag.split()[1] for flag in raised(DebtDiffers(), books)] == expected
    assert not raised(OpenAdvance(), books)


@pytest.mark.parametrize("summary", ["预支差旅费", "王某借款交学费", "王某借款差旅费", "暂借款医药费"])
def test_money_lent_for_a_fee_is_an_advance(tmp_path, summary):
    assert said(OpenAdvance(), booked(tmp_path, {}, f"2026-03-02,{summary},其他支出,,3000,")) == ["flag 3000"]


@pytest.mark.parametrize(("later", "expected"), [(9000, ["note 4000"]), (13_000, [])])
def test_running_costs_below_their_plan_are_named_until_they_are_made_up(tmp_path, later, expected):
    row = {"编号": "J01", "经费项目": "办公经费", "来源": "财政", "计划拨付": 9000, "上期结转": 0, "结余": 0}
    files = {
        f"operating_funds/2026Q{quarter}.csv": table("operating_funds", {**row, "实际到账": got, "使用": got})
        for quarter, got in ((1, 5000), (2, later))
    }
    entries = (f"2026-0{month}-10,收办公经费,财政补助,{got},," for month, got in ((2, 5000), (5, later)))
    assert said(FundNotBooked(), booked(tmp_path, files, *entries)) == expected


def pond(got, **cells):
    cells = {**POND, "年租金": "16000", "本年应收": "4000", **cells}
    return contracts(f"2024-08,八组鱼塘,沈家养殖场,{got}", **cells)


@pytest.mark.parametrize(
    ("cells", "files", "expected"),
    [
        ({}, {}, ["flag 12000"]),
        ({"备注": "受灾减租"}, {}, ["note 12000"]),
        ({"开始日": "2026-10-01"}, {}, []),
        ({}, meeting("2026-03-02", "八组鱼塘租金", "同意减免八组鱼塘承包费 12000 元。"), ["note 12000"]),
        ({}, meeting("2026-03-02", "八组鱼塘租金", "同意减免八组鱼塘承包费 2000 元。"), ["flag 10000"]),
        ({}, {"contracts/2025.csv": pond(28_000, 本年应收="28000")}, []),
        ({"本年应收": "16000", "约定付款日": "2026-12-31", "备注": "每年 3 月底前付清"}, {}, ["note 12000"]),
        ({"本年应收": "16000", "约定付款日": "2028-12-31"}, {}, ["note 12000"]),
    ],
)
def test_a_lowered_or_postponed_rent_needs_a_reason(tmp_path, cells, files, expected):
    books = booked(tmp_path, {"contracts/2026.csv": pond(4000, **cells)} | files)
    assert said(UnpaidRent(), books) == expected


@pytest.mark.parametrize(
    ("summary", "payee", "count"),
    [
        ("付羊肉馆欠账", "", 1),
        ("村务支出", "老马家常馆", 1),
        ("村务支出", "聚香饭庄", 1),
        ("村史馆布展", "县文化馆", 0),
        ("购树苗", "馆陶苗圃", 0),
    ],
)
def test_an_eating_house_is_hospitality(tmp_path, summary, payee, count):
    books = booked(tmp_path, {}, f"2026-03-02,{summary},办公费,,2840,{payee}")
    assert len(raised(Hospitality(), books)) == count


@pytest.mark.parametrize(("signed", "count"), [("2024-01-01", 1), ("2026-01-01", 0)])
def test_terms_that_were_signed_together_are_one(tmp_path, signed, count):
    row = {"标的": "东山林地", "承包方": "韩森", "数量": 500, "计量单位": "亩", "年租金": 1000}
    rows = (
        {**row, "合同号": "2024-06", "签订日": "2024-01-01", "开始日": "2024-01-01", "到期日": "2042-12-31"},
        {**row, "合同号": "2024-07", "签订日": signed, "开始日": "2043-01-01", "到期日": "2061-12-31"},
    )
    books = booked(tmp_path, {"contracts/2026.csv": table("contracts", *rows)})
    assert len(LongCheapLease(token_years=20).examine(books)) == count
