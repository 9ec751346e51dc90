"""Joins the columns of a book that has one for each category (多栏式) into its income and its expense."""

from __future__ import annotations

from collections.abc import Sequence

from generator.core.language import _
from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.amounts import is_nothing
from generator.read.formats.cells.grid import Cell, column_name, text_cell
from generator.read.grids.columns.column_contents import figure_in
from generator.read.grids.columns.column_plan import BlockDraft
from generator.read.grids.heading.header_rows import HeadingLabel

# Such columns differ in whose money they hold, or in its unit: joined, they would lose that.
_OWNER_OR_UNIT = lazy_regex("现金|银行|存款|信用社|村委|集体|合作社|[千万]元")


def join_category_columns(draft: BlockDraft) -> None:
    """Merge the columns that the clerk mapped to income (or expense), if each row fills at most one."""
    for side in draft.vocabulary.sides.values():
        labels = draft.labels_of(side.name)
        indexes = {label.column for label in labels}
        if sum(draft.vocabulary.is_confirmed(label.upper, label.lower) for label in labels) < 2:
            continue
        if any(_OWNER_OR_UNIT.search(label.text) for label in labels):
            continue
        if any(index in indexes for _row, index in draft.grid.red):
            continue
        cells = _joined_cells(draft, labels)
        if cells is None:
            continue
        first, *others = labels
        draft.plan.cells |= {(row, first.column): cell for row, cell in cells.items()}
        draft.cells.join(first, others)
        why = _("joined with column {letters} and taken as “{column}”")
        for label in others:
            draft.leave(label, why.format(letters=column_name(first.column), column=side.name))


def _joined_cells(draft: BlockDraft, labels: Sequence[HeadingLabel]) -> dict[int, Cell] | None:
    """Return each row's one amount, or a total's sum; None if a data row fills several columns."""
    joined = {}
    entries = set(draft.cells.entries)
    for row in draft.table.rows:
        cells = [draft.grid.rows[row][label.column] for label in labels]
        filled = [
            cell for cell in cells if not cell.is_blank and not is_nothing(cell.text) and figure_in(cell) != 0
        ]
        figures = [figure for cell in filled if (figure := figure_in(cell)) is not None]
        if len(filled) == 1:
            joined[row] = filled[0]
        elif filled and row in entries:
            return None
        elif figures:
            joined[row] = text_cell(f"{sum(figures):.2f}")
    return joined
