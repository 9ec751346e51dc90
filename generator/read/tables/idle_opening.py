"""Gives a ledger without entries a row for the balance that its title states."""

from __future__ import annotations

from generator.core.values.period import Period
from generator.read.formats.cells.amounts import written
from generator.read.formats.cells.grid import Grid
from generator.read.formats.cells.normalise_label import readable_label
from generator.read.formats.cells.row_words import Role
from generator.read.grids.accounts.account_sheet import OPENING_LABEL
from generator.read.grids.row_data.claim import Claim
from generator.read.grids.row_data.row_records import Record
from generator.read.grids.schema_roles import opening_categories
from generator.read.grids.table_reading import TableReading


def idle_opening(grid: Grid, reading: TableReading, period: Period | None) -> Record | None:
    """Return the opening row of a ledger that has no rows; None if the ledger states no opening balance.

    The row lets the checks compare that balance with the closing balance and with the previous period.
    """
    schema = reading.schema
    columns = schema.ledger_columns
    claim = next((claim for claim in reading.rows.claims if claim.role is Role.OPENING), None)
    if claim is None or period is None or OPENING_LABEL not in opening_categories(schema):
        return None
    cells = {field.name: "" for field in schema.fields}
    cells |= {**reading.book.by_titles, **reading.book.by_layout}
    cells[schema.name_of("date") or ""] = period.start.isoformat()
    cells[schema.name_of("lead") or ""] = _written_label(grid, claim)
    cells[columns.category] = OPENING_LABEL
    cells[columns.balance] = written(claim.amount, schema.field_named(columns.balance)) or f"{claim.amount:f}"
    return Record(cells, claim.row, 0, is_opening=True, has_balance=True, ledger_columns=columns)


def _written_label(grid: Grid, claim: Claim) -> str:
    """Return the words before a stated balance as the file has them, since the claim's are in Chinese."""
    for cell in reversed(grid.rows[claim.row][: claim.column + 1]):
        label = readable_label(cell.text).partition(":")[0]
        if label[:1].isalpha():
            return label
    return claim.label
