"""The codes of an import's findings."""

from __future__ import annotations

from generator.importer.import_results import ImportReport


def codes(report: ImportReport) -> list[str]:
    """Return the findings that the clerk sees as errors or reminders, but that on the day of posting."""
    codes = (finding.finding.code for _file, finding in report.all_findings() if not finding.is_routine)
    return [code for code in codes if code.startswith("sheet-") and code != "sheet-register-open"]
