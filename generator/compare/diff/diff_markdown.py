"""Renders a diff as a Markdown comment for a merge request."""

from __future__ import annotations

from collections.abc import Iterator

from generator.check.reports.report_formats import quoted
from generator.compare.changes.rows.file_diff import TableChange
from generator.compare.diff.compare_snapshots import FileChangeKind, FileDiff, SnapshotDiff
from generator.compare.diff.diff_phrases import (
    column_lines,
    filled_cells,
    refusal_text,
    renumbered_lines,
    row_label,
)
from generator.compare.diff.diff_text import file_notes, file_status, summary_lines, table_summary
from generator.core.language import _, glossed, ngettext, translate_term

# A bot uses this marker to find the comment that it posted earlier on the merge request.
MARKER = "<!-- cunwu-diff -->"
# Code hosts limit comments to 65,536 characters.
_LENGTH_LIMIT = 60_000


def markdown_comparison(comparison: SnapshotDiff) -> str:
    """Return a diff as Markdown; files beyond the length limit are only counted."""
    lines = [MARKER, f"## {quoted(_('Changes to the records'))}", ""]
    lines += [f"{quoted(line)}  " for line in summary_lines(comparison)]
    length = sum(len(line) + 1 for line in lines)
    for index, file in enumerate(comparison.files):
        section = ["", *_file(file)]
        length += sum(len(line) + 1 for line in section)
        if length > _LENGTH_LIMIT:
            rest = len(comparison.files) - index
            lines += [
                "",
                ngettext(
                    "{count} more file not listed; run cunwu diff to see it",
                    "{count} more files not listed; run cunwu diff to see them",
                    rest,
                ).format(count=rest),
            ]
            break
        lines += section
    return "\n".join(lines).rstrip() + "\n"


def _file(file: FileDiff) -> Iterator[str]:
    yield f"### {quoted(file.title)}"
    yield ""
    yield " ".join(filter(None, (quoted(file.subject.path), quoted(file_status(file)))))
    if file.changes.refusal is not None:
        yield ""
        reason = refusal_text(file.changes.refusal, file.changes.unread)
        yield f"⚠️ {quoted(_('Not compared: {reason}').format(reason=reason))}"
    for line in file_notes(file):
        yield ""
        yield quoted(line)
    for table in file.changes.tables:
        yield ""
        if table.part:
            yield f"**{quoted(translate_term(table.part))}**  "
        for line in table_summary(table, file.followed_by):
            yield f"{quoted(line)}  "
        if file.kind == FileChangeKind.CHANGED:
            for line in (
                *column_lines(table.difference.columns),
                *renumbered_lines(table.entered.renumbered),
            ):
                yield f"- {quoted(line)}"
        if file.lists_rows:
            yield from _rows(table)


def _rows(table: TableChange) -> Iterator[str]:
    difference, manual = table.difference, table.entered
    if not (manual.added or manual.removed or manual.changed):
        return
    yield ""
    head = (_("Row"), _("Column"), _("Before"), _("Now"))
    yield f"| {' | '.join(map(quoted, head))} |"
    yield "|---|---|---|---|"
    for row in manual.removed:
        label = row_label(row, difference, table.schema)
        yield f"| ➖ {quoted(label)} | {quoted(_('whole row'))} | {quoted(filled_cells(row, difference))} | |"
    for change in manual.changed:
        label = row_label(change.after, difference, table.schema)
        for cell in change.cells:
            # The count "1" selects the singular of a heading that is also a unit.
            cells = (label, translate_term(cell.column, "1"), glossed(cell.before), glossed(cell.after))
            yield f"| {' | '.join(map(quoted, cells))} |"
    for row in manual.added:
        label = row_label(row, difference, table.schema)
        yield f"| ➕ {quoted(label)} | {quoted(_('whole row'))} | | {quoted(filled_cells(row, difference))} |"
