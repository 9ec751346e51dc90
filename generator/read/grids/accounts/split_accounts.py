"""Splits a ledger of cash and bank into its accounts, for committed files and for the importer."""

from __future__ import annotations

from generator.read.formats.cells.grid import Grid
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.grids.accounts.account_columns import heading_of_accounts, split_by_columns
from generator.read.grids.accounts.account_sheet import AccountSheet
from generator.read.grids.accounts.opening_rows import split_by_openings
from generator.read.grids.columns.column_contents import figure_in
from generator.read.grids.heading.header_rows import Heading, heading_at
from generator.read.grids.heading.split_tables import SheetTable
from generator.read.grids.layouts.split_amounts import split_between_accounts
from generator.read.grids.table_reading import TableReading


def account_headings(grid: Grid, vocabulary: Vocabulary) -> list[Heading]:
    """Return the headers with columns for several accounts. A printed ledger has one on every page."""
    heading = heading_of_accounts(grid, vocabulary)
    if heading is None:
        return []
    starts = [row for row, cells in enumerate(grid.rows) if cells == grid.rows[heading.row]]
    return [page for row in starts if (page := heading_at(grid, row, heading.depth))]


def split_accounts(grid: Grid, table: SheetTable, vocabulary: Vocabulary) -> list[AccountSheet]:
    """Return the sheets to read in place of ``table``; nothing for an ordinary table. Raises TextProblem."""
    return split_by_columns(grid, table, vocabulary) or split_by_openings(grid, table, vocabulary)


def finish_account(reading: TableReading, sheet: AccountSheet) -> None:
    """Add to the reading of one account's ``sheet`` what depends on there being other accounts."""
    if not sheet.account:
        return
    reading.rows.findings += split_between_accounts(reading, sheet.foreign_amounts)
    claims = reading.rows.claims
    for index, claim in enumerate(claims):
        # A total or balance in this account's columns is its own. One in a title or note may be about all.
        if figure_in(reading.filled.rows[claim.row][claim.column]) is not None:
            claims[index] = claim._replace(label=sheet.account)
