"""Redacts cells that seem to hold personal data before a diff is shown."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from generator.diff.manual_changes import ManualChanges
from generator.diff.table_diff import CellChange, RowAt, RowChange, TableDiff
from generator.diff.text_table import Row, TextTable
from generator.messages import _
from generator.privacy.detect_personal_data import detect

NO_OFFICES: frozenset[str] = frozenset()


def redact_text(text: str, heading: str = "", offices: frozenset[str] = NO_OFFICES) -> str:
    """Return the cell, or a placeholder: a correction that removes a leak must not repeat it.

    ``offices`` are telephones that are published anyway.
    """
    return _("（像是个人信息，不显示）") if text and detect(text, heading, offices=offices) else text


def redact_difference(difference: TableDiff) -> TableDiff:
    """Return a diff with apparent personal data redacted."""
    names = difference.columns.names
    return replace(
        difference,
        added=tuple(_row(row, names) for row in difference.added),
        removed=tuple(_row(row, names) for row in difference.removed),
        changed=tuple(_change(change, names) for change in difference.changed),
    )


def redact_manual_changes(entered: ManualChanges, names: Sequence[str]) -> ManualChanges:
    """Return manual changes, whose columns are ``names``, with cells redacted and sums unchanged."""
    return replace(
        entered,
        added=tuple(_row(row, names) for row in entered.added),
        removed=tuple(_row(row, names) for row in entered.removed),
        changed=tuple(_change(change, names) for change in entered.changed),
    )


def redact_table(table: TextTable) -> TextTable:
    """Return a table with apparent personal data redacted."""
    rows = [_cells(tuple(row), table.columns) for row in table.rows()]
    return TextTable(table.columns, rows, table.lines)


def _row(row: RowAt, names: Sequence[str]) -> RowAt:
    return RowAt(row.line, _cells(row.cells, names))


def _cells(cells: Row, names: Sequence[str]) -> Row:
    return tuple(redact_text(cell, name) for cell, name in zip(cells, names, strict=True))


def _change(change: RowChange, names: Sequence[str]) -> RowChange:
    cells = tuple(
        CellChange(c.column, redact_text(c.before, c.column), redact_text(c.after, c.column))
        for c in change.cells
    )
    return RowChange(_row(change.before, names), _row(change.after, names), cells)
