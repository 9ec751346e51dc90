"""An entry that counts towards a table's sum and names something else is listed with those words."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.income.overpaid import DebtDiffers, DividendDiffers
from generator._internal.audit.flags.income.unbooked import IncomeNotBooked, ProjectPaymentNotBooked
from tests.support.flags import money_tables as tables
from tests.support.flags.books import books_of, ledger, raised
from tests.support.flags.entries import said

POND = IncomeNotBooked(), {"contracts/2026.csv": tables.contracts("2024-04,三组鱼塘,冯三,3000")}, ()
ROAD = (
    ProjectPaymentNotBooked(),
    {"projects/2026.csv": tables.project(80000, 80000)},
    ("2026-07-10,付三组道路硬化工程款,工程建设,,77000",),
)
LOAN = DebtDiffers(), {"debts/2026Q3.csv": tables.loan(0, 3000)}, ()
PLAN = (
    DividendDiffers(),
    {"distribution/2025.yaml": tables.dividend(51800)},
    ("2026-04-15,发2025年成员分红,其他支出,,48800",),
)
INCOME, WORKS, OTHER = "发包收入,3000,", "工程建设,,3000", "其他支出,,3000"


@pytest.mark.parametrize(
    ("case", "summary", "cells", "words"),
    [
        (POND, "收冯三三组鱼塘鱼苗款", INCOME, "鱼苗款"),
        (POND, "收冯三三组鱼塘（鱼苗款）", INCOME, "鱼苗款"),
        (POND, "收三组鱼塘鱼苗款（合同 2024-04）", INCOME, "鱼苗款"),
        (POND, "收冯三四组果园承包费", INCOME, "四组果园承包费"),
        (ROAD, "三组道路硬化开工仪式鞭炮彩旗", WORKS, "开工仪式鞭炮彩旗"),
        (ROAD, "三组道路硬化征地补偿", WORKS, "征地补偿"),
        (LOAN, "付清溪信用社光伏电站借款酬谢金", OTHER, "酬谢金"),
        (PLAN, "2025年分红款抵扣村部装修", OTHER, "分红款抵扣村部装修"),
    ],
)
def test_an_entry_with_a_further_subject_is_named_with_its_own_amount(tmp_path, case, summary, cells, words):
    red_flag, files, others = case
    books = books_of(tmp_path, files | ledger(*others, f"2026-08-10,{summary},{cells}"))
    assert raised(red_flag, books) == []
    notes = [one for one in red_flag.examine(books) if f"{words}」" in one.reason]
    assert [(one.amount, "「2026年8月 财务收支」第 3 行" in one.reason) for one in notes] == [(3000, True)]


@pytest.mark.parametrize(
    ("case", "summary", "cells"),
    [
        (POND, "冯三交来2026年度鱼塘租金", INCOME),
        (POND, "收冯三三组鱼塘承包费（不含押金）", INCOME),
        (ROAD, "付川水建筑队三组道路硬化第二期进度款", WORKS),
        (ROAD, "结清三组道路硬化剩余工程款", WORKS),
        (LOAN, "归还信用社贷款本金", OTHER),
        (PLAN, "补发2025年成员分红", OTHER),
    ],
)
def test_plain_words_for_the_money_and_its_instalments_are_no_subject(tmp_path, case, summary, cells):
    red_flag, files, others = case
    books = books_of(tmp_path, files | ledger(*others, f"2026-08-10,{summary},{cells}"))
    assert said(red_flag, books) == []


def test_the_quoted_words_hold_no_name(tmp_path):
    red_flag, files, others = ROAD
    entries = ledger(*others, f"2026-08-10,三组道路硬化赔张建国青苗,{WORKS}")
    (note,) = red_flag.examine(books_of(tmp_path, files | entries))
    assert ("青苗" in note.reason, "张建国" in note.reason) == (True, False)
