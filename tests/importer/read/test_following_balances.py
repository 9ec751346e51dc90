"""After an amount is edited, the closing balance is asked for once, and no row is blamed."""

from __future__ import annotations

import pytest

from generator.importer.import_results import ImportReport
from tests.support.importer.outcomes import errors, put
from tests.support.importer.sheets import LEDGER

OPENING = "2026-10-01,上月结转,,,130396.47"
BALANCED = (OPENING, "2026-10-09,付电费,,120,130276.47", "2026-10-12,付水费,,80,130196.47")
PLAIN = (OPENING, "2026-10-09,付电费,,120,", "2026-10-12,付水费,,80,")
CLOSING = ",本月结余,,,130196.47"


def edited(rows: tuple[str, ...], **cells: str) -> ImportReport:
    content = "\n".join((LEDGER, "日期,摘要,收入,支出,结余", *rows)).encode()
    return put(("账.csv", content), cell_edits={("账.csv", "账", cell): text for cell, text in cells.items()})


def closings_asked_for(report: ImportReport) -> list[str]:
    return [located.cell for _file, located in report.all_findings() if "is_closing" in located.finding.facts]


@pytest.mark.parametrize(
    ("rows", "cell"),
    [
        (BALANCED, "E5"),
        ((*PLAIN, CLOSING), "E6"),
        ((*PLAIN[:2], BALANCED[2]), "E5"),
        ((*BALANCED, CLOSING), "E6"),
        ((*BALANCED, ",本月合计,,,130196.47", CLOSING), "E7"),
    ],
)
def test_the_closing_balance_is_asked_for_once(rows: tuple[str, ...], cell: str):
    report = edited(rows, D4="210")

    assert errors(report) == [f"{cell}:sheet-total-balance"]
    assert closings_asked_for(report) == [cell]
    assert errors(edited(rows, D4="210", **{cell: "130106.47"})) == []


def test_a_last_balance_is_the_closing_balance_where_the_opening_is_not_written():
    assert closings_asked_for(edited((PLAIN[1], BALANCED[2]), D3="210")) == ["E4"]


def test_a_closing_balance_that_was_wrong_before_stays_an_ordinary_error():
    report = edited((*PLAIN, ",本月结余,,,130197.47"), D4="210")

    assert (errors(report), closings_asked_for(report)) == (["E6:sheet-total-balance"], [])
