"""A ledger's total that was not updated is asked about, whatever its label."""

from __future__ import annotations

import pytest

from tests.support.importer.habits import SEPTEMBER
from tests.support.readers.committing import committed, errors_of

HEAD = "日期,摘要,收入,支出,备注\n"
AMOUNTS = (1846, 920, 560, 238, 77, 415)


def ledger(last: str, cells: str = ",{}") -> str:
    """Return six entries on one side and one on the other, followed by the ``last`` rows."""
    rows = [f"2026-10-1{day},第{day}笔,{cells.format(amount)},\n" for day, amount in enumerate(AMOUNTS)]
    other_side = ",".join(reversed(cells.split(","))).format(9000)
    return f"{HEAD}2026-10-02,场地,{other_side},\n{''.join(rows)}{last}\n"


def test_a_last_row_that_adds_up_most_of_its_column_is_asked_about():
    cells = ",{}"
    stale = cells.format(sum(AMOUNTS) - sum((920,)))

    assert errors_of(committed(ledger(f"2026-10-28,就这些,{stale},", cells))) == [(9, "row-doubt")]


@pytest.mark.parametrize(
    "last",
    ["2026-10-31,就这些,,3137,", "2026-10-31,就这些,,2766,"],
    ids=["no sum", "few rows"],
)
def test_another_last_row_is_an_entry(last):
    assert errors_of(committed(ledger(last))) == []


def test_round_amounts_may_add_up_by_chance():
    rows = (
        "2026-10-03,付电费,,500,\n2026-10-09,付水费,,300,\n2026-10-12,买纸,,100,\n2026-10-20,付修路款,,800,\n"
    )

    assert errors_of(committed(HEAD + rows)) == []


OPENED = f"石桥村村集体2026年10月银行存款收支表\n{HEAD}2026-10-01,上月结转,{SEPTEMBER},,\n"
PAYMENTS = "2026-10-14,Bulbs,,{},\n2026-10-20,Canal repair,,{},\n2026-10-28,Paper,,130,\n"


def test_the_label_of_a_last_row_does_not_excuse_its_amount():
    amounts = (450, 3200)
    last = "2026-10-29,Paid this month,,3650,"
    assert errors_of(committed(f"{OPENED}{PAYMENTS.format(*amounts)}{last}\n")) == [(7, "row-doubt")]
