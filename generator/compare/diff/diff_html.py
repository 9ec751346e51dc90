"""Renders a diff as one self-contained HTML page without scripts, for screen and print."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from generator.check.reports.report_html import render_report
from generator.compare.changes.rows.file_diff import TableChange
from generator.compare.changes.rows.table_diff import CellChange, RowAt
from generator.compare.diff.compare_snapshots import FileDiff, SnapshotDiff
from generator.compare.diff.diff_phrases import column_lines, refusal_text, renumbered_lines, row_label
from generator.compare.diff.diff_text import file_notes, file_status, summary_lines, table_summary
from generator.core.language import _, glossed, translate_term


class _RowView(NamedTuple):
    """A row that differs; each cell is its old text (None where it is unchanged) and its text."""

    style: str
    label: str
    cells: list[tuple[str | None, str]]


class _TableView(NamedTuple):
    """The summary sentences and changed rows of one table; ``columns`` is None if no rows are listed.

    ``part`` names a table inside a YAML document, and is "" otherwise.
    """

    part: str
    lines: tuple[str, ...]
    columns: list[str] | None = None
    rows: Sequence[_RowView] = ()


class _FileView(NamedTuple):
    title: str
    status: str
    refusal: str
    tables: list[_TableView]


def html_comparison(comparison: SnapshotDiff) -> str:
    """Return a page that shows each row edited by hand, with old values struck out before the new.

    Derived cells, and files that were added or removed, are only summarised.
    """
    files = map(_file_view, comparison.files)
    return render_report("diff.html.j2", _("Changes to the records"), summary_lines(comparison), files=files)


def _file_view(file: FileDiff) -> _FileView:
    changes = file.changes
    refusal = ""
    if changes.refusal is not None:
        unreadable_version = changes.unread
        refusal = _("Not compared: {reason}").format(reason=refusal_text(changes.refusal, unreadable_version))
    status = " · ".join(filter(None, (file.subject.path, file_status(file))))
    tables = [_table_view(file, table) for table in changes.tables]
    if notes := tuple(file_notes(file)):
        tables.insert(0, _TableView("", notes))
    return _FileView(file.title, status, refusal, tables)


def _table_view(file: FileDiff, table: TableChange) -> _TableView:
    """Return the manually changed rows, leaving out columns that are empty in all of them.

    For a file that was added, the view has only the summary sentences.
    """
    # These changes exclude derived cells, such as running balances.
    manual = table.entered
    names = table.difference.columns.names
    later_periods_affected = file.followed_by
    lines = (
        *table_summary(table, later_periods_affected),
        *column_lines(table.difference.columns),
        *renumbered_lines(manual.renumbered),
    )
    if not (manual.added or manual.removed or manual.changed) or not file.lists_rows:
        return _TableView(translate_term(table.part), lines)
    styles = {"removed": "gone", "added": "new"}
    rows = [(row, styles.get(kind, kind), cells) for kind, row, cells in manual.by_line()]
    grid = [_cells(row, changed, names) for row, _style, changed in rows]
    used = [index for index in range(len(names)) if any(cells[index] != (None, "") for cells in grid)]
    views = [
        _RowView(style, row_label(row, table.difference, table.schema), [cells[index] for index in used])
        for (row, style, _changed), cells in zip(rows, grid, strict=True)
    ]
    # A column's name may also be a unit with a plural. The figure 1 selects the singular.
    columns = [translate_term(names[index], figure="1") for index in used]
    return _TableView(translate_term(table.part), lines, columns, views)


def _cells(row: RowAt, changed: Sequence[CellChange], names: Sequence[str]) -> list[tuple[str | None, str]]:
    """Return a row's cells for ``_RowView``. ``glossed`` adds a term's translation: 现金 (Cash)."""
    changes = {cell.column: (glossed(cell.before), glossed(cell.after)) for cell in changed}
    return [changes.get(name, (None, glossed(row.cells[index]))) for index, name in enumerate(names)]
