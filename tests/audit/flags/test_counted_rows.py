"""Which of the ledger's rows count: not what was taken back, nor money of another nature or party."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator._internal.audit.flags.find_flags import village_flags
from generator._internal.audit.flags.flag_log import parse_flag_log
from generator._internal.audit.flags.income.overpaid import DebtDiffers, DividendDiffers, ProjectOverpaid
from generator._internal.audit.flags.income.unbooked import (
    FundNotBooked,
    IncomeNotBooked,
    ProjectPaymentNotBooked,
)
from generator._internal.audit.flags.land.unpaid_rent import UnpaidRent
from generator._internal.audit.flags.officers.taken_money import OfficerDebtor
from generator._internal.audit.flags.payments.open_advances import OpenAdvance
from generator._internal.audit.flags.payments.perks import Hospitality
from generator._internal.audit.flags.payments.repeats import PaidAgain, PaidTwice
from generator._internal.audit.flags.payments.round_sums import RoundSum
from generator._internal.model.flag import Flag
from tests.support.flags.books import books_of, ledger
from tests.support.flags.money_tables import contracts, dividend, fund, loan, project
from tests.support.flags.officers import parties, roster


def march(*rows: str) -> dict[str, str]:
    """Return a ledger whose rows are summary, category, income and expense; line 3 is of 3 March."""
    return ledger(*(f"2026-03-{day:02},{row}" for day, row in enumerate(rows, 3)))


def let(*rows: str, **cells: str) -> dict[str, str]:
    return {"contracts/2026.csv": contracts(*rows or ["2024-03,二组鱼塘,王家养殖场,8000"], **cells)}


KEY, ROAD = "（合同 2024-03）", "（项目 2026-02）"
RENT, LENT = f"收二组鱼塘承包费{KEY},发包收入,8000,", "暂借给砂石场周转,其他支出,,9300"
BACK, PUMP = "砂石场归还暂借款,其他收入,9300,", "购水泵,维修养护,,1980"
TRIP, TRIP_BACK = "预支考察经费,其他支出,,4000", "退回预支考察经费,其他收入,4000,"
PONDS = let("2024-03,二组鱼塘,王家养殖场,8000", "2024-04,四组鱼塘,李家养殖场,8000")
OWED = {"年租金": "9000", "本年应收": "9000", "欠收": "9000", "约定付款日": "2026-02-28"}
# Each flag is its amount and its rows' lines in the ledger; a table's row is its line with a "t".
CASES = {
    "repayment reversed": (
        OpenAdvance,
        march(LENT, BACK, "冲销砂石场归还暂借款,其他收入,-9300,"),
        "9300 3 4 5",
    ),
    "repayment partly reversed as an expense": (
        OpenAdvance,
        march(LENT, BACK, "冲销 3 月 4 日砂石场归还暂借款,其他支出,,2000"),
        "2000 3 4 5",
    ),
    "repayment as a negative expense": (OpenAdvance, march(LENT, "砂石场归还暂借款,其他支出,,-9300"), ""),
    "loan as a negative income": (OpenAdvance, march("暂借给砂石场周转,其他收入,-9300,"), "9300 3"),
    "interest for a repayment": (OpenAdvance, march(LENT, "砂石场还暂借款利息,其他收入,300,"), "9300 3"),
    "another firm's repayment": (OpenAdvance, march(LENT, "砖瓦厂归还借款,其他收入,9300,"), "9300 3"),
    "the named one repaid": (OpenAdvance, march(f"王建{TRIP}", f"李英{TRIP}", f"李英{TRIP_BACK}"), "4000 3"),
    "either repaid": (OpenAdvance, march(TRIP, TRIP, TRIP_BACK), "4000 4 3 5"),
    "both repaid at once": (OpenAdvance, march(TRIP, TRIP, TRIP_BACK.replace("4000", "8000")), ""),
    "reversed in another category": (
        PaidTwice,
        ledger(*[f"2026-03-03,{PUMP}"] * 2, "2026-04-03,冲销购水泵,其他支出,,-1980"),
        "",
    ),
    "refunded as an income": (PaidAgain, march(PUMP, PUMP, "收回重复支付的水泵款,其他收入,1980,"), ""),
    "two reversed in one row": (
        Hospitality,
        march(*["接待费,办公费,,300"] * 2, "冲销接待费,办公费,,-600"),
        "",
    ),
    "partly reversed": (Hospitality, march("接待费,办公费,,2860", "冲销多记接待费,办公费,,-60"), "2800 3 4"),
    "reversed by voucher": (
        Hospitality,
        march("接待费,办公费,,300", "购纸,办公费,,300", "冲销记-001,办公费,,-300"),
        "",
    ),
    "either reversed": (
        Hospitality,
        march("接待费,办公费,,300", "购纸,办公费,,300", "冲销错账,办公费,,-300"),
        "300 3 4 5",
    ),
    "rent refunded": (
        IncomeNotBooked,
        let() | march(RENT, "退还二组鱼塘承包费,其他支出,,8000"),
        "8000 t2 3 4",
    ),
    "deposit": (IncomeNotBooked, let() | march(f"收二组鱼塘履约押金{KEY},其他收入,8000,"), "8000 t2 3"),
    "deposit refunded, rent kept": (
        IncomeNotBooked,
        let() | march(RENT, f"退二组鱼塘押金{KEY},发包收入,-8000,"),
        "",
    ),
    "deposit set against the rent": (IncomeNotBooked, let() | march(f"押金抵承包费{KEY},发包收入,8000,"), ""),
    "rent with a deposit": (IncomeNotBooked, let() | march(f"收承包费及押金{KEY},发包收入,9000,"), ""),
    "a deposit within the sum": (
        IncomeNotBooked,
        let() | march("收二组鱼塘承包费（含押金 2000 元）,发包收入,8000,"),
        "2000 t2 3",
    ),
    "penalty": (IncomeNotBooked, let() | march("收二组鱼塘承包违约金,发包收入,8000,"), "8000 t2 3"),
    "arrears": (IncomeNotBooked, let() | march("收二组鱼塘 2025 年欠交承包费,发包收入,8000,"), "8000 t2 3"),
    "next year's": (IncomeNotBooked, let() | march(f"预收明年承包费{KEY},发包收入,8000,"), "8000 t2 3"),
    "arrears that the table counts": (
        IncomeNotBooked,
        let(年租金="4000") | march(RENT.replace("8000", "4000"), f"收 2025 年承包费{KEY},发包收入,4000,"),
        "",
    ),
    "the other tenant's": (
        IncomeNotBooked,
        PONDS | march("收李家养殖场鱼塘承包费,发包收入,8000,"),
        "8000 t2",
    ),
    "either tenant's": (IncomeNotBooked, PONDS | march("收鱼塘承包费,发包收入,8000,"), "8000 t3 t2 3"),
    "a tenant without its town": (
        IncomeNotBooked,
        let("2024-02,河边机动地,镇粮食合作社,9000") | march(*["收粮食合作社半年土地租金,租赁收入,4500,"] * 2),
        "",
    ),
    "a loan for a grant": (
        FundNotBooked,
        {"special_funds/2026Q1.csv": fund(9000)} | march("水毁修复借款（专项 X01）,其他收入,9000,"),
        "9000 t2 3",
    ),
    "a grant's rest handed back": (
        FundNotBooked,
        {"special_funds/2026Q1.csv": fund(9000)}
        | march("收水毁修复补助,财政补助,9000,", "退回水毁修复补助结余,其他支出,,900"),
        "",
    ),
    "interest for the principal": (
        DebtDiffers,
        {"debts/2026Q1.csv": loan(0, 900)} | march("付清溪信用社光伏电站借款利息,利息,,900"),
        "900 t2 3",
    ),
    "an older dividend": (
        DividendDiffers,
        {"distribution/2025.yaml": dividend(5000)} | ledger("2026-04-03,补发 2023 年分红,其他支出,,5000"),
        "5000 t1",
    ),
    "a builder's deposit handed back": (
        ProjectOverpaid,
        {"projects/2026.csv": project(5000, 5000)}
        | march("工程款（项目 2026-02）,工程建设,,5000", "退履约保证金（项目 2026-02）,其他支出,,500"),
        "",
    ),
    "fees beside the price": (
        ProjectOverpaid,
        {"projects/2026.csv": project(5000, 5000)}
        | march(f"设计变更工程款{ROAD},工程建设,,5000", f"工程设计及监理费{ROAD},工程建设,,500"),
        "",
    ),
    "a fee for a part of the price": (
        ProjectPaymentNotBooked,
        {"projects/2026.csv": project(5000, 5000, 开工日="2026-01-05")}
        | march(f"按审计结果付款{ROAD},工程建设,,4500", f"监理费{ROAD},工程建设,,500"),
        "500 t2 3 4",
    ),
    "a round fee beside the price": (
        RoundSum,
        {"projects/2026.csv": project(9000, 9000)} | march(f"设计费{ROAD},工程建设,,6000"),
        "6000 3",
    ),
    "a round deposit handed back": (
        RoundSum,
        roster() | march("收鱼塘押金,其他收入,9000,", "退鱼塘押金,其他支出,,9000"),
        "",
    ),
    "rent that the table has not counted": (
        UnpaidRent,
        let("2024-03,李园,丁大河,0", **OWED) | march(f"收李园承包费{KEY},发包收入,4000,"),
        "9000 t2 3",
    ),
}


def told(flag: Flag) -> str:
    lines = (f"{'t' * (row.item != 'finance')}{row.line}" for row in flag.rows)
    return " ".join((f"{flag.amount:.0f}", *lines))


@pytest.mark.parametrize("case", CASES)
def test_a_flag_has_the_money_that_counts_and_every_row_that_tells(case: str, tmp_path: Path):
    kind, files, expected = CASES[case]

    flags = [one for one in kind().find(books_of(tmp_path, files)) if isinstance(one, Flag)]

    assert "; ".join(map(told, flags)) == expected
    assert all(f"{flag.amount:,.2f}" in flag.message for flag in flags)


@pytest.mark.parametrize(
    ("row", "payer"),
    [(TRIP_BACK, "李秀英"), ("冲销预支考察经费,其他支出,,-4000", "李秀英"), (TRIP_BACK, "")],
)
def test_an_officer_s_advance_is_not_settled_by_what_another_may_have_returned(tmp_path, row, payer):
    lines = ["2026-03-03,预支考察经费,4000,甲青松,,", "2026-03-04,预支考察经费,4000,李秀英,,"]
    lines += [f"2026-03-05,{row.split(',')[0]},{row.strip(',').split(',')[-1]},{payer},,"] if payer else []
    books = books_of(tmp_path, march(TRIP, TRIP, row) | roster(), private=parties(*lines))

    (flag,) = OfficerDebtor().find(books)

    assert (flag.rows[0].line, flag.amount, "看不出" in flag.message) == (3, 4000, not payer)


def test_a_payment_made_three_times_states_the_sum_of_its_heading(tmp_path):
    (flag,) = PaidAgain().find(books_of(tmp_path, march(PUMP, PUMP, PUMP)))

    assert flag.amount == 3960 and "3,960.00" in flag.message


def test_two_round_halves_of_one_job_are_one_question_about_splitting(tmp_path):
    files = march("广场围墙维修材料款,维修养护,,5000", "广场围墙维修人工费,维修养护,,5000") | roster()

    assert [flag.name for flag in village_flags(books_of(tmp_path, files)).flags] == ["split-spending"]


def test_a_closed_flag_is_not_said_to_be_gone_while_a_table_is_held_back():
    log = parse_flag_log("编号,步骤,日期,内容\nabcdefghjk,了结,2026-05-01,看过\n".encode())

    assert "不再出现" not in log.gone((), is_unsure=True)[0].sentence
