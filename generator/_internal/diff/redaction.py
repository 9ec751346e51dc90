"""Redacts cells that seem to hold personal data before a diff is shown."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from typing import TypeVar

from generator._internal.diff.file_diff import FileChanges
from generator._internal.diff.manual_changes import ManualChanges
from generator._internal.diff.table_diff import CellChange, RowAt, RowChange, TableDiff
from generator._internal.diff.text_table import Row, TextTable
from generator._internal.messages import N_, _
from generator._internal.privacy.detectors.detect_personal_data import detect
from generator._internal.privacy.detectors.named_facts import revealing_cells

NO_OFFICES: frozenset[str] = frozenset()
HIDDEN = N_("（像是个人信息，不显示）")
_Rows = TypeVar("_Rows", TableDiff, ManualChanges)


def redact_text(text: str, heading: str = "", offices: frozenset[str] = NO_OFFICES) -> str:
    """Return the cell, or a placeholder: a correction that removes a leak must not repeat it.

    ``offices`` are telephones that are published anyway.
    """
    return _(HIDDEN) if text and detect(text, heading, offices=offices) else text


def without_names(changes: FileChanges) -> FileChanges:
    """Return changes without the cells, old or new, that tie a name to an illness, to welfare or to a child.

    Both the name and the sensitive text are hidden, in both versions of a row: whichever of them a
    correction kept is on today's page.
    """
    tables = []
    for table in changes.tables:
        names = table.difference.columns.names
        difference, entered = _without_names(table.difference, names), _without_names(table.entered, names)
        tables.append(replace(table, difference=difference, entered=entered))
    return replace(changes, tables=tuple(tables)) if tables else changes


def without_words(changes: FileChanges, words: Collection[str]) -> FileChanges:
    """Return changes without the cells, old or new, that hold one of ``words``."""

    def cell(text: str) -> str:
        return _(HIDDEN) if any(word in text for word in words) else text

    def row(old: RowAt) -> RowAt:
        return RowAt(old.line, tuple(map(cell, old.cells)))

    def change(old: RowChange) -> RowChange:
        cells = tuple(
            CellChange(change.column, cell(change.before), cell(change.after)) for change in old.cells
        )
        return RowChange(row(old.before), row(old.after), cells)

    def rows(old: _Rows) -> _Rows:
        added, removed = tuple(map(row, old.added)), tuple(map(row, old.removed))
        return replace(old, added=added, removed=removed, changed=tuple(map(change, old.changed)))

    tables = (
        replace(table, difference=rows(table.difference), entered=rows(table.entered))
        for table in changes.tables
    )
    return replace(changes, tables=tuple(tables))


def _without_names(rows: _Rows, names: Sequence[str]) -> _Rows:
    return replace(
        rows,
        added=tuple(_hide(row, _revealing_indexes(names, row.cells)) for row in rows.added),
        removed=tuple(_hide(row, _revealing_indexes(names, row.cells)) for row in rows.removed),
        changed=tuple(_change_without_names(change, names) for change in rows.changed),
    )


def _change_without_names(change: RowChange, names: Sequence[str]) -> RowChange:
    revealing = _revealing_indexes(names, change.before.cells) | _revealing_indexes(names, change.after.cells)
    if not revealing:
        return change
    columns = {names[index] for index in revealing}
    cells = tuple(
        CellChange(c.column, c.before and _(HIDDEN), c.after and _(HIDDEN)) if c.column in columns else c
        for c in change.cells
    )
    return RowChange(_hide(change.before, revealing), _hide(change.after, revealing), cells)


def _revealing_indexes(names: Sequence[str], cells: Row) -> set[int]:
    return revealing_cells(list(zip(names, cells, strict=True)))


def _hide(row: RowAt, indexes: set[int]) -> RowAt:
    cells = tuple(_(HIDDEN) if cell and n in indexes else cell for n, cell in enumerate(row.cells))
    return RowAt(row.line, cells) if indexes else row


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
        renumbered=tuple(map(_cell, entered.renumbered)),
    )


def redact_table(table: TextTable) -> TextTable:
    """Return a table with apparent personal data redacted."""
    rows = [_cells(tuple(row), table.columns) for row in table.rows()]
    return TextTable(table.columns, rows, table.lines)


def _row(row: RowAt, names: Sequence[str]) -> RowAt:
    return RowAt(row.line, _cells(row.cells, names))


def _cells(cells: Row, names: Sequence[str]) -> Row:
    cells = _hide(RowAt(0, cells), _revealing_indexes(names, cells)).cells
    return tuple(redact_text(cell, name) for cell, name in zip(cells, names, strict=True))


def _change(change: RowChange, names: Sequence[str]) -> RowChange:
    change = _change_without_names(change, names)
    return RowChange(_row(change.before, names), _row(change.after, names), tuple(map(_cell, change.cells)))


def _cell(cell: CellChange) -> CellChange:
    name = cell.column
    return CellChange(name, redact_text(cell.before, name), redact_text(cell.after, name))
