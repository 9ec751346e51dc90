"""A flag that finds no return counts or names every receipt that may be one."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.find_flags import village_flags
from generator._internal.audit.flags.income.overpaid import DebtDiffers
from generator._internal.audit.flags.income.unbooked import IncomeNotBooked
from generator._internal.audit.flags.land.unpaid_rent import UnpaidRent
from generator._internal.audit.flags.officers.taken_money import OfficerDebtor
from generator._internal.audit.flags.payments.open_advances import OpenAdvance
from generator._internal.audit.flags.payments.transfers import TransferUnmatched
from generator._internal.model.flag import Flag
from tests.support.flags.books import books_of, ledger
from tests.support.flags.entries import booked, said
from tests.support.flags.officers import roster
from tests.support.flags.registers import table

LENT = "2026-03-12,丁大河借款,其他支出,,8800"
NOVEMBER = "「2026年11月 财务收支」第 3 行"


def message(red_flag, books):
    [flag] = [one for one in red_flag.examine(books) if isinstance(one, Flag)]
    return flag.message


@pytest.mark.parametrize(
    ("words", "amount", "expected"),
    [
        ("收丁大河借款本金", 8800, []),
        ("收丁大河借款本金8800元、利息200元", 9000, []),
        ("收丁大河借款利息200元及部分本金500元", 700, ["flag 8300"]),
        ("收丁大河借款利息", 200, ["flag 8800"]),
        ("收信用社借款本金", 8800, ["flag 8800"]),
    ],
)
@pytest.mark.parametrize("has_parties", [True, False])
def test_principal_from_the_borrower_is_a_repayment(tmp_path, words, amount, expected, has_parties):
    back = f"2026-04-20,{words},其他收入,{amount},"
    if has_parties:
        books = booked(tmp_path, {}, f"{LENT},丁大河", f"{back},{words[1:4]}")
    else:
        books = books_of(tmp_path, ledger(LENT, back))
    assert said(OpenAdvance(), books) == expected


RECEIPTS = {
    "2026-11-20,收现金,其他收入,700,,甲青松": True,
    "2026-11-20,甲青松交来,其他收入,700,,": True,
    "2026-11-20,杂项,其他收入,8800,,戊小溪": True,
    "2026-11-20,杂项,其他收入,700,,戊小溪": False,
}
TAKEN = "2026-03-12,甲青松借款,其他支出,,8800,甲青松"
DEBT = {"对方": "甲青松", "期初余额": 8800, "本期增加": 0, "本期减少": 0, "期末余额": 8800}
OWED = table("debts/2026Q3", DEBT | {"种类": "应收款", "事由": "暂借款"})
RENT = {"对方": "甲青松", "事由": "果园承包费", "应收": 8800, "已收": 0, "尚欠": 8800, "约定日": "2026-06-30"}
ABSENT = [
    (OpenAdvance, {}, [TAKEN]),
    (OpenAdvance, OWED, []),
    (OfficerDebtor, {}, [TAKEN]),
    (OfficerDebtor, OWED, []),
    (UnpaidRent, table("receivables/2026", RENT), []),
    (TransferUnmatched, {}, ["2026-03-12,转出,内部转账,,8800,甲青松"]),
]


@pytest.mark.parametrize("receipt", RECEIPTS)
@pytest.mark.parametrize(("kind", "files", "entries"), ABSENT)
def test_a_flag_names_later_receipts_of_its_party_or_amount(tmp_path, kind, files, entries, receipt):
    books = booked(tmp_path, roster() | files, *entries, receipt)
    assert (NOVEMBER in message(kind(), books)) is RECEIPTS[receipt]


@pytest.mark.parametrize("receipt", RECEIPTS)
def test_a_loan_that_the_ledger_lacks_is_told_with_like_receipts(tmp_path, receipt):
    loan = DEBT | {"种类": "借款", "事由": "修路借款", "期初余额": 0, "本期增加": 8800}
    books = booked(tmp_path, table("debts/2026Q1", loan), receipt)
    assert (NOVEMBER in message(DebtDiffers(), books)) is RECEIPTS[receipt]


def test_a_receipt_before_the_loan_is_not_named(tmp_path):
    books = booked(tmp_path, {}, "2026-01-20,收现金,其他收入,8800,,甲青松", TAKEN)
    assert "2026年1月" not in message(OpenAdvance(), books)


def test_a_transfer_from_nowhere_is_told_with_the_earlier_payment_of_its_amount(tmp_path):
    books = books_of(tmp_path, ledger("2026-11-20,杂项,其他支出,,8800", "2026-12-15,转入,内部转账,8800,"))
    assert NOVEMBER in message(TransferUnmatched(), books)


@pytest.mark.parametrize(
    ("summary", "remark", "expected"),
    [
        ("支付丁大河应急款，秋后归还", "", ["flag 5900"]),
        ("付丁大河看病用款，年底归还", "", ["flag 5900"]),
        ("付丁大河应急款", "秋后归还", ["flag 5900"]),
        ("付丁大河购车款，三个月后还村里", "", ["flag 5900"]),
        ("付丁大河应急款", "卖了粮食就还给村里", ["note 5900"]),
        ("付水泥货款", "年底还清", ["note 5900"]),
        ("付抽水机租金", "月底归还", ["note 5900"]),
        ("付秸秆粉碎后还田费", "", []),
        ("付修路款", "年底还要再付一笔", []),
    ],
)
def test_a_payment_that_is_to_come_back_is_asked_about_or_listed(tmp_path, summary, remark, expected):
    books = books_of(tmp_path, ledger(f"2026-02-01,{summary},其他支出,,5900,{remark}"))
    assert said(OpenAdvance(), books) == expected


def test_a_promised_return_that_came_settles_the_payment(tmp_path):
    entries = "2026-02-01,付丁大河应急款，月底归还,其他支出,,5900", "2026-02-27,丁大河还应急款,其他收入,5900,"
    assert said(OpenAdvance(), books_of(tmp_path, ledger(*entries))) == []


@pytest.mark.parametrize(
    ("words", "is_taken_off"), [("退丁大河", True), ("返还丁大河", True), ("返还农户", False)]
)
def test_rent_that_is_given_back_to_its_payer_is_taken_off(tmp_path, words, is_taken_off):
    let = {"合同号": "2025-01", "标的": "一组鱼塘", "承包方": "丁大河", "本年应收": 16000, "已收": 16000}
    books = booked(
        tmp_path,
        table("contracts/2026", let),
        "2026-03-10,收一组鱼塘承包费（合同 2025-01）,发包收入,16000,,丁大河",
        f"2026-04-10,{words}鱼塘承包费（合同 2025-01）,其他支出,,6100,{words[-3:]}",
    )
    assert ("flag 6100" in said(IncomeNotBooked(), books)) is is_taken_off


def test_a_repayment_with_interest_that_was_counted_is_not_called_uncounted(tmp_path):
    back = "2026-04-20,收丁大河还借款本金8800元、利息200元,其他收入,9000,,丁大河"
    books = booked(tmp_path, {}, f"{LENT},丁大河", "2026-03-13,戊小溪借款,其他支出,,4700,戊小溪", back)
    [flag] = [one for one in village_flags(books).flags if one.name == OpenAdvance.name]
    assert "没有算" not in flag.message
