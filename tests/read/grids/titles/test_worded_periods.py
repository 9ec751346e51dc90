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
    [
        "Income and expenses for September 2026",
        "Income and expenses for November 2026",
        "Income and expenses, November 2026",
        "Income and expenses Sept. 2026",
        "October 2025 income and expenses",
        "Income and expenses for Q3 2026",
        "Income and expenses for the third quarter of 2026",
        "Income and expenses\nSeptember 2026",
        "Period: September 2026",
        "Income and expenses for September",
        "Income and expenses for the month of November",
        "Income and expenses for the third quarter",
        "Income and expenses, September",
        "September income and expenses",
        "May Street\nIncome and expenses for September 2026",
    ],
)
def test_a_title_of_another_period_is_refused_once(title: str):
    assert codes(title).count("title-period") == 1


@pytest.mark.parametrize(
    "title",
    [
        "Income and expenses for October 2026",
        "Income and expenses for Q4 2026",
        "Income and expenses, prepared in November 2026",
        "Income and expenses (posted November 2026)",
        "Income and expenses as of 2 November 2026",
        "Income and expenses\nPrepared: November 2026",
        "Income and expenses for October 2026\nNovember 2026",
        "Income and expenses, 2026-10\nNovember 2026",
        "Income and expenses for October 2026, with rent for September 2026",
        "Income and expenses, July to December 2026",
        "Income and expenses, Jul-Dec 2026",
        "Income and expenses, September and October 2026",
        "Income and expenses since September 2026",
        "Income and expenses compared with September 2026",
        "Income and expenses\nClosing balance September 2026: 500",
        "Income and expenses\nThe rent is for September 2026.",
        "Income and expenses of Group 2, 2026",
        "Income and expenses for October",
        "Income and expenses for September and October",
        "Income and expenses, July to December",
        "Income and expenses, prepared in November",
        "Income and expenses as of November 2",
        "Income and expenses\nPrepared by May",
        "Income and expenses\nTreasurer: June",
        "Income and expenses for Jun",
        "August Village income and expenses",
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
