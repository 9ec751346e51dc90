"""A sheet with income beside expenses is stored in date order, and its findings cite its own cells."""

from __future__ import annotations

from decimal import Decimal

from generator.importer.import_results import ImportReport
from tests.support.importer.outcomes import errors, put
from tests.support.readers.committing import committed, errors_of

# The sample's bank account closes September with 130396.47.
TITLE = "石桥村村集体2026年10月银行收支\n"
SIDES = """收入,,,支出,,
日期,摘要,金额,日期,摘要,金额
10.21,存款利息,30,10.6,电费,250
,,,10.12,保洁员工资,1600
,上月结余,130396.47,,本月结余,128576.47
"""
WITH_ROW_BALANCES = """日期,收入项目,收入金额,日期,支出项目,支出金额,结余
10.21,存款利息,30,10.6,电费,250,130176.47
10.22,堰塘承包费,100,10.12,保洁员工资,1600,128676.47
"""


def stored(report: ImportReport) -> list[tuple[str, str]]:
    """Return the day and the stored balance of each entry that is not the group's."""
    rows = (line.split(",") for line in report.placed[0].file_content().decode().splitlines()[1:])
    return [(row[1][-2:], row[9]) for row in rows if row[4] != "一组" and (row[7] or row[8])]


def test_balances_that_follow_the_rows_are_not_stored_as_those_of_entries():
    report = put(("村.csv", (TITLE + WITH_ROW_BALANCES).encode()))

    assert errors(report) == []
    assert stored(report) == [("06", ""), ("12", ""), ("21", ""), ("22", "128676.47")]


def test_a_committed_sheet_with_such_balances_gets_those_of_its_dates():
    record = committed(TITLE + WITH_ROW_BALANCES)
    expected = ["130146.47", "128546.47", "128576.47", "128676.47"]

    assert errors_of(record) == []
    assert list(record.table.column("结余")) == list(map(Decimal, expected))


def test_a_finding_cites_its_own_side_of_a_shared_row():
    report = put(("村.csv", (TITLE + SIDES.replace("10.6,", "2026-09-06,")).encode()))

    assert [
        cell_finding.cell
        for _file, cell_finding in report.all_findings()
        if cell_finding.finding.code == "date-outside"
    ] == ["D4"]
