"""Importing again: a sheet says nothing of receipts, and its rows keep what they had."""

from __future__ import annotations

import csv
from pathlib import Path

import pytest

from generator.core.config.county_config import load_config
from generator.core.values.receipt import Receipt
from generator.importer.import_options import ImportOptions
from generator.importer.import_results import ImportedTable, ImportReport
from generator.importer.import_tables import import_tables
from generator.importer.recognise.table_identity import GivenIdentity
from generator.importer.staging.import_target import ImportState
from tests.support.counties import AS_OF, county_at, written
from tests.support.importer.making import xlsx
from tests.support.receipts import LEDGER, named_in_ledger, spot_in

RECEIPT = Receipt("路灯发票", "4d" * 32)


def sheet_of(root: Path) -> list[list[str | None]]:
    """Return the ledger as a clerk's sheet: without the column that no clerk has."""
    with (root / LEDGER).open(encoding="utf-8", newline="") as file:
        rows = list(csv.reader(file))
    width = rows[0].index("票据") if "票据" in rows[0] else len(rows[0])
    return [["溪口村2026年2月财务收支"], *([cell or None for cell in row[:width]] for row in rows)]


def imported(root: Path, rows: list[list[str | None]], **wishes: bool) -> tuple[ImportedTable, ImportReport]:
    given = GivenIdentity("finance", spot_in(root).village)
    report = import_tables(
        [("二月.xlsx", xlsx(rows))], load_config(root), ImportOptions(given, replaces=True, **wishes), AS_OF
    )
    assert len(report.placed) == 1, report.all_findings()
    return report.placed[0], report


def codes(report: ImportReport) -> list[str]:
    codes = [finding.finding.code for _file, finding in report.all_findings()]
    return [code for code in codes if code.startswith("sheet-receipts")]


@pytest.fixture
def root(tmp_path: Path) -> Path:
    root = county_at(tmp_path)
    named_in_ledger(root, 4, RECEIPT)
    return root


def test_a_row_that_is_added_leaves_the_receipts_where_they_were(root: Path):
    rows = sheet_of(root)
    rows.append(
        ["006", "2026-02-25", "记-004", "付水费", "村集体", "现金", "水电费", None, "10.00", "140.00"]
    )

    imported_table, report = imported(root, rows)

    lines = (root / LEDGER).read_text(encoding="utf-8").splitlines()
    assert (imported_table.state, codes(report)) == (ImportState.REPLACED, [])
    assert lines[0].endswith(",票据")
    assert [line.rpartition(",")[2] for line in lines[1:]] == [
        "",
        "",
        "",
        f"路灯发票 sha256:{'4d' * 32}",
        "",
        "",
    ]


def test_a_row_that_is_gone_is_reported(root: Path):
    rows = [row for row in sheet_of(root) if row[0] != "004"]

    imported_table, report = imported(root, rows)

    assert (imported_table.state, codes(report)) == (ImportState.REPLACED, ["sheet-receipts-gone"])
    assert "sha256" not in (root / LEDGER).read_text(encoding="utf-8")


def test_a_row_that_is_no_longer_the_same_payment_is_reported(root: Path):
    rows = sheet_of(root)
    rows[5][3] = "修五组水渠"

    _imported, report = imported(root, rows)

    assert codes(report) == ["sheet-receipts-moved"]
    (finding,) = [
        cell_finding
        for _file, cell_finding in report.all_findings()
        if cell_finding.finding.code == "sheet-receipts-moved"
    ]
    assert "摘要" in finding.finding.message
    assert f"sha256:{'4d' * 32}" in (root / LEDGER).read_text(encoding="utf-8")


def test_a_table_that_cannot_be_read_is_not_replaced_while_it_names_receipts(root: Path):
    text = (root / LEDGER).read_text(encoding="utf-8")
    rows = sheet_of(root)
    written(root, LEDGER, text.replace("摘要", "何事", 1))

    imported_table, report = imported(root, rows)

    assert (imported_table.state, codes(report)) == (ImportState.HELD, ["sheet-receipts-unread"])
    assert (root / LEDGER).read_text(encoding="utf-8") == text.replace("摘要", "何事", 1)
