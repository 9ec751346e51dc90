"""Importing a sheet, and the findings that come of it."""

from __future__ import annotations

from datetime import date

from generator._internal.formats.cells.header_names import ColumnMapping
from generator._internal.importer.import_results import ImportReport
from generator._internal.importer.import_tables import ImportOptions, import_tables
from tests.support.counties import sample_config


def put(*files: tuple[str, bytes], **wishes: object) -> ImportReport:
    """Return what the files become in the sample county, where nothing is written."""
    options = ImportOptions(writes=False, **wishes)  # type: ignore[arg-type]
    return import_tables(files, sample_config(), options, date(2026, 12, 18))


def errors(report: ImportReport) -> list[str]:
    found = [finding for _file, finding in report.all_findings() if finding.finding.is_error]
    return [f"{finding.cell}:{finding.finding.code}" for finding in found]


def told(report: ImportReport) -> set[str]:
    return {finding.finding.code for _file, finding in (*report.all_findings(), *report.read_back())}


def said(**constants: str) -> ColumnMapping:
    return ColumnMapping(constants=constants)
