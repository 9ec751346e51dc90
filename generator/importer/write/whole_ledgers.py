"""Finds the imported ledgers whose other entries may be in a refused sheet.

Written alone, a list of expenses would publish months in which no money came in.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from generator.core.values.village import Village
from generator.importer.import_options import ImportOptions
from generator.importer.import_results import ImportedTable, ImportReport
from generator.importer.recognise.join_tables import filled_sides
from generator.read.grids.cell_findings import CellFinding


def incomplete_ledgers(report: ImportReport, options: ImportOptions) -> Iterator[ImportedTable]:
    """Yield the months of each ledger of ``report`` that a refused sheet belongs to, or may belong to."""
    ledgers: dict[tuple[Village, str], list[ImportedTable]] = {}
    for table in report.placed:
        if table.draft.item.is_ledger:
            ledgers.setdefault((table.draft.village, table.draft.item.name), []).append(table)
    troubled = {table.draft.village for table in report.placed if not table.is_sound}
    unread = _errors_of_unread_sheets(report)
    has_unknown_sheet = any(not error.covers for error in unread)
    proposed = {place for _file, finding in report.findings for place in finding.covers}
    is_archive = any(given.outer_folders is not None for given in options.files.values())
    for (village, item), months in ledgers.items():
        waiting = {period for slug, period in proposed if slug == village.slug}
        is_asked_for = (options.asked.village, options.asked.item) == (village, item)
        has_refused_part = waiting or (unread and is_asked_for) or not all(month.is_sound for month in months)
        # The item of a refused sheet is a guess: a list of gifts may be the income of a list of expenses.
        may_lack_side = (waiting or has_unknown_sheet or village in troubled) and _is_one_sided(months)
        if may_lack_side:
            yield from months
        elif is_archive:
            # A folder has the books of many years, which are taken in as far as they are right.
            yield from (table for table in months if table.draft.period.text in waiting)
        elif has_refused_part:
            yield from months


def _errors_of_unread_sheets(report: ImportReport) -> list[CellFinding]:
    """Return the errors of the files and sheets that gave no table."""
    read = {(file, name) for table in report.placed for file, sheet in table.sheets for name in (sheet, "")}
    return [
        finding
        for file, finding in report.findings
        if finding.finding.is_error and (file, finding.sheet) not in read
    ]


def _is_one_sided(months: Sequence[ImportedTable]) -> bool:
    """Return whether a ledger has only income or only expenses, and no balance shows that to be all."""
    sides = {side for table in months for side in filled_sides(table.draft)}
    has_balance = any(record.has_balance for table in months for record in table.draft.records)
    return len(sides) == 1 and not has_balance
