"""A year is the same year however a summary spells it."""

from __future__ import annotations

from datetime import date

import pytest

from generator._internal.audit.flags.income.unbooked import IncomeNotBooked
from generator._internal.checks.books.other_money import years_in
from tests.support.flags.books import books_of, ledger, raised
from tests.support.flags.money_tables import contracts


@pytest.mark.parametrize(
    ("text", "years"),
    [
        ("补收25年租金", {2025}),
        ("25年度租金", {2025}),
        ("二〇二五年租金", {2025}),
        ("鱼塘2025租金", {2025}),
        ("2025.1-2025.12租金", {2025}),
        ("2025.7至2026.6承包费", {2025, 2026}),
        ("24-25年租金", {2024, 2025}),
        ("预收次年租金", {2027}),
        ("仓库租金（2025.1.1-2025.12.31）", {2025}),
        ("仓库租金2025/1/1至2025/12/31", {2025}),
        ("仓库租金2025-03-01至2026-02-28", {2025, 2026}),
        ("2025.1-12仓库租金", {2025}),
        ("收甲某2025仓库租金", {2025}),
        ("2025抗旱补助", {2025}),
        ("前年仓库租金", {2024}),
        ("调整前年租金", set()),
        ("2025斤稻谷抵租金", set()),
        ("2025平方米仓库租金", set()),
        ("HT-2024-01仓库租金", set()),
        ("合同2025仓库租金", set()),
        ("承包期25年的租金", set()),
        ("30年承包费", set()),
        ("租金（合同 2025-01）", set()),
        ("租金2025元", set()),
    ],
)
def test_a_summary_of_2026_names_these_years(text, years):
    assert years_in(text, date(2026, 5, 10)) == years


@pytest.mark.parametrize(("year", "count"), [("26年", 0), ("二〇二六年", 0), ("25年", 1), ("次年", 1)])
def test_another_year_s_rent_is_not_this_year_s(tmp_path, year, count):
    rows = ledger(f"2026-05-10,收鱼塘{year}租金（合同 2024-01）,发包收入,7000,")
    books = books_of(tmp_path, {"contracts/2026.csv": contracts("2024-01,鱼塘,甲某,7000")} | rows)
    assert len(raised(IncomeNotBooked(), books)) == count
