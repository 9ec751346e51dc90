"""An entry that names another party or place is not taken for a row's money in silence."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.income.overpaid import DebtDiffers
from generator._internal.audit.flags.income.unbooked import (
    FundNotBooked,
    IncomeNotBooked,
    ProjectPaymentNotBooked,
)
from generator._internal.audit.flags.meetings.undecided import NoMeetingNamed
from generator._internal.audit.flags.payments.round_sums import RoundSum
from tests.support.flags.entries import booked, said
from tests.support.flags.money_tables import contracts, loan, meeting, project, table
from tests.support.flags.officers import roster

MINUTES = meeting("2026-01-05", "村规", "通过村规。")


@pytest.mark.parametrize(
    ("matter", "words", "payer", "expected"),
    [
        ("东街门面", "收西街门面租金", "", ["flag 8400"]),
        ("村东鱼塘", "收村西鱼塘承包费", "马大海", ["flag 8400"]),
        ("老村部房屋", "收老供销社房屋租金", "马大海", ["flag 8400"]),
        ("东街门面", "收西街门面租金", "朱小店", ["note 8400"]),
        ("东街门面", "收东街门面租金", "马大海", ["note 8400"]),
        ("东街门面", "收马大海东街门面租金", "", ["note 8400"]),
        ("东街门面", "收罗明东街门面租金", "", ["note 8400"]),
        ("东街门面", "收租金（合同 2024-03）", "马大海", ["note 8400"]),
        ("东街门面", "收西街门面租金（合同 2024-03）", "", ["note 8400"]),
        ("李家湾鱼塘", "收王家湾鱼塘承包费", "", ["note 8400"]),
        ("东街门面", "收东街门面租金", "朱小店", []),
        ("东街门面", "收朱小店东街门面租金", "", []),
        ("东街门面", "收全年东街门面租金", "", []),
        ("黄泥冲鱼塘", "收黄泥冲鱼塘承包费", "", []),
    ],
)
def test_a_rent_of_another_party_or_place_is_asked_or_named(tmp_path, matter, words, payer, expected):
    files = {"contracts/2026.csv": contracts(f"2024-03,{matter},朱小店,8400")}
    books = booked(tmp_path, files, f"2026-03-20,{words},租赁收入,8400,,{payer}")

    assert said(IncomeNotBooked(), books) == expected
    for one in IncomeNotBooked().examine(books):
        text = getattr(one, "message", "") or one.reason
        assert "2026年3月 财务收支」第 3 行" in text and "马大海" not in text


@pytest.mark.parametrize(
    ("words", "payee", "expected"),
    [
        ("还光伏电站借款", "甲青松", ["flag 30000"]),
        ("还清溪信用社借款", "甲青松", ["flag 30000"]),
        ("还清溪信用社借款", "甲青松代收", ["flag 30000"]),
        ("还甲青松光伏电站借款", "", ["note 30000", "flag 30000"]),
        ("还光伏电站借款", "马大海", ["flag 30000"]),
        ("还马大海光伏电站借款", "", ["flag 30000"]),
        ("还光伏电站借款", "镇财政所", ["note 30000"]),
        ("还光伏电站借款", "清溪信用社", []),
        ("还光伏电站借款，甲青松经手", "", []),
        ("还清溪信用社光伏电站借款", "", []),
    ],
)
def test_a_repayment_to_another_than_the_lender_is_asked_or_named(tmp_path, words, payee, expected):
    files = {"debts/2026Q2.csv": loan(0, 30_000)} | roster()
    books = booked(tmp_path, files, f"2026-05-15,{words},其他支出,,30000,{payee}")

    assert said(DebtDiffers(), books) == expected


@pytest.mark.parametrize(("payer", "expected"), [("马大海", ["note 8400"]), ("朱小店", [])])
def test_a_masked_tenant_is_compared_by_surname(tmp_path, payer, expected):
    files = {"contracts/2026.csv": contracts("2024-03,东街门面,朱某,8400")}
    books = booked(tmp_path, files, f"2026-03-20,收东街门面租金,租赁收入,8400,,{payer}")

    assert said(IncomeNotBooked(), books) == expected


def test_a_loan_from_another_than_the_lender_is_named(tmp_path):
    entry = "2026-05-15,收马大海光伏电站借款,其他收入,30000,,马大海"

    assert said(DebtDiffers(), booked(tmp_path, {"debts/2026Q2.csv": loan(30_000, 0)}, entry)) == [
        "note 30000"
    ]


@pytest.mark.parametrize(("place", "expected"), [("下湾", ["flag 50000"]), ("上湾", [])])
def test_a_grant_for_another_place_is_not_this_one(tmp_path, place, expected):
    row = {
        "编号": "X01",
        "资金名称": "上湾道路硬化补助",
        "来源": "县交通局",
        "指定用途": "修路",
        "上期结转": 0,
    }
    files = {
        "special_funds/2026Q2.csv": table("special_funds", row | {"收到": 50000, "使用": 0, "结余": 50000})
    }
    books = booked(tmp_path, files, f"2026-05-15,收{place}道路硬化补助,财政补助,50000,,县财政局")

    assert said(FundNotBooked(), books) == expected


def test_works_in_another_place_do_not_pay_for_a_project(tmp_path):
    files = {"projects/2026.csv": project(8800, 8800, 项目="上湾水渠维修")}
    books = booked(tmp_path, files, "2026-07-15,付下湾水渠维修款,工程建设,,8800,")

    assert said(ProjectPaymentNotBooked(), books) == ["flag 8800"]


@pytest.mark.parametrize(
    ("undoing", "paid", "expected"),
    [
        ("青青苗圃退回绿化款,其他收入,9000,", "18,000.00", ["flag 9000"]),
        ("冲销多记广场绿化款,公益事业,,-9000", "9,000.00", []),
    ],
)
def test_a_refund_leaves_what_was_paid_and_a_correction_does_not(tmp_path, undoing, paid, expected):
    entries = "2026-04-05,付广场绿化款,公益事业,,18000,青青苗圃", f"2026-05-05,{undoing},青青苗圃"
    books = booked(tmp_path, MINUTES, *entries)

    assert said(NoMeetingNamed(), books) == expected
    assert all(f"付了 {paid} 元" in one.message for one in NoMeetingNamed().examine(books))
    assert [f"整整 {paid} 元" in one.message for one in RoundSum().examine(books)] == [True]


@pytest.mark.parametrize("words", ["文化广场整修", "水渠清淤"])
def test_further_money_to_the_builder_of_undecided_work_joins_its_flag(tmp_path, words):
    entries = (
        "2026-09-13,文化广场整修,工程建设,,38500,顺达建筑队",
        f"2026-10-13,{words},工程建设,,9300,顺达建筑队",
    )

    [flag] = NoMeetingNamed().examine(booked(tmp_path, MINUTES, *entries))

    assert len(flag.rows) == 2 and "9,300.00" in flag.message
