"""Money that the ledger pays on a debt or to officers is held against the table, however it is worded."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.income.overpaid import DebtDiffers, DividendDiffers
from generator._internal.audit.flags.income.pay import PayAboveTable
from generator._internal.model.flag import Flag
from tests.support.flags.books import books_of, ledger, raised
from tests.support.flags.money_tables import dividend, pay, table


def paid(*rows):
    cells = (row.split(",") for row in rows)
    return ledger(*(f"2026-{day},{words},其他支出,,{amount}" for day, words, amount in cells))


def owed(matter, opening, repaid, kind="应付款"):
    row = {"编号": "Z02", "种类": kind, "对方": "兴农公司", "事由": matter, "期初余额": opening}
    return table("debts", {**row, "本期增加": 0, "本期减少": repaid, "期末余额": opening - repaid})


FIRST = "04-06,付烘干机设备尾款,8000"


@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        ([FIRST], []),
        (["04-06,付烘干机设备尾款,5000", "06-06,付清烘干机设备尾款,3000"], []),
        ([FIRST, "06-27,烘干机维修,7500", "06-28,付路灯尾款,7500"], []),
        ([FIRST, "06-27,付烘干机设备欠款,7500"], ["06:3 7500.00"]),
        ([FIRST, "06-27,还兴农公司垫资款,6500"], ["06:3 6500.00"]),
        ([FIRST, "09-27,付烘干机设备尾款,8000"], ["09:3 8000.00"]),
        (["04-06,付烘干机设备尾款,15500"], ["04:3 7500.00"]),
    ],
)
def test_a_debt_that_is_paid_beyond_its_table_is_asked(tmp_path, rows, expected):
    tables = {"debts/2026Q2.csv": owed("烘干机设备尾款", 8000, 8000)}
    tables["debts/2026Q3.csv"] = owed("烘干机设备尾款", 0, 0)
    found = raised(DebtDiffers(), books_of(tmp_path, tables | paid(*rows)))
    assert found == [f"finance/2026-{one}" for one in expected]


def test_a_debt_that_left_the_table_and_is_paid_again_is_asked(tmp_path):
    tables = {"debts/2026Q2.csv": owed("烘干机设备尾款", 8000, 8000)}
    books = books_of(tmp_path, tables | paid(FIRST, "11-27,付烘干机设备尾款,8000"))
    assert raised(DebtDiffers(), books) == ["finance/2026-11:3 8000.00"]


def test_a_debt_that_is_paid_after_its_last_table_raises_nothing(tmp_path):
    books = books_of(tmp_path, {"debts/2026Q1.csv": owed("烘干机设备尾款", 8000, 0)} | paid(FIRST))
    assert raised(DebtDiffers(), books) == []


def test_running_wages_are_not_taken_for_wages_that_are_owed(tmp_path):
    books = books_of(
        tmp_path, {"debts/2026Q2.csv": owed("保洁员工资", 2400, 0)} | paid("05-06,保洁员工资,800")
    )
    assert raised(DebtDiffers(), books) == []


@pytest.mark.parametrize(
    ("words", "is_flag"),
    [("偿还历年欠款", True), ("还丁某借资", True), ("归还丁某垫资款", False), ("还丁老板欠款", False)],
)
def test_a_repayment_of_a_debt_that_no_table_has_is_asked_or_named(tmp_path, words, is_flag):
    books = books_of(
        tmp_path, {"debts/2026Q2.csv": owed("烘干机设备尾款", 8000, 0)} | paid(f"05-06,{words},900")
    )
    (found,) = (one for one in DebtDiffers().find(books) if one.amount == 900)
    assert isinstance(found, Flag) == is_flag


def with_pay(tmp_path, words):
    rows = ledger("2026-03-20,巡山用工,误工补贴,,2400", f"2026-02-10,{words},办公费,,2000")
    return books_of(tmp_path, {"cadre_pay/2026Q1.csv": pay(24)} | rows)


@pytest.mark.parametrize("words", ["村干部防暑降温费", "村干部取暖费", "村干部油费", "两委成员油料包干"])
def test_an_allowance_for_officers_counts_as_pay(tmp_path, words):
    assert raised(PayAboveTable(), with_pay(tmp_path, words)) == ["finance/2026-02:3 2000.00"]


@pytest.mark.parametrize(
    ("words", "is_named"),
    [
        ("村干部置装款", True),
        ("两委成员体检", True),
        ("村干部培训差旅费", False),
        ("两委办公室取暖费", False),
    ],
)
def test_other_money_for_officers_is_named_as_not_compared(tmp_path, words, is_named):
    found = list(PayAboveTable().examine(with_pay(tmp_path, words)))
    assert not any(isinstance(one, Flag) for one in found)
    assert any("2026年2月" in one.reason for one in found) == is_named


def test_returns_paid_to_shareholders_count_as_a_dividend(tmp_path):
    rows = paid("04-20,发分红,50000", "05-20,发股民收益款,9000")
    books = books_of(tmp_path, {"distribution/2025.yaml": dividend(50_000)} | rows)
    assert raised(DividendDiffers(), books) == ["finance/2026-05:3 9000.00"]


def test_an_overpaid_debt_is_known_by_its_creditor_and_matter(tmp_path):
    files = {"debts/2026Q2.csv": owed("水泵款", 6000, 6000)} | paid("04-06,付兴农公司水泵款,9500")
    assert raised(DebtDiffers(), books_of(tmp_path, files)) == ["finance/2026-04:3 3500.00"]
