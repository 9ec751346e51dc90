"""Tests on the cells below a heading that help to identify the column."""

from __future__ import annotations

from collections.abc import Sequence

from generator.importer.recognise.columns.header_rows import HeadingLabel, MappedColumn
from generator.importer.recognise.footers import is_footer
from generator.importer.recognise.rows.row_kinds import RowKind, role_of, total_word
from generator.readers.amounts import read_amount
from generator.readers.grid import Grid, text_cell
from generator.readers.header_names import Vocabulary
from generator.readers.normalise_label import normalise_label


def has_both_signs(
    grid: Grid, rows: Sequence[int], labels: Sequence[HeadingLabel], vocabulary: Vocabulary
) -> bool:
    """Return whether the column headed 金额 holds both positive and negative amounts."""
    for label in labels:
        if vocabulary.is_amount(label.lower):
            amounts = [read_amount(grid.rows[row][label.column].text) for row in rows]
            numbers = [amount.number for amount in amounts if amount is not None]
            return any(number < 0 for number in numbers) and any(number > 0 for number in numbers)
    return False


def take_turns(grid: Grid, rows: Sequence[int], columns: Sequence[MappedColumn]) -> bool:
    """Return whether no row has more than one of the columns filled: 收入项目 and 支出项目."""
    return all(sum(not grid.rows[row][column.index].is_blank for column in columns) <= 1 for row in rows)


def is_foot_row(grid: Grid, row: int) -> bool:
    return role_of(grid.rows[row], grid.width, ()) in (RowKind.FOOTER, RowKind.NOTE, RowKind.PAGE)


def holds_figures_alone(grid: Grid, rows: Sequence[int], column: int) -> bool:
    """Return whether a column holds only digits: a column headed 编号 may be more than a running number."""
    texts = [
        normalise_label(grid.rows[row][column].text) for row in rows if not grid.rows[row][column].is_blank
    ]
    return all(text.isdigit() or total_word([text_cell(text)]) or is_footer(text) for text in texts)


def has_content(grid: Grid, rows: Sequence[int], column: int) -> bool:
    return any(not grid.rows[row][column].is_blank for row in rows)
