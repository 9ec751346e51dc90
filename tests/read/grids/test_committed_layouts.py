"""A committed ledger may have any layout that an imported one may have."""

from __future__ import annotations

import pytest

from tests.support.importer.habits import SEPTEMBER
from tests.support.readers.committing import committed, errors_of, flows_of

BALANCES = (SEPTEMBER + 800, SEPTEMBER + 500, SEPTEMBER + 460)
LAYOUTS = {
    "a heading of two rows": (
        """
        日期,摘要,金额,
        ,,收入,支出
        2026-10-08,承包费,800,
        2026-10-09,水渠,,300
        2026-10-09,电费,,40"""
    ),
    "two printed pages": """
        2026年,,摘要,收入,支出,余额
        月,日,,,,
        10,8,承包费,800,,{0}
        10,9,水渠,,300,{1}
        ,,过次页,800,300,{1}
        2026年,,摘要,收入,支出,余额
        月,日,,,,
        ,,承前页,800,300,{1}
        10,9,电费,,40,{2}""".format(*BALANCES),
}
PLAIN = "日期,摘要,收入,支出\n2026-10-08,承包费,800,\n2026-10-09,水渠,,300\n"


@pytest.mark.parametrize("layout", LAYOUTS)
def test_a_layout_gives_the_days_and_amounts_of_the_plain_ledger(layout: str):
    record = committed("".join(f"{line.strip()}\n" for line in LAYOUTS[layout].strip().splitlines()))

    assert (errors_of(record), flows_of(record)) == ([], [800, -300, -40])
    assert [day.day for day in record.table.column("日期")] == [8, 9, 9]
    assert record.table.column("结余")[-1] == BALANCES[-1]


def test_debit_and_credit_without_a_balance_or_a_title_are_asked_about():
    assert errors_of(committed(PLAIN.replace("收入,支出", "借方,贷方"))) == [(1, "sheet-sides-open")]


@pytest.mark.parametrize(("opening", "is_taken"), [(SEPTEMBER, True), (SEPTEMBER + 90, False)])
def test_an_opening_in_the_title_is_held_against_the_month_before(opening, is_taken: bool):
    assert committed(f"上月结余：{opening}元,,,\n{PLAIN}").is_held_back != is_taken


def test_the_opening_of_a_new_book_may_stand_in_the_title():
    rows = "日期,摘要,主体,账户,收入,支出\n2026-10-08,承包费,村委会,现金,800,\n"

    record = committed(f"上月结余：500元,,,,,\n{rows}")

    assert "opening-undeclared" not in [finding.code for finding in record.findings]
    assert record.table.column("结余") == [1300]
