"""A row that repeats the balance or the sums above it is never silently an entry, whatever it is called."""

from __future__ import annotations

from decimal import Decimal

import pytest

from tests.support.importer.habits import SEPTEMBER
from tests.support.readers.committing import committed, errors_of, flows_of

HEAD = "日期,摘要,收入,支出\n"
ENTRIES = "2026-10-08,收鱼塘承包费,8000,\n2026-10-12,收门面租金,500,\n2026-10-20,修水渠,,3200\n"
FLOWS = [8000, 500, -3200]
CLOSING = SEPTEMBER + sum(FLOWS)
LABELS = ["库存现金", "过次页", "修路"]


def with_column(name: str, *cells: object, last: str) -> str:
    rows = zip([*ENTRIES.splitlines(), last], cells, strict=True)
    return f"{HEAD.strip()},{name}\n" + "".join(f"{row},{cell}\n" for row, cell in rows)


@pytest.mark.parametrize("label", LABELS)
@pytest.mark.parametrize("cells", [f"{CLOSING},", f",{CLOSING}", "70,90"])
@pytest.mark.parametrize("opening", ["", f"2026-10-01,上月结转,{SEPTEMBER},\n"], ids=["carried", "written"])
def test_such_a_row_is_left_out_or_stops_the_table_at_its_line(label: str, cells: str, opening: str):
    text = f"{HEAD}{opening}{ENTRIES}2026-10-31,{label},{cells}\n"

    record = committed(text)

    if record.is_held_back:
        assert {line for line, _code in errors_of(record)} == {text.count("\n")}
    else:
        assert flows_of(record) == FLOWS


def test_a_payment_that_empties_the_account_is_asked_about():
    assert errors_of(committed(f"{HEAD}{ENTRIES}2026-10-31,村道工程款,,{CLOSING}\n")) == [(5, "row-doubt")]


@pytest.mark.parametrize(
    ("name", "cells"),
    [("类别", ("", "", "", "其他支出")), ("余额", ("", "", "", 0))],
    ids=["category", "balance"],
)
def test_its_category_or_its_balance_makes_it_an_entry(name: str, cells: tuple[object, ...]):
    record = committed(with_column(name, *cells, last=f"2026-10-31,村道工程款,,{CLOSING}"))

    assert (errors_of(record), flows_of(record)) == ([], [*FLOWS, -CLOSING])


@pytest.mark.parametrize(
    ("opening", "closing"),
    [("上月底账面,1800", ""), ("老底子,1800", ",现有资金,1700,\n")],
    ids=["by its words", "by the closing"],
)
def test_an_outdated_opening_is_no_income(opening: str, closing: str):
    record = committed(f"{HEAD}2026-10-01,{opening},\n2026-10-05,电费,,100\n{closing}")

    assert [line for line, _code in errors_of(record)] == [2]


def test_a_column_too_many_does_not_hide_a_wrong_balance():
    text = with_column("余额", SEPTEMBER + 8000, SEPTEMBER + 8500, CLOSING, 99, last="2026-10-21,付电费,,40")

    record = committed("".join(f"{line},{'甲' if n else '卡号'}\n" for n, line in enumerate(text.split())))

    assert sorted(errors_of(record)) == [(1, "header-personal"), (5, "running-balance")]


@pytest.mark.parametrize(("category", "errors"), [("", [(4, "transfer-doubt")]), ("内部转账", [])])
def test_an_unexplained_move_between_accounts_needs_its_category(
    category: str, errors: list[tuple[int, str]]
):
    record = committed(
        "日期,摘要,主体,账户,收入,支出,余额,类别\n2026-10-01,上月结转,村集体,现金,,,10,\n"
        f"2026-10-03,周转,村集体,银行,,300,{SEPTEMBER - 300},{category}\n"
        f"2026-10-03,周转,村集体,现金,300,,310,{category}\n"
    )

    assert errors_of(record) == errors


def signed_ledger(amount: str) -> str:
    """Return a ledger with one signed column, whose fifth line has ``amount`` after a net of -3382.85."""
    return (
        f"date,description,amount\n2026-10-01,Opening balance,{SEPTEMBER}\n2026-10-06,Interest,21.15\n"
        f"2026-10-13,Roof,-3404\n2026-10-20,So far,{amount}\n2026-10-30,Hall,450\n"
    )


def test_the_sum_of_a_signed_column_is_asked_about_in_the_middle_of_a_ledger():
    assert errors_of(committed(signed_ledger("-3382.85"))) == [(5, "row-doubt")]


def test_a_row_that_takes_a_signed_column_to_zero_is_an_entry():
    record = committed(signed_ledger("3382.85"))

    assert (errors_of(record), flows_of(record)) == ([], [Decimal("21.15"), -3404, Decimal("3382.85"), 450])
