"""Money of another period fills no row in silence, and a row's party gets or pays nothing unnamed."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.find_flags import village_flags
from generator._internal.audit.flags.income.overpaid import DebtDiffers, ProjectOverpaid
from generator._internal.audit.flags.income.unbooked import FundNotBooked, IncomeNotBooked
from generator._internal.audit.flags.officers.own_interest import OfficerTenant
from generator._internal.audit.flags.officers.taken_money import OfficerDebtor
from generator._internal.audit.flags.payments.open_advances import OpenAdvance
from tests.support.flags.books import books_of, ledger, raised
from tests.support.flags.entries import booked, said
from tests.support.flags.money_tables import contracts, fund, loan, meeting, project
from tests.support.flags.officers import parties, roster


def let(tenant="王家养殖场"):
    cells = {"年租金": "8000", "签订日": "2023-12-22", "关系": "无"}
    return {"contracts/2026.csv": contracts(f"2024-03,二组鱼塘,{tenant},8000", **cells)}


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        *((words, ["flag 8000"]) for words in ("本年度", "今年", "补交", "第四季度", "12月", "下半年")),
        *((words, ["note 8000"]) for words in ("", "1月", "12月3日交来")),
        *((words, ["note 8000"]) for words in ("预收", "预收上半年", "2025年12月至2026年11月")),
        *((words, []) for words in ("明年", "下年度", "2026年")),
    ],
)
def test_rent_of_last_december_counts_only_if_it_may_be_this_years(tmp_path, words, expected):
    books = booked(tmp_path, let(), f"2025-12-05,二组鱼塘{words}承包费（合同 2024-03）,发包收入,8000,,")
    assert said(IncomeNotBooked(), books) == expected


@pytest.mark.parametrize(
    ("words", "expected"), [("第三季度", ["flag 9000", "note 9000"]), ("", ["note 9000"]), ("第二季度", [])]
)
def test_a_grant_after_its_quarter_counts_only_if_it_may_be_that_quarters(tmp_path, words, expected):
    files = {"special_funds/2026Q2.csv": fund(9000)}
    books = booked(tmp_path, files, f"2026-07-08,收{words}水毁修复补助,财政补助,9000,,")
    assert said(FundNotBooked(), books) == expected


@pytest.mark.parametrize(
    ("further", "expected"),
    [
        ("付三组修路款,公益事业,,7600,川水建筑队", ["flag 7600"]),
        ("付路面款,其他支出,,7600,川水建筑队", ["note 7600"]),
        ("付川水建筑队材料款,其他支出,,7600,", ["note 7600"]),
        ("付三组水渠清淤款,公益事业,,7600,川水建筑队", ["note 7600"]),
        ("付二组修路款,工程建设,,7600,川水建筑队", ["note 7600"]),
        ("付三组路灯款,公益事业,,7600,光明灯具厂", []),
    ],
)
def test_a_further_payment_to_a_builder_is_asked_or_named(tmp_path, further, expected):
    paid = "2026-07-10,付工程款（项目 2026-02）,工程建设,,40000,川水建筑队"
    books = booked(tmp_path, {"projects/2026.csv": project(40_000, 40_000)}, paid, f"2026-09-12,{further}")
    assert said(ProjectOverpaid(), books) == expected


def test_other_money_of_a_tenant_or_a_lender_is_named(tmp_path):
    books = booked(
        tmp_path,
        let() | {"debts/2026Q2.csv": loan(0, 0)},
        "2026-03-02,收承包费（合同 2024-03）,发包收入,8000,,王家养殖场",
        "2026-05-02,付协调费,其他支出,,3000,王家养殖场",
        "2026-05-03,付咨询费,其他支出,,2000,清溪信用社",
    )
    assert said(IncomeNotBooked(), books) + said(DebtDiffers(), books) == ["note 3000", "note 2000"]


@pytest.mark.parametrize(
    ("tenant", "payer", "expected"),
    [
        ("二组养殖户", "甲青松", ["flag 8000"]),
        ("马大海", "甲青松", ["note 8000"]),
        ("二组养殖户", "马大海", []),
    ],
)
def test_an_officer_who_pays_a_contracts_rent_is_asked_or_named(tmp_path, tenant, payer, expected):
    books = booked(
        tmp_path, let(tenant) | roster(), f"2026-03-02,收承包费（合同 2024-03）,发包收入,8000,,{payer}"
    )
    assert said(OfficerTenant(), books) == expected


def lent(day, who="甲青松"):
    return f"2026-{day},{who}暂借款,其他支出,,8500,{who}"


def repaid(day, who="甲青松"):
    return f"2026-{day},{who}归还暂借款,其他收入,8500,,{who}"


@pytest.mark.parametrize(
    ("again", "expected"),
    [
        ([lent("02-28"), repaid("04-25")], ["flag 8500"]),
        ([lent("02-28"), repaid("04-25"), lent("04-26"), repaid("06-20")], ["flag 8500"]),
        ([lent("03-28"), repaid("04-25")], []),
        ([lent("02-28", "乙山"), repaid("04-25", "乙山")], []),
    ],
)
def test_an_advance_that_is_repaid_and_lent_again_within_days_is_one(tmp_path, again, expected):
    books = booked(tmp_path, roster(), lent("01-05"), repaid("02-27"), *again)
    assert said(OfficerDebtor(), books) == expected


def test_an_advance_that_is_lent_again_is_overdue_from_its_first_day(tmp_path):
    books = booked(tmp_path, {}, lent("10-05"), repaid("11-27"), lent("11-28"))
    assert raised(OpenAdvance(), books) == ["finance/2026-11:4 8500.00"]


def test_a_flag_that_takes_on_another_says_no_sentence_twice(tmp_path):
    books = booked(tmp_path, roster(), lent("02-18"), lent("04-18"), repaid("09-18"))
    [flag] = [one for one in village_flags(books).flags if one.name == "officer-debtor"]
    assert flag.message.count("退回的钱看不出还的是哪一笔") == 1


def test_an_unused_line_of_payees_hedges_only_flags_that_read_payees(tmp_path):
    files = ledger("2026-03-05,暂借款,其他支出,,30000", "2026-03-09,付协调费,其他支出,,6000")
    books = books_of(
        tmp_path,
        files | meeting("2026-01-05", "修路", "同意修路。"),
        private=parties("2026-03-06,别的事,70,马大海,,"),
    )
    hedged = {flag.name: bool(flag.caveat) for flag in village_flags(books).flags}
    assert hedged["open-advance"] and not hedged["round-sum"]
