"""Renders a diff as plain text for the terminal."""

from __future__ import annotations

from collections.abc import Iterator

from generator.compare.changes.record_change import ChangeKind, RecordChange
from generator.compare.changes.rows.file_diff import TableChange
from generator.compare.changes.rows.manual_changes import AmountChange
from generator.compare.diff.compare_snapshots import FileChangeKind, FileDiff, LargestChange, SnapshotDiff
from generator.compare.diff.diff_phrases import (
    UnitFormat,
    cell_text,
    column_lines,
    counts_text,
    effect_text,
    filled_cells,
    moves_text,
    quoted_cell,
    refusal_text,
    renumbered_lines,
    row_label,
    unit_after,
)
from generator.compare.diff.meaning_phrases import meaning_lines
from generator.core.language import (
    _,
    join_clauses,
    join_list,
    join_statements,
    join_texts,
    ngettext,
    translate_term,
)


def comparison_lines(comparison: SnapshotDiff) -> Iterator[str]:
    """Yield each changed file with its rows, then the summary."""
    for file in comparison.files:
        yield file_heading(file)
        for line in file_lines(file):
            yield f"  {line}"
    yield from summary_lines(comparison)


def file_heading(file: FileDiff) -> str:
    """Return a file's heading: its path, its title and its status."""
    status = file_status(file)
    title = file.title if file.title != file.subject.path else ""
    return join_texts(
        " ", filter(None, (file.subject.path, title, status and _("({file})").format(file=status)))
    )


def file_status(file: FileDiff) -> str:
    """Return the note that a file was added, removed or renamed; "" if it only changed."""
    if file.is_rearranged:
        return _("rows moved between files")
    notes = {
        FileChangeKind.ADDED: _("new file"),
        FileChangeKind.REMOVED: _("deleted file"),
        FileChangeKind.CHANGED: "",
    }
    return _("formerly {former}").format(former=file.former) if file.former else notes[file.kind]


def file_lines(file: FileDiff) -> Iterator[str]:
    """Yield the lines that describe one file's changes."""
    if file.changes.refusal is not None:
        yield _("Not compared: {reason}").format(
            reason=refusal_text(file.changes.refusal, file.changes.unread)
        )
    yield from file_notes(file)
    for table in file.changes.tables:
        if table.part:
            yield _("[{part}]").format(part=translate_term(table.part))
        yield from table_summary(table, file.followed_by)
        if file.kind == FileChangeKind.CHANGED:
            yield from diff_row_lines(table)
        elif file.lists_rows:
            yield from edited_row_lines(table)


def file_notes(file: FileDiff) -> Iterator[str]:
    """Yield the lines on a file's changes that its rows do not show."""
    if file.change is not None:
        yield from change_notes(file.change)


def change_notes(change: RecordChange) -> Iterator[str]:
    """Yield the lines on a record's changes of meaning, its refiled rows and its unshown values."""
    yield from meaning_lines(change.meanings)
    if change.refiled:
        yield ngettext(
            "{count} row was moved unchanged to {titles}",
            "{count} rows were moved unchanged to {titles}",
            change.refiled,
        ).format(
            count=change.refiled,
            titles=join_list(successor.path.rpartition("/")[2] for successor in change.successors),
        )
    if change.unshown or change.kind is ChangeKind.UNSHOWN:
        yield _("Values changed that the site does not show")
    yield from map(cell_text, change.unshown)


def edits_text(table: TableChange, in_unit: UnitFormat = unit_after) -> str:
    """Describe how many rows of a table were edited and how its amounts changed; "" if none were edited."""
    manual = table.entered
    if table.is_list_summary:
        if not manual.changed:
            return ""
        return _(
            "The list was changed. "
            "Only its row count and totals are compared here, so the number of changed rows is not known"
        )
    parts = (
        _("replaced entirely") if table.is_replaced else "",
        counts_text(len(manual.added), len(manual.removed), len(manual.changed)),
        moves_text(manual.moves, in_unit),
        _unreadable_text(manual.unreadable),
    )
    return join_statements(filter(None, parts))


def _unreadable_text(count: int) -> str:
    if not count:
        return ""
    text = ngettext("{count} unreadable amount not counted", "{count} unreadable amounts not counted", count)
    return text.format(count=count)


def table_summary(table: TableChange, followed_by: int) -> Iterator[str]:
    """Yield the summary of one table's changes: rows, money, balances and derived cells."""
    manual = table.entered
    if summary := edits_text(table):
        yield summary
    elif manual.effects and not manual:
        # Balances changed, but no row was edited.
        yield _("No direct changes, only those carried over from earlier periods")
    for balance in manual.effects:
        yield effect_text(balance, followed_by if manual else 0)
    if manual.followed:
        yield ngettext(
            "{count} recalculated balance or total is not listed",
            "{count} recalculated balances and totals are not listed",
            manual.followed,
        ).format(count=manual.followed)


