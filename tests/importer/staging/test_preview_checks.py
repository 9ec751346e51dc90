"""A finding about the file that an import would store is reported in the clerk's own sheet."""

from __future__ import annotations

from generator.core.values.finding import Finding, Place
from generator.importer.staging.preview_checks import locate_in_sheet
from tests.support.importer.outcomes import put

JOURNAL = """石桥村村集体2026年10月银行存款日记账
日期,摘要,收入,支出
2026-10-09,收承包费,600,
2026-10-12,付电费,,100
"""


def test_a_line_of_the_stored_file_becomes_a_cell_of_the_sheet():
    (table,) = put(("账.csv", JOURNAL.encode())).placed
    # The stored file has no title, so its third line is the sheet's fourth row.
    finding = Finding.of("row-unread", Place(table.target.display_path, line=3, column="支出"))

    (located,) = locate_in_sheet([finding], table.draft)

    assert located.cell == "D4"
    assert located.finding.place.line == 4
