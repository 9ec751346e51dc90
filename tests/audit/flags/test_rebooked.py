"""Money that is reversed and booked again was paid once, on its first day and for what was first written."""

from __future__ import annotations

from datetime import date

import pytest

from generator._internal.audit.flags.find_flags import village_flags
from generator._internal.audit.flags.meetings.undecided import NoMeetingNamed
from generator._internal.audit.flags.payments.open_advances import OpenAdvance
from generator._internal.audit.flags.payments.perks import Hospitality
from generator._internal.audit.flags.payments.repeats import PaidTwice
from tests.support.flags.books import books_of, ledger, raised
from tests.support.flags.registers import meeting


def paid(*rows: str) -> dict[str, str]:
    """Return a ledger whose rows are a day of 2026, a summary and an expense."""
    entries = ("2026-{},{},其他支出,,{}".format(*row.split(",")) for row in rows)
    return ledger(*entries, start="2026-03", end="2026-07")


MEAL = ("03-12,接待检查组用餐,2380", "04-20,冲销3月12日接待检查组用餐,-2380")
LOAN = ("03-14,蒋大明暂借款,7500", "04-20,冲销3月14日蒋大明暂借款,-7500")
TREES = ("03-12,付绿化苗木款,1750", "03-12,付绿化苗木款,1750", "04-20,冲销重复记账的绿化苗木款,-1750")
CASES = {
    "a meal as a meeting": (Hospitality, (*MEAL, "04-20,3月12日记-001改记会议费,2380"), [2380]),
    "a meal as anything": (Hospitality, (*MEAL, "04-20,购办公用品,2380"), [2380]),
    "weeks later": (Hospitality, (*MEAL, "05-15,改记会议费,2380"), [2380]),
    "before the reversal": (Hospitality, (*MEAL, "04-18,改记会议费,2380"), [2380]),
    "in two parts": (Hospitality, (*MEAL, "04-20,购办公用品,1200", "04-20,付打印费,1180"), [2380]),
    "twice over": (
        Hospitality,
        (*MEAL, "04-20,购办公用品,2380", "06-01,冲销购办公用品,-2380", "06-01,付打印费,2380"),
        [2380],
    ),
    "a part": (Hospitality, (MEAL[0], "04-20,冲销接待检查组用餐,-2350", "04-20,付打印费,2350"), [2380]),
    "a loan as a payment": (OpenAdvance, (*LOAN, "04-20,付蒋大明款,7500"), [7500]),
    "a double payment": (PaidTwice, (*TREES, "04-20,付材料款,1750"), [1750]),
    "supplies as a meal": (
        Hospitality,
        ("03-12,购办公用品,2380", "04-20,冲销购办公用品,-2380", "04-20,接待用餐,2380"),
        [2380],
    ),
    "supplies as a loan": (
        OpenAdvance,
        ("03-12,购办公用品,7500", "04-20,冲销购办公用品,-7500", "04-20,蒋大明暂借款,7500"),
        [7500],
    ),
    "only reversed": (Hospitality, MEAL, []),
    "an equal sum much later": (Hospitality, (*MEAL, "06-20,购办公用品,2380"), []),
    "a refund": (Hospitality, (MEAL[0], "04-20,退回接待检查组用餐款,-2380", "04-20,购办公用品,2380"), []),
    "a monthly sum": (PaidTwice, (*TREES, "04-20,付4月保洁工资,1750", "05-20,付5月保洁工资,1750"), []),
    "an advance that is accounted for": (
        OpenAdvance,
        ("03-14,钱守义预借差旅费,3000", "04-20,冲销钱守义预借差旅费,-3000", "04-20,钱守义报销差旅费,3000"),
        [],
    ),
}


@pytest.mark.parametrize("case", CASES)
def test_a_flag_outlasts_a_rebooking_and_no_other_reversal(tmp_path, case):
    kind, rows, amounts = CASES[case]

    found = raised(kind(), books_of(tmp_path, paid(*rows)))

    assert [one.split()[1] for one in found] == [f"{amount}.00" for amount in amounts]


def test_a_rebooked_payment_is_told_with_its_first_day_and_all_three_rows(tmp_path):
    rows = ("03-08,付旅游咨询费,30500", "04-20,冲销3月8日旅游咨询费,-30500", "04-20,重记旅游咨询费,30500")
    files = paid(*rows) | meeting("2026-03-01", "村务", "同意安装路灯。")

    [flag] = NoMeetingNamed().find(books_of(tmp_path, files))

    assert flag.message.startswith("2026-03-08 付了 30,500.00 元") and "重记" in flag.message
    assert [(row.stem, row.line) for row in flag.rows] == [("2026-03", 3), ("2026-04", 3), ("2026-04", 4)]


def test_an_income_that_is_put_right_has_its_new_words_and_first_day_and_is_listed(tmp_path):
    rows = ("03-08,收下坝鱼塘租金,发包收入,900,", "04-20,冲销下坝鱼塘租金,发包收入,-900,")
    books = books_of(tmp_path, ledger(*(f"2026-{row}" for row in (*rows, "04-20,收果园租金,发包收入,900,"))))

    assert [(one.day, one.summary) for one in books.incomes] == [(date(2026, 3, 8), "收果园租金")]
    assert [note.amount for note in village_flags(books).not_compared if "重记" in note.reason] == [900]
