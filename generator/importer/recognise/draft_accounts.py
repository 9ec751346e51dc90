"""Converts a table that holds both cash and bank into one draft for each account.

The drafts are joined later, just like those of a cash book and a bank book on two sheets.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from generator.importer.dispositions.cell_dispositions import merged_dispositions
from generator.importer.recognise.draft_table import RecognisedWorkbook, draft_table, rows_of
from generator.importer.recognise.import_context import SheetContext
from generator.importer.recognise.parsed_table import ParsedTable
from generator.read.formats.cells.grid import Grid
from generator.read.grids.accounts.account_sheet import AccountSheet
from generator.read.grids.heading.split_tables import SheetTable


def draft_accounts(
    grid: Grid,
    accounts: Sequence[AccountSheet],
    tables: Sequence[SheetTable],
    location: tuple[str, str],
    sheet: SheetContext,
    result: RecognisedWorkbook,
) -> None:
    """Add the drafts of one table's ``accounts`` to ``result``; raises UnidentifiedTableError.

    ``location`` is the item's name and the slug.
    """
    drafts: list[ParsedTable] = []
    findings = []
    dispositions = []
    for account in accounts:
        # Earlier tables of the workbook may give the opening balance.
        of_account = RecognisedWorkbook(drafts=list(result.drafts))
        draft_table(account, tables, location, sheet, of_account)
        drafts += of_account.drafts[len(result.drafts) :]
        findings += of_account.findings
        dispositions.append((account.grid, of_account.dispositions))
        result.skipped += of_account.skipped

    if any(draft.records for draft in drafts):
        # An account may have no rows in this period. Only its other errors are reported.
        findings += (finding for draft in drafts if not draft.records for finding in draft.findings)
        findings = [
            finding
            for finding in findings
            if finding.finding.is_error and finding.finding.code != "rows-missing"
        ]
        drafts = [draft for draft in drafts if draft.records]
    else:
        drafts = drafts[:1]
    result.drafts += _without_repetitions(drafts)
    result.findings += findings
    result.dispositions += merged_dispositions(grid, rows_of(accounts[0].table), dispositions)


def _without_repetitions(drafts: Sequence[ParsedTable]) -> Iterator[ParsedTable]:
    """Yield the drafts so that the cells which all accounts share, such as titles, are reported once."""
    for index, draft in enumerate(drafts):
        earlier = drafts[:index]
        same_record = (
            table for table in earlier if (table.village, table.period) == (draft.village, draft.period)
        )
        reported = [finding for table in same_record for finding in table.findings]
        skipped = [cells for table in earlier for cells in table.skipped]
        yield replace(
            draft,
            findings=tuple(finding for finding in draft.findings if finding not in reported),
            skipped=tuple(cells for cells in draft.skipped if cells not in skipped),
        )
