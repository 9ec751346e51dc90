"""Tables whose columns are recognised by their contents."""

from __future__ import annotations

from collections.abc import Sequence

from generator.core.values.column_mapping import ColumnMapping
from generator.importer.import_results import ImportReport
from tests.support.importer.making import xlsx
from tests.support.importer.outcomes import errors, put

LIST = "石桥村2026年第四季度高龄津贴发放花名册"
LAND = "石桥村2026年第四季度耕地地力保护补贴公示表"
ASSETS = "石桥村股份经济合作社2026年固定资产台账"


def rows_of(sheet: str) -> list[list[str | None]]:
    """Return the rows of a sheet written as "a,b;c,d"."""
    return [[cell or None for cell in line.split(",")] for line in sheet.split(";")]


def imported(title: str, sheet: str, merges: Sequence[str] = (), **answers: str) -> ImportReport:
    content = xlsx([[title], *rows_of(sheet)], merges=merges)
    return put(("表.xlsx", content), confirmed=ColumnMapping(answers))


def column(report: ImportReport, name: str) -> list[str]:
    return [record.cells[name] for imported in report.placed for record in imported.draft.records]


def stops(report: ImportReport) -> list[str]:
    return [error for error in errors(report) if ":seal-" not in error]
