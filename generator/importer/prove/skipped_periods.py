"""Warns when an imported ledger does not follow the village's previous one."""

from __future__ import annotations

from generator.check.arithmetic.continuity import first_gap
from generator.check.calendar.obligations import nil_lines
from generator.core.values.finding import Finding, Place
from generator.core.values.period import Period, read_stem
from generator.importer.import_run import ImportRun
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.staging.import_target import ImportState
from generator.read.grids.cell_findings import CellFinding


def note_skipped_periods(run: ImportRun) -> None:
    """Add a warning to each new ledger that comes after a missing period."""
    for table in run.report.placed:
        if not table.draft.item.is_ledger or table.state != ImportState.NEW:
            continue
        # The checks name the missing period themselves if the ledger has no balance without it.
        if any(cell_finding.finding.code == "balance-gap" for cell_finding in table.findings):
            continue
        if skipped := _skipped_period(table.draft, run):
            finding = Finding.of("sheet-period-skipped", Place(table.file), period=skipped.title)
            table.findings.append(CellFinding(finding, table.draft.sheet))


def _skipped_period(draft: ParsedTable, run: ImportRun) -> Period | None:
    """Return the first period before ``draft`` that is not stored, imported or declared to be empty."""
    package = run.full_package(draft.village)
    periods = [ledger.period for ledger in package.of_item(draft.item.name)]
    imported = [table.draft for table in run.report.placed]
    imported += (empty.draft for empty in run.report.nothing)
    for other in imported:
        if (other.village, other.item.name) == (draft.village, draft.item.name):
            periods.append(other.period)
    earlier = [period for period in periods if period.start < draft.period.start]
    if not earlier:
        return None
    nil = frozenset(read_stem(line.stem) for line in nil_lines(package, draft.item.name))
    return first_gap(max(earlier, key=lambda period: period.end), draft.period, nil, draft.slug)
