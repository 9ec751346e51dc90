"""An English title must name the period under which its table is filed."""

from __future__ import annotations

import pytest

from generator.read.tables.csv_file import read_as_shown, read_csv
from generator.read.tables.table_reader import TableReader
from tests.support.importer.outcomes import sample_item, sample_village

ROWS = "date,description,income\n2026-10-08,Rent,8000\n"


def ledger(title: str) -> tuple[bytes, str, TableReader]:
    lines = "".join(f'"{line}"\n' for line in title.splitlines())
    return (lines + ROWS).encode(), "2026-10.csv", TableReader(sample_item("finance").schema)


def codes(title: str) -> list[str]:
    return [finding.code for finding in read_csv(*ledger(title))[1]]


@pytest.mark.parametrize(
    "title",
    ["Period: September 2026", "September income and expenses"],
)
def test_a_title_of_another_period_is_refused_once(title: str):
    assert codes(title).count("title-period") == 1


@pytest.mark.parametrize(
    "title",
    [
        "Income and expenses of Group 2, 2026",
        "Income and expenses, prepared in November",
        "Income and expenses\nPrepared by May",
        "May Street\nIncome and expenses for October",
    ],
)
def test_a_title_may_mention_another_period(title: str):
    assert "title-period" not in codes(title)


def test_a_published_table_stays_online_with_a_note():
    shown = read_as_shown(*ledger("Income and expenses for September 2026"), sample_village("shiqiao"))

    assert shown is not None
    table, findings = shown
    assert (len(table), [finding.code for finding in findings]) == (1, ["shown-error"])
