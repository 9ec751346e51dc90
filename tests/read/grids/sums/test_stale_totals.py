"""A ledger's total that was not updated is asked about, whatever its label."""

from __future__ import annotations

import pytest

from tests.support.importer.outcomes import errors, put
from tests.support.importer.reading import asked_for
from tests.support.readers.committing import committed, errors_of

HEAD = "日期,摘要,收入,支出,备注\n"
AMOUNTS = (1846, 920, 560, 238, 77, 415)


def ledger(last: str, cells: str = ",{}") -> str:
    """Return six entries on one side and one on the other, followed by the ``last`` rows."""
    rows = [f"2026-10-1{day},第{day}笔,{cells.format(amount)},\n" for day, amount in enumerate(AMOUNTS)]
    other_side = ",".join(reversed(cells.split(","))).format(9000)
    return f"{HEAD}2026-10-02,场地,{other_side},\n{''.join(rows)}{last}\n"


@pytest.mark.parametrize("cells", [",{}", "{},"], ids=["out", "in"])
@pytest.mark.parametrize("left_out", [(920,), (1846, 77), (238, 77, 415)])
def test_a_last_row_that_adds_up_most_of_its_column_is_asked_about(cells, left_out):
    stale = cells.format(sum(AMOUNTS) - sum(left_out))

    assert errors_of(committed(ledger(f"2026-10-28,就这些,{stale},", cells))) == [(9, "row-doubt")]


def test_an_import_asks_too():
    sheet = ledger("2026-10-31,就这些,,3136,").encode()

    report = put(("a.csv", sheet), asked=asked_for(item="finance", village="shiqiao", period="2026-10"))

    assert "D9:sheet-row-doubt" in errors(report)


@pytest.mark.parametrize(
    "last",
    ["2026-10-31,就这些,,3137,", "2026-10-31,就这些,,3136,[单独一笔]", "2026-10-31,就这些,,2766,"],
    ids=["no sum", "marked", "few rows"],
)
def test_another_last_row_is_an_entry(last):
    assert errors_of(committed(ledger(last))) == []


def test_round_amounts_may_add_up_by_chance():
    rows = (
        "2026-10-03,付电费,,500,\n2026-10-09,付水费,,300,\n2026-10-12,买纸,,100,\n2026-10-20,付修路款,,800,\n"
    )

    assert errors_of(committed(HEAD + rows)) == []
