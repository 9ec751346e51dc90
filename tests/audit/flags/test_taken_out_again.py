"""Money that was booked and is taken out again is deducted or named, whatever the verb."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.find_flags import village_flags
from generator._internal.audit.flags.income.unbooked import FundNotBooked, IncomeNotBooked
from generator._internal.model.flag import Flag
from tests.support.flags.entries import booked, said
from tests.support.flags.money_tables import compensation, contracts, fund

POND = {"contracts/2026.csv": contracts("2025-03,三组鱼塘,赵有水,8800")}
RENT = "2026-03-13,收三组鱼塘承包费（合同 2025-03）,发包收入,8800,,赵有水"


def after_rent(root, words, amount=8800, payee=""):
    return booked(root, POND, RENT, f"2026-04-20,{words},其他支出,,{amount},{payee}")


@pytest.mark.parametrize(
    "words",
    [
        "冲三组鱼塘承包费",
        "调账：冲三组鱼塘承包费",
        "冲三组鱼塘承包费（合同 2025-03）",
        "冲3月记-001号凭证",
        "调减三组鱼塘承包费收入",
    ],
)
def test_an_expense_that_plainly_takes_rent_back_is_deducted(tmp_path, words):
    assert said(IncomeNotBooked(), after_rent(tmp_path, words)) == ["flag 8800"]


@pytest.mark.parametrize(
    ("words", "amount", "payee"),
    [
        ("转出三组鱼塘承包费", 8800, ""),
        ("划走三组鱼塘款", 8800, ""),
        ("冲洗三组鱼塘", 8800, ""),
        ("往来（合同 2025-03）", 5000, ""),
        ("见3月记-001号凭证", 5000, ""),
        ("往来", 8800, "赵有水"),
    ],
)
def test_any_other_expense_that_points_at_the_rent_is_named_beside_it(tmp_path, words, amount, payee):
    [note] = IncomeNotBooked().examine(after_rent(tmp_path, words, amount, payee))
    assert note.amount == amount
    assert "承包租赁合同」第 2 行" in note.reason and "4月 财务收支」第 3 行" in note.reason


@pytest.mark.parametrize(("words", "amount"), [("三组鱼塘清淤", 3100), ("购冲锋舟", 8800)])
def test_an_expense_with_only_the_matter_or_only_the_amount_is_not_named(tmp_path, words, amount):
    assert said(IncomeNotBooked(), after_rent(tmp_path, words, amount)) == []


@pytest.mark.parametrize(("used", "is_named"), [(9500, False), (0, True)])
def test_spending_a_grant_is_in_order_as_far_as_its_table_shows_it(tmp_path, used, is_named):
    books = booked(
        tmp_path,
        {"special_funds/2026Q2.csv": fund(9500, used, "修复堤坝")},
        "2026-05-06,收水毁修复补助（专项 X01）,财政补助,9500,,",
        "2026-08-01,转出水毁修复补助,其他支出,,9500,",
    )
    assert said(FundNotBooked(), books) == ["note 9500"] * is_named


def test_a_flag_does_not_call_a_reversed_entry_one_that_only_seems_to_name_the_rent(tmp_path):
    [flag] = IncomeNotBooked().examine(after_rent(tmp_path, "冲销三组鱼塘承包费"))
    assert "冲销或退回 8,800.00 元" in flag.message and "像是提到了它" not in flag.message


def test_rents_that_are_taken_out_are_not_one_split_purchase(tmp_path):
    ponds = list(enumerate(zip("一二三", ("转出", "划走", "转出"), strict=True), 1))
    files = {"contracts/2026.csv": contracts(*(f"2025-0{n},{g}组鱼塘,赵{g},8{n}10" for n, (g, _v) in ponds))}
    books = booked(
        tmp_path,
        files,
        *(f"2026-03-1{n},收{g}组鱼塘承包费（合同 2025-0{n}）,发包收入,8{n}10,," for n, (g, _v) in ponds),
        *(f"2026-12-1{n},{verb}{g}组鱼塘承包费,其他支出,,8{n}10," for n, (g, verb) in ponds),
    )
    assert "split-spending" not in [flag.name for flag in village_flags(books).flags]


def test_compensation_that_went_to_the_households_is_left_out_of_the_spot_check(tmp_path):
    books = booked(
        tmp_path,
        {"land_compensation/2026-05-10.csv": compensation()},
        "2026-05-06,收县道拓宽占地补偿费,其他收入,100000,,",
        "2026-05-20,付县道拓宽占地补偿费到户,其他支出,,70000,",
    )
    assert village_flags(books).spot_check.largest == ()


def test_a_flag_quotes_no_piece_of_a_word_as_the_name_of_a_fee(tmp_path):
    books = booked(tmp_path, POND, "2026-06-05,收三组鱼塘保险退费,其他收入,8800,,")
    [flag] = (one for one in IncomeNotBooked().examine(books) if isinstance(one, Flag))
    assert "别的费或税" in flag.message and "险退费" not in flag.message
