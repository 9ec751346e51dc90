"""Money laid out for somebody stays open until an entry repays just that, and a refusal allows nothing."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.meetings.undecided import MeetingOnOtherMatter
from generator._internal.audit.flags.payments.open_advances import OpenAdvance
from tests.support.flags.books import books_of, ledger, raised
from tests.support.flags.money_tables import meeting

_FIRST = ["finance/2026-02:3 6500.00"]


@pytest.mark.parametrize(
    ("summary", "remark", "expected"),
    [
        ("为甲某垫付住院费", "", _FIRST),
        ("代乙某垫缴个人养老保险", "", _FIRST),
        ("替村主任先垫学费", "", _FIRST),
        ("甲某住院费", "待本人归还", _FIRST),
        ("付甲某垫付的电费", "", []),
        ("报销甲某为村里垫付的电费", "", []),
        ("代购坐垫", "", []),
    ],
)
def test_a_bill_that_is_paid_for_somebody_is_an_advance(tmp_path, summary, remark, expected):
    books = books_of(tmp_path, ledger(f"2026-02-07,{summary},其他支出,,6500,{remark}"))
    assert raised(OpenAdvance(), books) == expected


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        ("借款", []),
        ("2026年借款", []),
        ("2月借款", []),
        ("2024年借款", _FIRST),
        ("去年借款", _FIRST),
        ("往年借款", _FIRST),
    ],
)
def test_a_repayment_of_another_year_s_loan_settles_nothing(tmp_path, words, expected):
    rows = ledger("2026-02-07,甲某借款,其他支出,,6500", f"2026-03-07,收甲某还{words},其他收入,6500,")
    assert raised(OpenAdvance(), books_of(tmp_path, rows)) == expected


@pytest.mark.parametrize(
    ("outcome", "count"),
    [
        ("获得通过", 0),
        ("未获通过", 1),
        ("未能表决通过", 1),
        ("没有得到批准", 1),
        ("未获同意", 1),
        ("被驳回", 1),
    ],
)
def test_a_motion_that_failed_in_any_words_allows_no_payment(tmp_path, outcome, count):
    minutes = meeting("2026-04-12", "维修屋顶和购置办公电脑", f"同意维修屋顶；购置办公电脑的提议{outcome}。")
    rows = ledger("2026-05-07,购置办公电脑,办公费,,13500,2026-04-12 村民代表会议")
    assert len(raised(MeetingOnOtherMatter(), books_of(tmp_path, minutes | rows))) == count


@pytest.mark.parametrize(
    ("amounts", "expected"),
    [((9000, 8600, 9400), "27000.00"), ((46_500, 8600), "55100.00"), ((4000, 3000), None)],
)
def test_the_parts_of_a_refused_purchase_are_asked_together(tmp_path, amounts, expected):
    minutes = meeting("2026-03-20", "购买面包车", "不同意购买面包车。")
    rows = (
        f"2026-0{4 + 2 * at}-07,购买面包车付款,其他支出,,{amount},2026-03-20 村民代表会议"
        for at, amount in enumerate(amounts)
    )
    found = raised(MeetingOnOtherMatter(), books_of(tmp_path, minutes | ledger(*rows)))
    assert [one.split()[1] for one in found] == ([expected] if expected else [])
