"""Blocks all periods of a sheet if one of them is refused, so that the corrected sheet needs no --replace."""

from __future__ import annotations

from generator.importer.import_options import ImportOptions
from generator.importer.import_results import ImportReport
from generator.importer.staging.import_target import ImportState
from generator.importer.write.borrowed_openings import hold_borrowed_openings
from generator.importer.write.whole_ledgers import incomplete_ledgers


def hold_refused_sheets(report: ImportReport, options: ImportOptions) -> None:
    """Block the rest of each refused sheet, and the ledgers that it may be a part of.

    Where a sheet covers several villages, one village's mistake does not block the others.
    """
    hold_borrowed_openings(report)
    while _hold_other_periods(report, options):
        hold_borrowed_openings(report)


def _hold_other_periods(report: ImportReport, options: ImportOptions) -> bool:
    """Block the tables that share a sheet or a ledger with a refused one; return whether there were any."""
    refused = {
        (table.draft.village, table.draft.item.name, sheet)
        for table in report.placed
        if not table.is_sound
        for sheet in table.sheets
    }
    refused |= {
        (table.draft.village, table.draft.item.name, sheet)
        for table in incomplete_ledgers(report, options)
        for sheet in table.sheets
    }
    others = [
        table
        for table in report.placed
        if table.state in (ImportState.NEW, ImportState.REPLACED)
        and any((table.draft.village, table.draft.item.name, sheet) in refused for sheet in table.sheets)
    ]
    # The stored tables whose balances would have followed depend on all of the village's new tables.
    followed = {table.draft.village for table in others} & {table.draft.village for table in report.following}
    others += (
        table
        for table in report.placed
        if table.draft.village in followed and table.state in (ImportState.NEW, ImportState.REPLACED)
    )
    report.following[:] = [table for table in report.following if table.draft.village not in followed]
    for table in others:
        table.hold()
    for empty in report.nothing:
        if (empty.draft.village, empty.draft.item.name, (empty.file, empty.draft.sheet)) in refused:
            empty.is_registered = False
    return bool(others)
