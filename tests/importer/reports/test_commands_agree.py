"""``import``, ``check`` and the commit hook give one verdict on a file."""

from __future__ import annotations

import shutil
from datetime import date
from pathlib import Path

import pytest

from generator.check.reports.county_check import check_county
from generator.core.config.county_config import load_config
from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.resource import Resource
from generator.importer.import_options import ImportOptions
from generator.importer.import_results import ImportReport
from generator.importer.import_tables import import_tables
from generator.importer.reports.unused_options import UnusedOptions
from generator.read.formats.cells.row_words import Role
from tests.support.counties import county_at, lean, verdict_on, written

pytestmark = pytest.mark.slow

FOLDER = "content/dong/xi/finance"
DAY = date(2026, 3, 1)
HEADER = "日期,摘要,收入,支出"
OPENING = "01-01,上月结转,310,"


@pytest.fixture
def root(tmp_path: Path) -> Path:
    county = lean(county_at(tmp_path))
    shutil.rmtree(county / FOLDER)
    return county


def imported(root: Path, rows: list[str], /, header: str = HEADER, **options) -> ImportReport:
    sheet = "\n".join(["溪口村财务收支", header, *(f"2025-{row}" for row in rows)])
    return import_tables([("账.csv", sheet.encode())], load_config(root), ImportOptions(**options), DAY)


def ledgers(root: Path) -> list[Resource]:
    return list(verdict_on(root).checked_villages["xi"].package.of_item("finance"))


def test_the_record_keeps_an_answer_without_stating_a_balance(root):
    rows = [OPENING, "01-03,Paint,,10", "02-09,Road,,300"]
    answer = {("账.csv", "", str(5)): Role.ENTRY}

    imported(root, rows, rows=answer)

    stored = ledgers(root)
    assert sum(len(resource.table) for resource in stored) == len(rows)
    assert {(resource.findings, resource.table.balances.states_closing) for resource in stored} == {
        ((), False)
    }
    assert {table.state for table in imported(root, rows, rows=answer).placed} == {"same"}


def test_an_opening_in_the_title_does_not_become_a_stated_closing(root):
    imported(root, ["01-03,Paint,,10"], f"上月结余：310元\n{HEADER}")

    (ledger,) = ledgers(root)
    assert (ledger.table.column("结余")[-1], ledger.table.balances.states_closing) == (300, False)


def test_a_refused_sheet_writes_none_of_its_months(root):
    rows = ["01-01,上月结转,,,310", "01-03,买纸,,10,300", "02-03,买笔,,20,280", "02-04,买墨,,5,999"]

    report = imported(root, rows, f"{HEADER},余额")

    assert [table.state for table in report.placed] == ["held", "held"]
    assert not (root / FOLDER).exists()


def test_only_the_options_that_match_nothing_get_a_warning(root):
    columns = {"摘要": "description", "Purpose": "description", "x": "nothing"}
    mapping = ColumnMapping(
        columns, {("类别", "修桥"): "工程建设"}, {"账户": "银行", "支出": "1", "颜色": "红"}
    )
    unused = UnusedOptions(ImportOptions(confirmed=mapping), ["--keep"])

    unused.note(imported(root, [f"{OPENING},", "01-03,买纸,,10,"], f"{HEADER},x", confirmed=mapping))

    assert {cell_finding.finding.code for _file, cell_finding in unused.findings()} == {"sheet-option-unused"}
    assert [cell_finding.finding.facts["option"] for _file, cell_finding in unused.findings()] == [
        "--map Purpose=description",
        "--map x=nothing",
        "--map 类别:修桥",
        "--set 支出",
        "--set 颜色",
        "--keep",
    ]


def test_check_reports_a_named_file_that_the_hook_would_refuse(root):
    path = "content/dong/xi/subsidy/2026.csv"
    written(root, path, "name,scheme,amount\nOak Trust,Grant,500\n")

    findings = check_county(root, as_of=DAY, workers=1, below=[path]).findings

    assert [finding.code for finding in findings if finding.is_error] == ["private-unread-file"]
