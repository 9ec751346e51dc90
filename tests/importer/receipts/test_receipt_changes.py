"""New receipts: put beside the row of their key before a sheet is handed in, and never beside another."""

from __future__ import annotations

import csv
from pathlib import Path

import pytest

from generator.core.config.county_config import load_config
from generator.core.values.period import read_stem
from generator.core.values.receipt import Receipt
from generator.importer.import_options import ImportOptions
from generator.importer.import_results import ImportedTable, ImportReport
from generator.importer.import_tables import import_tables
from generator.importer.receipts.receipt_changes import ReceiptChange
from generator.importer.recognise.table_identity import GivenIdentity
from generator.importer.staging.import_target import ImportState
from tests.support.counties import AS_OF, county_at
from tests.support.receipts import LEDGER, named_in_ledger, spot_in

pytestmark = pytest.mark.slow

OLD, NEW = Receipt("路灯发票", "4d" * 32), Receipt("收据", "5e" * 32)


@pytest.fixture
def root(tmp_path: Path) -> Path:
    return county_at(tmp_path)


def rows_of(root: Path) -> list[dict[str, str]]:
    with (root / LEDGER).open(encoding="utf-8", newline="") as file:
        return list(csv.DictReader(file))


def change(root: Path, row: int, receipt: Receipt = NEW, *, is_taken: bool = False) -> ReceiptChange:
    """Return a change to a row (from 1) as it stands on disk."""
    cells = rows_of(root)[row - 1]
    words = tuple(cells[name] for name in ("日期", "摘要", "收入", "支出"))
    return ReceiptChange(LEDGER, (cells["序号"],), words, receipt, is_taken)


def imported(root: Path, *changes: ReceiptChange) -> tuple[ImportedTable, ImportReport]:
    given = GivenIdentity("finance", spot_in(root).village, read_stem(Path(LEDGER).stem)[0])
    wishes = ImportOptions(given, receipts=changes, replaces=True, writes=False)
    report = import_tables([("二月.csv", (root / LEDGER).read_bytes())], load_config(root), wishes, AS_OF)
    assert len(report.placed) == 1, report.all_findings()
    return report.placed[0], report


def cells_of(placed: ImportedTable) -> list[str]:
    return [row.get("票据", "") for row in placed.rows()]


def codes(report: ImportReport) -> list[str]:
    codes = [finding.finding.code for _file, finding in report.all_findings()]
    return [code for code in codes if code.startswith("sheet-receipts")]


def test_a_receipt_stands_beside_its_row_and_nothing_else_changes(root: Path):
    before = (root / LEDGER).read_text(encoding="utf-8").splitlines()

    imported_table, report = imported(root, change(root, 4))

    lines = imported_table.target.content.decode().splitlines()
    assert (imported_table.state, codes(report)) == (ImportState.REPLACED, [])
    assert [line.rpartition(",")[0] for line in lines] == before
    assert cells_of(imported_table)[3] == f"收据 sha256:{NEW.sha256}"
    assert sum(map(bool, cells_of(imported_table))) == 1


def test_a_receipt_joins_those_that_stand_there_and_is_taken_away_again(root: Path):
    named_in_ledger(root, 4, OLD)

    joined, _report = imported(root, change(root, 4))
    taken, _report = imported(root, change(root, 4, OLD, is_taken=True))

    assert cells_of(joined)[3] == f"路灯发票 sha256:{OLD.sha256}；收据 sha256:{NEW.sha256}"
    assert cells_of(taken)[3] == ""


def test_a_row_that_is_gone_takes_its_receipt_along_and_that_is_reported_once(root: Path):
    gone = ReceiptChange(LEDGER, ("999",), ("x",), NEW)

    imported_table, report = imported(root, gone, change(root, 4, NEW))
    _imported, silent = imported(root, ReceiptChange(LEDGER, ("999",), ("x",), NEW, is_taken=True))

    assert codes(report) == ["sheet-receipts-gone"]
    assert cells_of(imported_table)[3]
    assert codes(silent) == []


def test_a_row_that_says_something_else_now_is_pointed_out(root: Path):
    was = change(root, 4)
    other = ReceiptChange(was.display_path, was.key, (*was.words[:1], "另一笔", *was.words[2:]), NEW)

    _imported, report = imported(root, other)

    (finding,) = [
        cell_finding
        for _f, cell_finding in report.all_findings()
        if cell_finding.finding.code == "sheet-receipts-moved"
    ]
    assert not finding.finding.is_error
    assert was.key[0] in finding.finding.message


def test_a_receipt_of_another_table_is_none_of_this_one(root: Path):
    was = change(root, 4)

    imported_table, report = imported(
        root, ReceiptChange("content/dong/xi/finance/2026-01.csv", was.key, (), NEW)
    )

    assert (imported_table.state, codes(report)) == (ImportState.SAME, [])
