"""Reads November's ledger after October's, as a commit, as an import, or as version 0.8.0 published it."""

from __future__ import annotations

import hashlib
from datetime import UTC, date, datetime
from pathlib import Path
from typing import Any

from generator.core.config.county_config import load_config
from generator.core.values.publication_log import NAME, START, LogEntry, LogKind
from generator.importer.import_options import ImportOptions
from generator.importer.import_tables import import_tables
from generator.importer.recognise.table_identity import GivenIdentity
from generator.read.tables.row_doubts import NOTE
from tests.support.pages.drawing import VILLAGE, SmallCounty

TODAY = date(2027, 1, 15)
FOLDER = "content/yunxi/liuhe"
# The cells of a table by column, and the codes of its errors.
Outcome = tuple[dict[str, list[Any]], list[str]]


def committed(root: Path, october: str, november: str) -> Outcome:
    county = _county(root, october)
    county.put(_path_of(november), november)
    return last_record(county)


def published(root: Path, october: str, november: str) -> Outcome:
    """Return November as version 0.8.0 published it, with the codes of its errors and public doubts."""
    county = _county(root, october)
    log_as_published(county, {"finance/2026-10.csv": october, _path_of(november): november})
    return last_record(county, NOTE, "shown-doubt")


def imported(root: Path, october: str, november: str) -> Outcome:
    county = _county(root, october)
    asked = GivenIdentity(village=county.book(TODAY).village, item="finance")
    file = (_path_of(november).removeprefix("finance/"), november.encode())
    report = import_tables([file], load_config(root), ImportOptions(asked=asked, writes=False), TODAY)
    findings = (located.finding for _file, located in report.all_findings())
    rows = [row for table in report.placed for row in table.rows()]
    columns = {name: [row[name] for row in rows] for name in (rows[0] if rows else ())}
    return columns, [finding.code for finding in findings if finding.is_error]


def log_as_published(county: SmallCounty, files: dict[str, str]) -> None:
    """Write the village's ``files``, and a log in which version 0.8.0 has published them."""
    changes = {}
    for path, text in files.items():
        county.put(path, text)
        changes[f"{FOLDER}/{path}"] = hashlib.sha256(text.encode()).hexdigest()
    shown = {FOLDER: {".": "reader=5", **dict.fromkeys(files, "rules=a")}}
    moment = datetime(2026, 12, 5, tzinfo=UTC)
    entry = LogEntry(
        1, START, LogKind.PUBLICATION, moment, moment.date(), "0.8.0", START, changes, shown=shown
    )
    county.write(NAME, entry.line() + b"\n")


def last_record(county: SmallCounty, *warnings: str) -> Outcome:
    record = county.book(TODAY).checked_village.package.resources[-1]
    columns = {name: list(cells) for name, cells in record.table.values.items()}
    findings = (finding for finding in record.findings if finding.is_error or finding.code in warnings)
    return columns, [finding.code for finding in findings]


def _county(root: Path, october: str) -> SmallCounty:
    county = SmallCounty(root)
    neighbour = VILLAGE.replace("liuhe", "baiyang").replace("柳河", "白杨").replace("201000", "202000")
    county.write("content/yunxi/baiyang/village.yaml", neighbour)
    county.put("finance/2026-10.csv", october)
    return county


def _path_of(november: str) -> str:
    return "finance/2026-11.yaml" if "entries:" in november else "finance/2026-11.csv"