def diff_row_lines(table: TableChange) -> Iterator[str]:
    """Yield the changed columns and row numbers, and then every manually changed row."""
    yield from column_lines(table.difference.columns)
    yield from renumbered_lines(table.entered.renumbered)
    yield from edited_row_lines(table)


def edited_row_lines(table: TableChange) -> Iterator[str]:
    """Yield every manually changed row, in order of line."""
    whole = {"removed": _("− {label}: {cells}"), "added": _("+ {label}: {cells}")}
    for kind, row, cells in table.entered.by_line():
        if table.is_of_fields:
            # Such a row is a field's name and its value. The count "1" selects the singular of the name.
            label = translate_term(row.cells[0], "1")
            values = " → ".join(map(quoted_cell, (*(cell.before for cell in cells), row.cells[-1])))
        else:
            label = row_label(row, table.difference, table.schema)
            values = join_statements(map(cell_text, cells)) or filled_cells(row, table.difference)
        yield whole.get(kind, _("Changed {label}: {cells}")).format(label=label, cells=values)


def summary_lines(comparison: SnapshotDiff) -> Iterator[str]:
    """Yield the summary of all files: counts, amounts and the largest changes."""
    names = {"before": comparison.before, "after": comparison.after}
    if not comparison.files:
        yield _("No differences in the records between {before} and {after}").format(**names)
    else:
        counts = _overall_counts(comparison)
        yield ngettext(
            "From {before} to {after}: {counts}; {files} file differs",
            "From {before} to {after}: {counts}; {files} files differ",
            len(comparison.files),
        ).format(files=len(comparison.files), counts=counts, **names)
    mixed = {move.column for file in comparison.files for move in file.moves if move.is_mixed}
    moves = [
        AmountChange(column, unit, net, moved, column in mixed)
        for (column, unit), (net, moved) in comparison.money.items()
    ]
    if moves:
        unreadable = sum(
            table.entered.unreadable for file in comparison.files for table in file.changes.tables
        )
        parts = filter(None, (moves_text(moves), _unreadable_text(unreadable)))
        yield _("Amounts changed: {moves}").format(moves=join_statements(parts))
    has_meanings = any(file.change and file.change.meanings for file in comparison.files)
    # The amount is left out only if the line above already states it, as the change of a single column.
    is_stated = not has_meanings and [comparison.amount] == [move.moved for move in moves]
    if comparison.amount and not is_stated:
        yield _("¥{amount} involved").format(amount=f"{comparison.amount:,.2f}")
    if len(comparison.largest) > 1:
        yield _("Largest changes:")
        for change in comparison.largest:
            yield f"  {largest_text(change)}"
    if comparison.alike:
        yield ngettext(
            "{count} more file differs only in formatting (encoding, line breaks, quotes, "
            "order of rows and columns); the records are the same",
            "{count} more files differ only in formatting (encoding, line breaks, quotes, "
            "order of rows and columns); the records are the same",
            comparison.alike,
        ).format(count=comparison.alike)
    if comparison.refused:
        yield ngettext(
            "{count} file was not compared; the reason is given below it",
            "{count} files were not compared; the reason is given below each",
            comparison.refused,
        ).format(count=comparison.refused)
    if comparison.is_shallow:
        yield _(
            "Note: this clone has only the most recent history (shallow clone); "
            "earlier versions cannot be seen"
        )
    yield from comparison.notes


def _overall_counts(comparison: SnapshotDiff) -> str:
    """Count the edited rows. Lists of persons are counted whole, because their rows are not compared."""
    tables = [table for file in comparison.files for table in file.changes.tables]
    edits = [table.entered for table in tables if not table.is_list_summary]
    added = sum(len(manual.added) for manual in edits)
    removed = sum(len(manual.removed) for manual in edits)
    changed = sum(len(manual.changed) for manual in edits)
    rows = counts_text(added, removed, changed)
    list_count = sum(table.is_list_summary for table in tables)
    lists = ""
    if list_count:
        wording = ngettext("{count} list affected", "{count} lists affected", list_count)
        lists = wording.format(count=list_count)
    return join_clauses(filter(None, (rows, lists))) or _("no rows changed directly")


def largest_text(largest: LargestChange) -> str:
    """Describe one of the largest changes: its amount, its file and its row."""
    table = largest.table
    label = row_label(largest.row, table.difference, table.schema)
    return _("{amount} yuan: {title} {label}").format(
        amount=f"{largest.weight:,.2f}", title=largest.compared.title, label=label
    )
