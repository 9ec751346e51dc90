"""Gathers the texts of a table that may say something about the unit or the currency of its amounts."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from generator.read.formats.cells.grid import Grid, Kind
from generator.read.formats.money.stated_money import StatedMoney, is_label, stated_money
from generator.read.grids.heading.split_tables import SheetTable

# A row with more filled cells than this is a data row, and a unit in it applies to that row only.
_NOTE_CELLS = 2


class MoneyText(NamedTuple):
    """A text and what it states. A sheet's or file's name has no cell."""

    text: str
    stated: StatedMoney
    row: int | None = None
    column: int | None = None
    is_in_entry: bool = False


def money_texts(grid: Grid, table: SheetTable) -> list[MoneyText]:
    """Return the texts of a table's titles, notes and entries."""
    texts = []
    for row in table.title_rows:
        for column, text in _joined_texts(grid, row):
            texts.append(MoneyText(text, stated_money(text, is_title=True), row, column))
    for row in table.rows:
        is_entry = _is_entry(grid, row)
        for column, text in _joined_texts(grid, row):
            texts.append(MoneyText(text, stated_money(text), row, column, is_entry))
    return texts


def name_texts(names: Sequence[str]) -> list[MoneyText]:
    """Return the names of a sheet, its file and its folders, which are read like titles."""
    return [MoneyText(name, stated_money(name, is_title=True)) for name in names]


def _joined_texts(grid: Grid, row: int) -> Iterator[tuple[int, str]]:
    """Yield a row's texts by column, each with the start that it may have in an earlier cell."""
    start = ""
    for column, cell in enumerate(grid.rows[row]):
        if cell.kind is not Kind.TEXT:
            continue
        text = cell.text
        if start[-1:].isdigit() and text.startswith("000"):
            # In a CSV file, the comma of "Unit: 10,000 yuan" ends the cell.
            text = f"{start},{text}"
        elif start and is_label(start):
            text = f"{start} {text}"
        start = text if any(map(str.isalpha, text)) else ""
        if start or (text and not any(map(str.isdigit, text))):
            yield column, text


def _is_entry(grid: Grid, row: int) -> bool:
    filled = [cell for cell in grid.rows[row] if not cell.is_blank]
    has_figure = any(cell.text[:1].isdigit() and not cell.text.startswith("000") for cell in filled)
    return len(filled) > _NOTE_CELLS and has_figure
