"""Redacts cells that seem to hold personal data before a diff is shown."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from dataclasses import replace
from functools import partial
from typing import TypeVar

from generator.compare.changes.rows.file_diff import FileChanges, TableChange
from generator.compare.changes.rows.manual_changes import ManualChanges
from generator.compare.changes.rows.table_diff import CellChange, RowAt, RowChange, TableDiff
from generator.compare.changes.rows.text_table import Row, TextTable
from generator.core.language import N_, translate_message
from generator.privacy.detectors.detect_personal_data import detect
from generator.privacy.detectors.masking import NO_OFFICES, revealing_cells
from generator.privacy.detectors.named_facts import TITLE
from generator.privacy.detectors.personal_details import detail_hits

HIDDEN = N_("(looks like personal information, not shown)")
WITHHELD = N_("(text no longer shown)")
_Rows = TypeVar("_Rows", TableDiff, ManualChanges)


def redact_text(text: str, heading: str = "", offices: frozenset[str] = NO_OFFICES) -> str:
    """Return ``text``, or a placeholder if it seems to contain personal data.

    The diff of a correction that removes a leak must not repeat the leak. ``offices`` are phone numbers that
    are public anyway.
    """
    # A cell may have been redacted before the reader's language was known.
    if text == WITHHELD:
        return translate_message(WITHHELD)
    return translate_message(HIDDEN) if needs_redaction(text, heading, offices) else text


def needs_redaction(text: str, heading: str = "", offices: frozenset[str] = NO_OFFICES) -> bool:
    """Return whether ``redact_text`` gives a placeholder for ``text``, in whatever language."""
    return text in (HIDDEN, WITHHELD) or bool(text and detect(text, heading, offices=offices))


def without_names(changes: FileChanges) -> FileChanges:
    """Return a copy that redacts the cells that tie a name to an illness, to welfare or to a child.

    Both the name and the sensitive text are hidden, in both versions of a row. A correction may have kept
    either one on the current page, so showing the other would reveal the connection. A cell with a person's
    address or date of birth is hidden too.
    """
    tables = []
    for table in changes.tables:
        names = table.difference.columns.names
        row = partial(_row_without_names, names=names, titles=table.titles)
        change = partial(_change_without_names, names=names, titles=table.titles)
        difference = _map_rows(table.difference, row, change)
        entered = _map_rows(table.entered, row, change)
        tables.append(replace(table, difference=difference, entered=entered))
    return replace(changes, tables=tuple(tables)) if tables else changes


def without_words(changes: FileChanges, words: Collection[str]) -> FileChanges:
    """Return a copy of ``changes`` that redacts each cell, old or new, containing any of ``words``."""
    return _without_cells(changes, lambda text: any(word in text for word in words), HIDDEN)


def without_texts(changes: FileChanges, texts: Collection[str]) -> FileChanges:
    """Return a copy of ``changes`` in which no cell is one of ``texts``, and no balance is named so."""
    tables = []
    for table in _without_cells(changes, texts.__contains__, WITHHELD).tables:
        effects = []
        for effect in table.entered.effects:
            is_withheld = any(text in effect.series for text in texts)
            effects.append(replace(effect, series="", closings=None) if is_withheld else effect)
        tables.append(replace(table, entered=replace(table.entered, effects=tuple(effects))))
    return replace(changes, tables=tuple(tables))


def with_texts(changes: FileChanges, reword: Callable[[str], str]) -> FileChanges:
    """Return ``changes`` with ``reword`` applied to each cell, and without the edits that this undoes."""

    def row(old: RowAt) -> RowAt:
        return replace(old, cells=tuple(map(reword, old.cells)))

    def change(old: RowChange) -> RowChange:
        cells = (replace(cell, before=reword(cell.before), after=reword(cell.after)) for cell in old.cells)
        edits = tuple(cell for cell in cells if cell.is_hidden or cell.before != cell.after)
        return RowChange(row(old.before), row(old.after), edits)

    tables = (
        replace(
            table,
            difference=_map_rows(table.difference, row, change),
            entered=_map_rows(table.entered, row, change),
        )
        for table in changes.tables
    )
    return replace(changes, tables=tuple(tables))


def _without_cells(changes: FileChanges, hides: Callable[[str], bool], note: str) -> FileChanges:
    def row(old: RowAt) -> RowAt:
        return _hide(old, {index for index, text in enumerate(old.cells) if hides(text)}, note)

    def change(old: RowChange) -> RowChange:
        cells = tuple(_hide_texts(cell, hides, note) for cell in old.cells)
        return RowChange(row(old.before), row(old.after), cells)

    tables = (
        replace(
            table,
            difference=_map_rows(table.difference, row, change),
            entered=_map_rows(table.entered, row, change),
            after=_without_chapters(table, hides),
        )
        for table in changes.tables
    )
    return replace(changes, tables=tuple(tables))


def _without_chapters(table: TableChange, hides: Callable[[str], bool]) -> TextTable:
    """Redact the chapters of the later version, since a correction cites them from unchanged rows too."""
    after = table.after
    chapter = table.schema.name_of("chapter")
    if chapter is None or chapter not in after.columns:
        return after
    index = after.columns.index(chapter)
    rows = [
        _hide(RowAt(0, tuple(row)), {index} if hides(row[index]) else set()).cells for row in after.rows()
    ]
    return TextTable(after.columns, rows, after.lines)


def _map_rows(rows: _Rows, row: Callable[[RowAt], RowAt], change: Callable[[RowChange], RowChange]) -> _Rows:
    added = tuple(map(row, rows.added))
    removed = tuple(map(row, rows.removed))
    return replace(rows, added=added, removed=removed, changed=tuple(map(change, rows.changed)))


def _row_without_names(row: RowAt, names: Sequence[str], titles: Sequence[str] = ()) -> RowAt:
    return _hide(row, _revealing_indexes(names, row.cells, titles))


def _change_without_names(change: RowChange, names: Sequence[str], titles: Sequence[str] = ()) -> RowChange:
    revealing = _revealing_indexes(names, change.before.cells, titles)
    revealing |= _revealing_indexes(names, change.after.cells, titles)
    # One version may have the address, and the other the name.
    both = [*zip(names, change.before.cells, strict=True), *zip(names, change.after.cells, strict=True)]
    # ``both`` has the columns twice, so the remainder is the position of the column.
    revealing |= {index % len(names) for index, _hit in detail_hits(both)}
    if not revealing:
        return change
    columns = {names[index] for index in revealing}
    cells = tuple(_hide_texts(cell, bool) if cell.column in columns else cell for cell in change.cells)
    return RowChange(_hide(change.before, revealing), _hide(change.after, revealing), cells)


def _revealing_indexes(names: Sequence[str], cells: Row, titles: Sequence[str]) -> set[int]:
    row = [*zip(names, cells, strict=True), *((TITLE, title) for title in titles)]
    return {index for index in revealing_cells(row) if index < len(cells)}


def _hide(row: RowAt, indexes: set[int], note: str = HIDDEN) -> RowAt:
    hidden = {index for index in indexes if row.cells[index]}
    if not hidden:
        return row
    cells = tuple(
        translate_message(note) if index in hidden else cell for index, cell in enumerate(row.cells)
    )
    return RowAt(row.line, cells, row.hidden | hidden)


def _hide_texts(cell: CellChange, hides: Callable[[str], object], note: str = HIDDEN) -> CellChange:
    hides_before, hides_after = (text and hides(text) for text in (cell.before, cell.after))
    if not (hides_before or hides_after):
        return cell
    before = translate_message(note) if hides_before else cell.before
    after = translate_message(note) if hides_after else cell.after
    return CellChange(cell.column, before, after, is_hidden=True)


def redact_difference(difference: TableDiff) -> TableDiff:
    """Return a diff with apparent personal data redacted."""
    names = difference.columns.names
    return _map_rows(difference, partial(_row, names=names), partial(_change, names=names))


def redact_manual_changes(entered: ManualChanges, names: Sequence[str]) -> ManualChanges:
    """Return manual changes, whose columns are ``names``, with cells redacted and sums unchanged."""
    redacted = _map_rows(entered, partial(_row, names=names), partial(_change, names=names))
    return replace(redacted, renumbered=tuple(map(_cell, entered.renumbered)))


def redact_table(table: TextTable, titles: Sequence[str] = ()) -> TextTable:
    """Return a table with apparent personal data redacted."""
    rows = [_row(RowAt(0, tuple(row)), table.columns, titles).cells for row in table.rows()]
    return TextTable(table.columns, rows, table.lines)


def _row(row: RowAt, names: Sequence[str], titles: Sequence[str] = ()) -> RowAt:
    row = _row_without_names(row, names, titles)
    return _hide(row, {index for index, cell in enumerate(row.cells) if cell and detect(cell, names[index])})


def _change(change: RowChange, names: Sequence[str]) -> RowChange:
    change = _change_without_names(change, names)
    return RowChange(_row(change.before, names), _row(change.after, names), tuple(map(_cell, change.cells)))


def _cell(cell: CellChange) -> CellChange:
    return _hide_texts(cell, lambda text: detect(text, cell.column))


def redacted(changes: FileChanges) -> FileChanges:
    """Return a file's changes with apparent personal data redacted, as every report requires."""
    tables = []
    has_titles = any(table.titles for table in changes.tables)
    for table in (without_names(changes) if has_titles else changes).tables:
        difference = redact_difference(table.difference)
        manual = redact_manual_changes(table.entered, difference.columns.names)
        # Reports read the whole table only when a column was added.
        after = redact_table(table.after, table.titles) if difference.columns.added else table.after
        tables.append(replace(table, difference=difference, entered=manual, after=after))
    return replace(changes, tables=tuple(tables))
