"""Removes account numbers from the names of a ledger's books, before any row is read."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from generator.core.values.book_kinds import AccountKind
from generator.core.values.item import Field
from generator.read.formats.cells.book_names import without_number
from generator.read.formats.cells.grid import Cell, Grid, text_cell
from generator.read.grids.columns.column_contents import figure_in
from generator.read.grids.heading.header_rows import TableBlock


def without_account_numbers(grid: Grid, rows: Sequence[int], blocks: Iterable[TableBlock]) -> Grid:
    """Return ``grid`` without numbers in the columns that name books."""
    changed: dict[tuple[int, int], Cell] = {}
    for block in blocks:
        for column in (column for column in block.columns if column.field.names_books):
            texts = {row: grid.rows[row][column.index].text.strip() for row in rows}
            numbered = {text for text in set(texts.values()) if without_number(text) != text}
            texts = {row: text for row, text in texts.items() if text in numbered}
            texts = {row: text for row, text in texts.items() if not _is_note(grid.rows[row], block)}
            names = _names(set(texts.values()), column.field)
            changed |= {(row, column.index): text_cell(names[text]) for row, text in texts.items()}
    return grid.with_cells(changed) if changed else grid


def _is_note(cells: Sequence[Cell], block: TableBlock) -> bool:
    """Return whether a row has neither an amount nor a date, like the dates of a display below the table."""
    for column in block.columns:
        cell = cells[column.index]
        if column.field.type == "number" and figure_in(cell) is not None:
            return False
        if column.field.type == "date" and cell.text.strip()[:1].isdigit():
            return False
    return True


def _names(texts: Iterable[str], field: Field) -> dict[str, str]:
    """Return a name for each text with a number. Accounts that only their numbers tell apart are counted."""
    unnamed = AccountKind.BANK.value if field.role == "account" else field.default
    numbers: dict[str, dict[str, int]] = {}
    names = {}
    for text in sorted(texts):
        name = without_number(text) or unnamed
        positions = numbers.setdefault(name, {})
        position = positions.setdefault("".join(filter(str.isdigit, text)), len(positions) + 1)
        names[text] = name if position == 1 else f"{name}({position})"
    return names
