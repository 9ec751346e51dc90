"""A number such as 52.000 is judged alike wherever it is written, in commits and in imports."""

from __future__ import annotations

import pytest

from generator.read.tables.csv_file import read_as_shown
from generator.read.tables.table_reader import TableReader
from tests.support.importer.outcomes import errors, put, sample_item, sample_village
from tests.support.readers.committing import committed, errors_of

TITLE = "石桥村村集体2026年10月银行存款收支表\n"
HEADER = "date,description,income,expense\n"
PAYMENT = "2026-10-20,Canal repair,,3200\n"
OPENING = "2026-10-01,Opening balance,52.000,\n"
RENT = "2026-10-08,Pond rent,¥8.000,\n"


def test_a_mark_before_three_digits_is_asked_about():
    text = HEADER + OPENING + PAYMENT
    line = 3
    code = "sheet-figure-unread"
    report = put(("a.csv", (TITLE + text).encode()))

    assert errors_of(committed(TITLE + text)) == [(line, code)]
    assert [error[1:] for error in errors(report)] == [f"{line}:{code}"]


def test_a_figure_in_ten_thousands_may_have_three_decimals():
    text = f"单位：万元\n{HEADER}2026-10-08,Pond rent,1.250,\n"

    assert list(committed(text).table.column("收入")) == [12500]


@pytest.mark.parametrize(
    ("row", "column", "figure", "code"),
    [(OPENING, "结余", 52 - 3200, "shown-doubt"), (RENT, "收入", 8, "shown-error")],
)
def test_a_published_table_keeps_its_figure_with_a_doubt(row: str, column: str, figure: int, code: str):
    reader = TableReader(sample_item("finance").schema)
    content = (HEADER + row + PAYMENT).encode()

    table, findings = read_as_shown(content, "2026-10.csv", reader, sample_village("shiqiao"))

    assert table.column(column)[0] == figure
    assert [finding.code for finding in findings] == [code]
