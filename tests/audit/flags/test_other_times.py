"""Money of another year does not count, and money that may be of another time is listed with its words."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.income.overpaid import DividendDiffers
from generator._internal.audit.flags.income.pay import PayAboveTable
from generator._internal.audit.flags.income.unbooked import (
    CompensationNotBooked,
    FundNotBooked,
    IncomeNotBooked,
)
from generator._internal.model.flag import NotCompared
from tests.support.flags.books import books_of, ledger, raised
from tests.support.flags.money_tables import compensation, contracts, dividend, fund, pay

LEASE = {"年租金": "6000", "签订日": "2023-12-20", "开始日": "2024-03-01", "到期日": "2029-02-28"}


def rent(root, summary, remark):
    table = {"contracts/2026.csv": contracts("2024-03,老仓库,甲某,6000", **LEASE)}
    return books_of(root, table | ledger(f"2026-02-12,{summary}（合同 2024-03）,租赁收入,6000,,{remark}"))


def notes(red_flag, books):
    return "".join(one.reason for one in red_flag.find(books) if isinstance(one, NotCompared))


@pytest.mark.parametrize(
    ("summary", "remark"),
    [
        ("收前年仓库租金", ""),
        ("补交2025年仓库租金", ""),
        ("收仓库租金（2025.1.1-2025.12.31）", "补交"),
        ("收仓库租金", "补交2025年的"),
        ("收仓库租金", "2024年度"),
        ("收仓库租金", "转账；2024.1-12"),
    ],
)
def test_rent_that_plainly_is_another_year_s_does_not_count(tmp_path, summary, remark):
    assert raised(IncomeNotBooked(), rent(tmp_path, summary, remark)) == ["contracts/2026:2 6000.00"]


@pytest.mark.parametrize(
    ("summary", "remark"),
    [
        ("补交仓库租金", ""),
        ("预交仓库租金", ""),
        ("收仓库租金", "原欠"),
        ("收仓库租金（2025）", ""),
        ("收25仓库租金", ""),
        ("收2025年仓库租金", ""),
        ("收2025年12月仓库租金", ""),
        ("收仓库租金（2025.3-2026.2）", ""),
    ],
)
def test_rent_that_may_be_of_another_time_counts_and_is_quoted(tmp_path, summary, remark):
    books = rent(tmp_path, summary, remark)
    assert raised(IncomeNotBooked(), books) == []
    assert summary in notes(IncomeNotBooked(), books)
    assert remark in notes(IncomeNotBooked(), books)


@pytest.mark.parametrize(
    "remark",
    [
        "其中现金2025元",
        "折稻谷2000斤",
        "HT-2024-01",
        "收据号2025",
        "租期2024.3.1-2029.2.28",
        "2023年12月20日签订",
        "2023-12-10 村民代表会议",
        "补交2026年的",
        "不欠",
    ],
)
def test_a_remark_that_names_no_other_time_leaves_the_rent_alone(tmp_path, remark):
    assert list(IncomeNotBooked().find(rent(tmp_path, "收仓库租金", remark))) == []


@pytest.mark.parametrize(
    ("red_flag", "table", "entry"),
    [
        (FundNotBooked, {"special_funds/2026Q2.csv": fund(8000)}, "收2025年水毁修复补助,财政补助,8000,"),
        (
            CompensationNotBooked,
            {"land_compensation/2026-05-20.csv": compensation()},
            "收往年县道拓宽占地补偿费,其他收入,30000,",
        ),
        (DividendDiffers, {"distribution/2025.yaml": dividend(9000)}, "补发成员分红,其他支出,,9000"),
        (PayAboveTable, {"cadre_pay/2026Q2.csv": pay(9)}, "付所欠巡山误工,误工补贴,,900"),
    ],
)
def test_every_table_quotes_what_may_be_of_another_time(tmp_path, red_flag, table, entry):
    books = books_of(tmp_path, table | ledger(f"2026-05-10,{entry}"))
    assert raised(red_flag(), books) == []
    assert entry.partition(",")[0] in notes(red_flag(), books)


@pytest.mark.parametrize(("year", "count"), [(2025, 1), (2026, 0)])
def test_a_grant_that_the_table_gives_a_year_is_not_another_year_s(tmp_path, year, count):
    table = {"special_funds/2026Q2.csv": fund(8000).replace("水毁", "2026年水毁")}
    books = books_of(tmp_path, table | ledger(f"2026-05-10,收{year}年水毁修复补助,财政补助,8000,"))
    assert len(raised(FundNotBooked(), books)) == count
