"""A sheet with income beside expenses is stored in date order, and its findings cite its own cells."""

from __future__ import annotations

import json
from decimal import Decimal

from generator.importer.import_results import ImportReport
from generator.importer.reports.import_report import report_facts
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
GROUP = """石桥村一组2026年10月现金收支
日期,摘要,收入,支出,结余
2026-10-01,上月结余,,,5000
2026-10-18,付抽水电费,,400,4600
"""


def with_group(sheet: str) -> ImportReport:
    return put(("一组.csv", GROUP.encode()), ("村.csv", (TITLE + sheet).encode()))


def stored(report: ImportReport) -> list[tuple[str, str]]:
    """Return the day and the stored balance of each entry that is not the group's."""
    rows = (line.split(",") for line in report.placed[0].file_content().decode().splitlines()[1:])
    return [(row[1][-2:], row[9]) for row in rows if row[4] != "一组" and (row[7] or row[8])]


def test_beside_a_sheet_with_balances_it_is_sorted_and_keeps_only_its_stated_closing():
    assert stored(with_group(SIDES)) == [("06", ""), ("12", ""), ("21", "128576.47")]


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


def test_a_message_about_joined_sheets_cites_the_rows_of_the_clerks_sheet():
    sheet = "日期,摘要,收入,支出,结余\n\n\n\n\n10.1,上月结转,,,130396.47\n10.6,电费,,250,130000\n"
    (error,) = (
        cell_finding.finding
        for _file, cell_finding in with_group(sheet).all_findings()
        if cell_finding.finding.is_error
    )

    assert (error.place.line, error.facts["line"]) == (8, 7)


def test_a_printed_finding_cites_no_column_that_the_sheet_lacks():
    report = put(("村.csv", (TITLE + "日期,摘要,收入,支出\n10.6,那件事,,250\n").encode()))

    notes = json.loads(json.dumps(report_facts(report)))["filled"]

    assert [note["cell"] for note in notes if note["code"] == "sheet-category-unsure"] == ["3"]
