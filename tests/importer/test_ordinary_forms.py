"""Ordinary ways to write a ledger are read, or get one question, whether committed or imported."""

from __future__ import annotations

import hashlib
from datetime import UTC, date, datetime
from pathlib import Path

import pytest

from generator.core.config.county_config import load_config
from generator.core.values.publication_log import NAME, START, LogEntry, LogKind
from generator.core.values.resource import Resource
from generator.importer.import_options import ImportOptions
from generator.importer.import_results import ImportReport
from generator.importer.import_tables import import_tables
from generator.importer.recognise.table_identity import GivenIdentity
from generator.importer.reports.import_report import findings_to_print
from generator.read.folders.find_files import walk_county
from tests.support.importer import sheets
from tests.support.pages.drawing import SmallCounty

TODAY = date(2027, 1, 15)
HEAD = "日期,摘要,收入,支出\n"
OPENING = "2026-11-01,上月结转,5000,\n"
ENTRIES = "2026-11-03,收鱼塘租金,800,\n2026-11-09,付修水渠款,,300\n"
LATE_OPENING = HEAD + ENTRIES + "2026-11-12,上月结转,5000,\n2026-11-20,付电费,,45\n"
REFERENCES = (
    "id,date,description,income,expense\nF-001,2026-11-03,Hall hire,800,\nF-002,2026-11-09,Fence,,300\n"
)


@pytest.fixture
def county(tmp_path: Path) -> SmallCounty:
    return SmallCounty(tmp_path)


def imported(county: SmallCounty, files: dict[str, str], *, writes: bool = False) -> ImportReport:
    config = load_config(county.root)
    village = next(village for village in walk_county(config).villages if village.slug == "liuhe")
    options = ImportOptions(asked=GivenIdentity(item="finance", village=village), writes=writes)
    return import_tables([(name, text.encode()) for name, text in files.items()], config, options, TODAY)


def printed(report: ImportReport) -> list[str]:
    findings = (cell_finding.finding for _file, cell_finding in findings_to_print(report))
    return [finding.code for finding in findings if finding.code != "publication-missing"]


def committed(county: SmallCounty, text: str) -> Resource:
    county.put("finance/2026-11.csv", text)
    return county.book(TODAY).checked_village.package.of_item("finance")[-1]


# Each ledger, with one column and the cells that both workflows must read in it.
READ = {
    "own references": (REFERENCES, "凭证号", ["F-001", "F-002"]),
    "references beside vouchers": (
        "id,date,voucher,description,income,expense\nA-7,2026-11-03,V1,Hall hire,800,\n",
        "凭证号",
        ["V1"],
    ),
    "an opening that is only written last": (
        HEAD + ENTRIES + OPENING,
        "结余",
        ["5000.00", "5800.00", "5500.00"],
    ),
}


@pytest.mark.parametrize("name", READ)
def test_an_ordinary_form_is_read_alike_in_both_workflows(county: SmallCounty, name: str):
    text, column, cells = READ[name]

    assert sheets.column(imported(county, {"2026-11.csv": text}), column) == cells
    ledger = committed(county, text)
    assert (list(ledger.errors), list(ledger.table.texts[column])) == ([], cells)


def test_an_unclear_form_gets_one_question_in_both_workflows(county: SmallCounty):
    text = LATE_OPENING
    code = "sheet-opening-late"
    assert printed(imported(county, {"2026-11.csv": text})) == [code]
    assert [error.code for error in committed(county, text).errors] == [code]


def test_a_ledger_without_dates_is_asked_only_for_them(county: SmallCounty):
    report = imported(county, {"2026-11.csv": "項目,金額,備註\n魚塘租金,800,\n修水渠,300,現金\n"})

    assert printed(report) == ["sheet-column-missing"]


def test_a_published_ledger_with_a_late_opening_stays_on_the_site(county: SmallCounty):
    folder = "content/yunxi/liuhe"
    changes = {f"{folder}/finance/2026-11.csv": hashlib.sha256(LATE_OPENING.encode()).hexdigest()}
    shown = {folder: {".": "reader=3", "finance/2026-11.csv": "rules=a"}}
    moment = datetime(2026, 12, 5, tzinfo=UTC)
    entry = LogEntry(1, START, LogKind.PUBLICATION, moment, TODAY, "0.6.0", START, changes, shown=shown)
    county.write(NAME, entry.line() + b"\n")

    ledger = committed(county, LATE_OPENING)

    assert not ledger.is_held_back
    assert "shown-error" in [finding.code for finding in ledger.findings]


def test_an_import_that_skips_a_month_is_written(county: SmallCounty):
    county.put("finance/2026-09.csv", (HEAD + OPENING).replace("-11-", "-09-"))

    report = imported(county, {"2026-11.csv": HEAD + OPENING + ENTRIES}, writes=True)

    assert printed(report) == []
    assert report.placed[0].target.path.is_file()


def test_a_month_that_waits_for_a_refused_one_does_not_call_it_missing(county: SmallCounty):
    october = (HEAD + OPENING + ENTRIES).replace("-11-", "-10-")
    county.put("finance/2026-10.csv", october)
    files = {"2026-10.csv": october.replace("鱼塘", "门面"), "2026-11.csv": HEAD + ENTRIES}

    assert printed(imported(county, files)) == ["sheet-differs", "sheet-period-waiting"]
