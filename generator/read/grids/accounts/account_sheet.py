"""Cuts one account's rows out of a sheet, so that they can be read and checked like an ordinary ledger."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import NamedTuple

from generator.core.values.item import TableSchema
from generator.read.formats.cells.grid import BLANK, Cell, Grid
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.formats.cells.row_words import names_only_a_balance
from generator.read.grids.columns.column_contents import figure_in
from generator.read.grids.heading.header_rows import Heading, HeadingLabel
from generator.read.grids.heading.row_kinds import total_word
from generator.read.grids.heading.split_tables import SheetTable
from generator.read.grids.layouts.ditto_marks import DITTO_MARKS
from generator.read.grids.schema_roles import is_ledger

MONEY_ROLES = ("income", "expense", "balance")
OPENING_LABEL = "上月结转"
CLOSING_LABEL = "本月结余"


class AccountSheet(NamedTuple):
    """A table whose rows all belong to ``account``, unless that is "". Cells keep their positions."""

    grid: Grid
    table: SheetTable
    account: str = ""
    # The texts that were removed from the other accounts' income and expense columns, by row and column.
    foreign_amounts: Mapping[tuple[int, int], str] = {}
    # Whether the balances of several accounts were added up, so that the rows belong to no single one.
    is_added_up: bool = False
    # The rows that another account proves to be entries.
    proved_entries: frozenset[int] = frozenset()

    @property
    def layout_account(self) -> str | None:
        """Return what the layout says of the rows' account, in the form that ``Answers`` describes."""
        return self.account if self.account or self.is_added_up else None


def account_names(schema: TableSchema) -> list[str]:
    """Return the accounts that a ledger's schema allows, such as 现金 (cash) and 银行 (bank)."""
    name = schema.name_of("account")
    if name is None or not is_ledger(schema):
        return []
    return list(schema.field_named(name).constraints.get("enum", ()))


def role_of(label: HeadingLabel, vocabulary: Vocabulary) -> str:
    """Return the role of the field that a heading names, or ""."""
    field = vocabulary.field_of(label.upper, label.lower)
    return field.role if field else ""


def columns_by_role(heading: Heading, vocabulary: Vocabulary) -> dict[str, int]:
    """Return the index of the first column with each role."""
    return {role_of(label, vocabulary): label.column for label in reversed(heading.labels)}


def without_rows(sheet: AccountSheet, rows: Collection[int], vocabulary: Vocabulary) -> AccountSheet:
    """Blank the ``rows`` of other accounts.

    A ditto mark or an empty date refers to the row above. If that row is blanked, its cell is copied down.
    """
    labels = sheet.table.heading.labels
    dates = {label.column for label in labels if role_of(label, vocabulary) == "date" or label.lower == "月"}
    changed: dict[tuple[int, int], Cell] = {}
    for column in range(sheet.grid.width):
        removed = None
        for row in sheet.table.rows:
            cell = sheet.grid.rows[row][column]
            is_ditto = cell.text.strip() in DITTO_MARKS
            if row in rows:
                changed[row, column] = BLANK
            if not cell.is_blank and not is_ditto:
                removed = cell if row in rows else None
            elif removed and row not in rows and (is_ditto or column in dates) and is_entry(sheet.grid, row):
                changed[row, column] = removed
    return sheet._replace(grid=sheet.grid.with_cells(changed))


def is_entry(grid: Grid, row: int) -> bool:
    """Return whether a row has a figure, and is not named as a total or a balance."""
    cells = grid.rows[row]
    is_summary = total_word(cells) or any(names_only_a_balance(cell.text) for cell in cells)
    return any(map(figure_in, cells)) and not is_summary
