"""Small ledgers and lists, and the cells that are imported from them."""

from __future__ import annotations

from typing import Any

from generator.core.values.reading import Reading
from generator.importer.import_results import ImportReport
from generator.importer.reports.import_readings import add_readings
from tests.support.counties import sample_config
from tests.support.importer.making import xlsx
from tests.support.importer.outcomes import errors, put
from tests.support.sample import AS_OF

# 石桥村's collective had 130,396.47 in the bank at the end of September.
LEDGER = "石桥村村集体2026年10月银行存款收支公开表"
LIST = "石桥村2026年第四季度耕地地力保护补贴公示表"
PLAIN = ("日期|摘要|收入|支出", "10-09|收堰塘承包费|6000|", "10-12|付水泥款||1500", "10-20|付保洁工资||1600")


def cell(text: str) -> Any:
    if text[:3] == "10-":
        return f"2026-{text}"
    return float(text) if text.lstrip("-").replace(".", "", 1).isdigit() else text or None


def sheet(*rows: str, **wishes: Any) -> ImportReport:
    """Return what becomes of a sheet whose rows are written with bars between their cells."""
    return put(("表.xlsx", xlsx([[cell(text) for text in row.split("|")] for row in rows])), **wishes)


def column(report: ImportReport, name: str) -> list[str]:
    assert errors(report) == []
    return [row[name] for row in report.placed[0].rows()]


def reading_in(report: ImportReport) -> Reading:
    """Return the reading of the first imported table."""
    add_readings(report, sample_config(), AS_OF)
    assert report.placed[0].reading is not None
    return report.placed[0].reading


def hint(report: ImportReport) -> str:
    return next(finding.finding.hint for _file, finding in report.all_findings() if finding.finding.is_error)
