"""A cash book, and the lines that are imported from it."""

from __future__ import annotations

from generator.importer.import_results import ImportReport

BOOK = "石桥村村集体2026年10月银行存款日记账"
PLAIN = "日期|摘要|收入|支出"


def lines(report: ImportReport, code: str) -> list[int | None]:
    return [r.finding.place.line for _file, r in report.all_findings() if r.finding.code == code]
