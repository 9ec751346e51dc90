"""A dated row with a description and an amount is an entry, unless its figure or wording says otherwise."""

from __future__ import annotations

import pytest

from tests.support.readers.committing import committed, errors_of, flows_of


def ledger(*rows: str, last: str = "remarks") -> str:
    return f"date,description,income,expense,{last}\n" + "".join(f"2026-10-{row}\n" for row in rows)


@pytest.mark.parametrize(
    ("rows", "flows"),
    [
        (["03,Stall,100,,", "12,Income,900,,"], [100, 900]),
        (["05,Expenses,,35,", "06,Expenses,,35,", "09,Stall,80,,"], [-35, -35, 80]),
        (["03,Land,120000,,", "20,Gravel,,75,"], [120000, -75]),
        (["03,Stall,100,,", "04,Hall,50,,", "31,Income,150,,[separate entry]"], [100, 50, 150]),
    ],
)
def test_ordinary_and_confirmed_rows_are_entries(rows, flows):
    record = committed(ledger(*rows))

    assert (errors_of(record), flows_of(record)) == ([], flows)


@pytest.mark.parametrize(
    ("others", "expected"),
    [
        (["09,Gift D,50,,", "12,Gift E,100,,"], []),
        (["09,Gift D,50,,", "12,Gift E,70,,"], [(4, "row-doubt"), (5, "row-doubt")]),
    ],
)
def test_everyday_amounts_that_add_up_to_the_row_above_are_not_its_parts(others, expected):
    same_day = ("05,Gift A,100,,", "05,Gift B,50,,", "05,Gift C,50,,")

    record = committed(ledger("03,Paint,,26,", *same_day, *others, "20,Gravel,,75,"))

    assert errors_of(record) == expected


@pytest.mark.parametrize("last", ["20,Income,150,,", "20,Income,160,,", "31,Income,900,,"])
def test_a_closing_row_called_income_is_not_an_entry(last):
    record = committed(ledger("03,Stall,100,,", "04,Hall,50,,", last))

    assert errors_of(record) == [(4, "row-doubt")] or flows_of(record) == [100, 50]


@pytest.mark.parametrize("column", ["remarks", "table"])
def test_only_rows_that_are_equal_in_the_file_are_duplicates(column):
    rows = ("03,Gift,20,,east", "03,Gift,20,,west", "04,Gift,7,,east", "04,Gift,7,,east")

    record = committed(ledger(*rows, last=column))

    assert [finding.place.line for finding in record.findings if finding.code == "repeated"] == [5]
