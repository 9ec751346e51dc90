"""Tests on the cells below a heading that help to identify the column."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from decimal import Decimal
from functools import cached_property
from math import prod

from generator.core.values.rounded_payments import payment_step, rounded
from generator.read.formats.cells.amounts import is_nothing, is_plain_decimal, read_amount
from generator.read.formats.cells.grid import Cell, Grid, text_cell
from generator.read.formats.cells.header_names import is_unshown_heading
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.units import money_factor, split_measure, split_rate
from generator.read.grids.heading.footers import is_footer
from generator.read.grids.heading.header_rows import HeadingLabel, MappedColumn
from generator.read.grids.heading.row_kinds import (
    RowKind,
    closing_word,
    is_ordinary_row,
    role_of,
    total_word,
)

# The numbers in a column, by row. A missing row counts as zero.
Figures = Mapping[int, Decimal]
_CENT = Decimal("0.01")


class ColumnCells:
    """Cached texts and numbers of each column of one block (one of several side-by-side tables).

    Only the ``entries`` are read: the rows that look like data rows.
    """

    def __init__(self, grid: Grid, rows: Sequence[int], first: int, last: int) -> None:
        self._grid = grid
        self._rows = rows
        self._first = first
        self._last = last
        self._texts: dict[int, dict[int, str]] = {}
        self._figures: dict[int, Figures] = {}

    @cached_property
    def entries(self) -> list[int]:
        """Return the rows whose text does not mark them as totals, captions or footers."""
        entries = []
        for row in self._rows:
            cells = self._grid.rows[row][self._first : self._last + 1]
            if is_ordinary_row(cells):
                entries.append(row)
                continue
            kind = role_of(cells, len(cells), ())
            if kind is RowKind.RECORD and not closing_word(cells):
                entries.append(row)
        return entries

    def texts(self, label: HeadingLabel) -> Mapping[int, str]:
        """Return the normalised text of each filled cell, by row; a merged cell appears in all its rows."""
        index = label.column
        if index not in self._texts:
            tops = {
                row: merge.top
                for merge in self._grid.merges
                if merge.left == index
                for row in range(merge.top, merge.bottom + 1)
            }
            row_texts = ((row, self._grid.rows[tops.get(row, row)][index].text) for row in self.entries)
            self._texts[index] = {
                row: normalise_label(text) for row, text in row_texts if text.strip() and not is_nothing(text)
            }
        return self._texts[index]

    def written(self, label: HeadingLabel) -> dict[int, str]:
        """Return the ``texts`` with their spaces, without which English words cannot be told apart."""
        texts = self.texts(label).items()
        return {row: self._grid.rows[row][label.column].text or merged for row, merged in texts}

    def figures(self, label: HeadingLabel) -> Figures:
        """Return a column's numbers by row, with money in yuan, or {} if most cells are not numbers."""
        if label.column not in self._figures:
            factor = money_factor(label.unit) or Decimal(1)
            texts = self.texts(label)
            read = ((row, figure_in(self._grid.rows[row][label.column], factor)) for row in texts)
            by_row = {row: figure for row, figure in read if figure is not None}
            self._figures[label.column] = by_row if 2 * len(by_row) >= len(texts) else {}
        return self._figures[label.column]


def figure_in(cell: Cell, factor: Decimal = Decimal(1)) -> Decimal | None:
    """Return the number in a cell, times ``factor`` unless it has a unit of its own; None for no number."""
    if cell.number is not None:
        return cell.number * factor
    text = normalise_label(cell.exact or cell.text)
    if is_plain_decimal(text):
        return Decimal(text) * factor
    amount = read_amount(split_measure(split_rate(text)[0])[0].removeprefix("+"))
    if amount is None:
        return None
    return amount.number if amount.has_unit else amount.number * factor


def take_turns(grid: Grid, rows: Sequence[int], columns: Sequence[MappedColumn]) -> bool:
    """Return whether no row fills more than one of ``columns``, as with separate income and expense."""
    return all(sum(not grid.rows[row][column.index].is_blank for column in columns) <= 1 for row in rows)


def is_foot_row(grid: Grid, row: int) -> bool:
    """Return whether a row is a footer, note, page number or signature, whichever columns it uses."""
    is_signed = is_unshown_heading(next(cell.text for cell in grid.rows[row] if not cell.is_blank))
    if is_signed and not any(map(figure_in, grid.rows[row])):
        return True
    return role_of(grid.rows[row], grid.width, ()) in (RowKind.FOOTER, RowKind.NOTE, RowKind.PAGE)


def holds_figures_alone(grid: Grid, rows: Sequence[int], column: int) -> bool:
    """Return whether a column holds only digits, apart from totals and footers.

    The heading 编号 (number) may mean row numbers or real identifiers, so the cells must be checked.
    """
    texts = [
        normalise_label(grid.rows[row][column].text) for row in rows if not grid.rows[row][column].is_blank
    ]
    return all(text.isdigit() or total_word([text_cell(text)]) or is_footer(text) for text in texts)


def has_content(grid: Grid, rows: Sequence[int], column: int) -> bool:
    return any(not grid.rows[row][column].is_blank for row in rows)


def is_product(result: Figures, factors: Sequence[Figures]) -> bool:
    """Return whether ``result`` is the product in every row that has all the factors.

    The figures must be within 0.01, or else all be rounded alike.
    """
    rows = [row for row in result if all(row in factor for factor in factors)]
    if 2 * len(rows) <= len(result):
        return False
    pairs = [(prod((factor[row] for factor in factors), start=Decimal(1)), result[row]) for row in rows]
    gap = max(abs(product - stated) for product, stated in pairs)
    if gap < _CENT:
        return True
    # Any small product is rounded to 0, so a column of zeros proves nothing.
    if gap >= 1 or not any(result.values()):
        return False
    step = payment_step(pairs)
    return all(rounded(product, step) == stated for product, stated in pairs)
