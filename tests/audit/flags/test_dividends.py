"""A dividend is known by its everyday names, and by the parts in which its plan states it."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.income.overpaid import DividendDiffers
from generator._internal.audit.flags.payments.round_sums import RoundSum
from tests.support.flags.books import books_of, ledger, raised
from tests.support.flags.entries import booked, said
from tests.support.flags.money_tables import dividend, meeting

PLAN = dividend(60000)
NAMES = [
    "发村民股金收益",
    "2025年度集体收益按股分配（补）",
    "按股分配集体收益（补）",
    "发2025年度股金",
    "补发外出户股金",
]


def paid(root, *payments, plan=PLAN, more=()):
    entries = (f"2026-04-{12 + at},{words},其他支出,,{sum_}" for at, (words, sum_) in enumerate(payments))
    files = {"distribution/2025.yaml": plan} | meeting("2026-01-10", "村务", "同意修路。")
    return books_of(root, files | ledger(*entries, *more))


@pytest.mark.parametrize("words", NAMES)
def test_a_dividend_beyond_the_plan_is_asked_about_under_any_name(tmp_path, words):
    assert said(DividendDiffers(), paid(tmp_path, ("发2025年度分红", 60000), (words, 8700))) == ["flag 8700"]


@pytest.mark.parametrize("words", NAMES)
def test_the_rest_of_a_dividend_counts_under_any_name(tmp_path, words):
    assert raised(DividendDiffers(), paid(tmp_path, ("发2025年度分红", 57600), (words, 2400))) == []


@pytest.mark.parametrize(
    "words",
    [
        "退股金",
        "退还王大山股金",
        "发还社员股金",
        "付合作社入股股金",
        "缴信用社股金",
        "按股分配征地补偿款",
        "付部分钱款",
    ],
)
def test_capital_and_other_money_are_no_dividend(tmp_path, words):
    assert said(DividendDiffers(), paid(tmp_path, ("发2025年度分红", 60000), (words, 8700))) == []


@pytest.mark.parametrize("words", ["付股金", "付旅游开发公司股金", "年底分钱", "付村民每股20元"])
def test_what_only_may_be_a_dividend_is_named_as_not_compared(tmp_path, words):
    assert said(DividendDiffers(), paid(tmp_path, ("发2025年度分红", 60000), (words, 8700))) == ["note 8700"]


def test_a_dividend_that_came_back_is_taken_off_under_another_name(tmp_path):
    books = paid(tmp_path, ("发2025年度股金", 60000), more=["2026-04-20,股金代发失败退回,其他收入,2400,"])
    assert raised(DividendDiffers(), books) == ["distribution/2025:1 2400.00"]


def by_group(*sums):
    head = PLAN.split("各组分配")[0].replace('份额总数: "1"', '份额总数: "60"')
    groups = (f'  - {{组: {at}组, 份额: "{one // 1000}", 金额: "{one}"}}\n' for at, one in enumerate(sums, 1))
    return head.replace('每份分配: "60000"', '每份分配: "1000"') + "各组分配:\n" + "".join(groups)


@pytest.mark.parametrize(
    ("planned", "payments", "asked"),
    [
        ((30000, 30000), (30000, 30000), []),
        ((30000, 30000), (38000, 22000), ["finance/2026-04:3 38000.00", "finance/2026-04:4 22000.00"]),
        ((30000, 20000, 10000), (30000, 30000), ["finance/2026-04:4 30000.00"]),
    ],
)
def test_a_groups_planned_sum_accounts_for_one_round_payment(tmp_path, planned, payments, asked):
    rows = ((f"发{at}组2025年度分红", one) for at, one in enumerate(payments, 1))
    assert raised(RoundSum(), paid(tmp_path, *rows, plan=by_group(*planned))) == asked


def test_the_members_sum_accounts_for_a_round_payment_beside_another_distribution(tmp_path):
    plan = PLAN.replace('其他分配: "0"', '其他分配: "7000"')
    for name in ("经营收入", "经营收益", "收益总额", "净收益", "可分配收益"):
        plan = plan.replace(f'{name}: "60000"', f'{name}: "67000"')
    books = paid(tmp_path, ("发2025年度分红", 60000), ("付合作方2025年度分红", 7000), plan=plan)
    assert raised(RoundSum(), books) == []


@pytest.mark.parametrize(("payee", "is_listed"), [("顺达咨询有限公司", True), ("成员", False)])
def test_a_dividend_that_a_firm_got_is_listed(tmp_path, payee, is_listed):
    entry = f"2026-04-12,发2025年度分红,其他支出,,60000,{payee}"
    found = DividendDiffers().examine(booked(tmp_path, {"distribution/2025.yaml": PLAN}, entry))
    assert any("收款方" in one.reason for one in found) is is_listed
