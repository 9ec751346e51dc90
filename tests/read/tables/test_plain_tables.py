"""Plain tables: one that is cut at its commas is the table that a CSV reader finds in it."""

from __future__ import annotations

import pytest

from generator.core.values.finding import Finding
from generator.core.values.table import Table
from generator.read.formats.cells.text_file import ROW_LIMIT
from generator.read.tables.csv_file import read_csv
from generator.read.tables.table_reader import TableReader
from tests.support.readers.fields import field_of, schema_of

pytestmark = pytest.mark.slow

SCHEMA = schema_of(
    field_of("string", {"required": True}, name="号"),
    field_of("date", {}, name="日期"),
    field_of("number", {}, name="金额", step="0.01"),
    key=("号",),
)
HEADER = "号,日期,金额"


def read(text: str) -> tuple[Table, list[Finding]]:
    """Return the table in a CSV text and what is wrong with it."""
    return read_csv(text.encode(), "a.csv", TableReader(SCHEMA))


def test_a_table_with_more_rows_than_are_read_is_refused_in_quotes_or_not():
    rows = "".join(f"{number},,\n" for number in range(ROW_LIMIT))

    results = [read(f"{header}\n{rows}")[1] for header in (HEADER, '"号",日期,金额')]

    assert [[finding.code for finding in findings] for findings in results] == [["rows-too-many"]] * 2
    assert not read(f"{HEADER}\n{rows.partition(chr(10))[2]}")[1]
