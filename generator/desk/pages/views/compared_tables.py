"""Asks ``compare_village`` what other versions of some files change, and words the result for the desk."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator, Mapping
from dataclasses import replace
from datetime import date

from generator.compare.changes.compare_village import compare_village
from generator.compare.changes.record_change import ChangeKind, RecordChange
from generator.compare.changes.rows.file_diff import TableChange
from generator.compare.changes.rows.manual_changes import with_typed_openings
from generator.compare.changes.rows.row_updates import only_adds_receipts
from generator.compare.changes.rows.table_diff import RowAt
from generator.compare.changes.snapshot_states import SnapshotStates
from generator.compare.changes.snapshots import Snapshot, state_of_folder
from generator.compare.diff.diff_phrases import refusal_text
from generator.compare.diff.diff_text import change_notes
from generator.core.config.county_config import CountyConfig
from generator.core.git.cat_file import BlobReader
from generator.core.git.queries import resolve_commit
from generator.core.language import _, join_clauses, ngettext, translate_term
from generator.core.values.item import DisclosureItem
from generator.core.values.village import Village
from generator.desk.pages.views.choices import worded_cell
from generator.desk.pages.views.diff_view import (
    RowChangeView,
    TableChanges,
    change_counts,
    list_changes,
    part_views,
    replaced_text,
    row_views,
)
from generator.desk.stores.table_location import TablePath
from generator.importer.staging.table_csv import Row, RowsDiff
from generator.read.folders.schema_versions import committed_catalogue

# By display path, a file's content before and after. None or no bytes mean that there is no file.
Versions = Mapping[str, tuple[bytes | None, bytes | None]]


class ComparedTables:
    """Compares the ``versions`` of some files of a village. Its other files are taken from the disk.

    If a ``commit`` has already made the change, both versions are read with the schemas of that commit.
    """

    def __init__(
        self, config: CountyConfig, village: Village, versions: Versions, day: date, commit: str = ""
    ) -> None:
        self._versions = versions
        folder = config.settings.content / village.folder
        disk = state_of_folder(folder, config.display_path(folder), "")
        if commit and resolve_commit(config.root, commit):
            with BlobReader(config.root) as reader:
                disk = replace(disk, catalogue=committed_catalogue(config, commit, reader))
        before = _with_files(disk, {path: old for path, (old, _new) in versions.items()})
        after = _with_files(disk, {path: new for path, (_old, new) in versions.items()})
        states = SnapshotStates(before, after, config).of_villages([village], day)
        # The rows of a new file are shown as its content, and not as changes.
        changes = (compare_village(old, new).records_without_new_rows for old, new in states)
        self.changes = {change.key: change for of_village in changes for change in of_village}

    def of(self, location: TablePath) -> TableChanges:
        """Return the changes of one record. Those of a list name persons, and are only for a reviewer."""
        path = location.display_path
        change = self.changes.get(path)
        if not location.item.is_private:
            return worded_change(location, change)
        before, after = self._versions[path]
        listed = list_changes(location, before or b"", after or b"")
        return replace(listed, notes=tuple(_notes(change)) if change else ())


def worded_change(location: TablePath, change: RecordChange | None) -> TableChanges:
    """Return the change of a public record as the desk lists it."""
    path = location.display_path
    if change is None:
        return TableChanges(location.title, path, _("Same content"), (), 0, False)
    item = change.subject.item or location.item
    rows = tuple(row for table in _edited_tables(change) for row in _views(table, item))
    summary = _summary(change, item, rows)
    return TableChanges(
        title=location.title,
        display_path=path,
        summary=summary,
        rows=rows,
        left=0,
        is_private=False,
        notes=tuple(_notes(change)),
    )


def changes_between(config: CountyConfig, location: TablePath, before: bytes, after: bytes) -> TableChanges:
    """Return how two versions of one record differ."""
    compared = ComparedTables(config, location.village, {location.display_path: (before, after)}, date.max)
    return compared.of(location)


def _with_files(snapshot: Snapshot, files: Mapping[str, bytes | None]) -> Snapshot:
    ids = {path: content_id for path, content_id in snapshot.content_ids.items() if path not in files}
    ids |= {path: hashlib.sha256(content).hexdigest() for path, content in files.items() if content}
    return replace(
        snapshot, content_ids=ids, read=lambda path: files[path] if path in files else snapshot.read(path)
    )


def _edited_tables(change: RecordChange) -> tuple[TableChange, ...]:
    """Return the tables whose rows are listed. The rows of a new file are shown as its content."""
    return () if change.kind is ChangeKind.ADDED else change.rows.tables


def _summary(change: RecordChange, item: DisclosureItem, rows: tuple[RowChangeView, ...]) -> str:
    if change.rows.unread == "before" and change.after and not item.is_document:
        return replaced_text(sum(len(table.lines) for table in change.after.readable_tables.values()))
    if change.rows.refusal is not None:
        reason = refusal_text(change.rows.refusal, change.rows.unread)
        return _("Not compared: {reason}").format(reason=reason)
    if change.kind is ChangeKind.REARRANGED:
        return _("Rows moved between files, which is not a correction")
    if change.kind is ChangeKind.FORMATTING:
        return _("Same content")
    if change.only_follows:
        return _("No direct changes, only those carried over from earlier periods")
    if only_adds_receipts(change.rows):
        return _("No figure changed, only receipts")
    if item.is_document and rows:
        return ngettext("{count} change", "{count} changes", len(rows)).format(count=len(rows))
    counts = (phrase for table in _edited_tables(change) for phrase in change_counts(_rows_of(table)[0]))
    return join_clauses(counts) or _("no rows changed directly")


def _notes(change: RecordChange) -> Iterator[str]:
    yield from change_notes(change)
    for table in _edited_tables(change):
        columns = table.difference.columns
        for column in columns.removed if columns.after else ():
            yield _("Column “{column}” removed").format(column=translate_term(column))
    if change.amount:
        yield _("¥{amount} involved").format(amount=f"{change.amount:,.2f}")


def _views(table: TableChange, item: DisclosureItem) -> Iterator[RowChangeView]:
    if table.is_of_fields:
        for kind, row, cells in table.entered.by_line():
            name, text = row.cells[0], row.cells[-1]
            before = text if kind == "removed" else "".join(cell.before for cell in cells)
            after = "" if kind == "removed" else text
            change = ("", worded_cell(before, item, name), worded_cell(after, item, name))
            yield RowChangeView(kind, translate_term(name), (change,))
    elif table.part in item.parts:
        yield from part_views(item, table.part, _rows_of(table)[0])
    elif table.schema.fields:
        yield from row_views(replace(item, schema=table.schema), *_rows_of(table), shows_lists=True)


def _rows_of(table: TableChange) -> tuple[RowsDiff, dict[Row, int]]:
    """Return a table's changes in the columns of its schema, and the place of each new row in the table."""
    difference = table.difference
    fields = [field.name for field in table.schema.fields]
    openings = {effect.series for effect in table.entered.effects if effect.opening}
    edits = with_typed_openings(table.entered, difference, openings)
    places = {line: place for place, line in enumerate(table.after.lines, 1)}

    def in_schema(cells: Mapping[str, str]) -> Row:
        return tuple(cells.get(name, "") for name in fields)

    def named(row: RowAt) -> dict[str, str]:
        return dict(zip(difference.columns.names, row.cells, strict=True))

    # By line: all new cells of each changed row, the former values of its changed cells, and the rows that
    # somebody edited. The other rows "followed": only their balances, totals or numbers differ.
    later = {row.after.line: named(row.after) for row in difference.changed}
    former = {row.after.line: {cell.column: cell.before for cell in row.cells} for row in difference.changed}
    edited = {row.after.line for row in edits.changed if ("changed", row.after.line) not in edits.repeats}
    for line, cells in _with_new_columns(table):
        later.setdefault(line, cells)
        former.setdefault(line, {}).update(dict.fromkeys(difference.columns.added, ""))
        edited.add(line)
    if not (edited or edits.added or edits.removed):
        # Only balances, totals or row numbers differ, and no edited row explains them.
        edited = set(list(later)[:1])
    pairs = {line: (in_schema(later[line] | former[line]), in_schema(later[line])) for line in sorted(later)}
    numbers = {after: places.get(line, 0) for line, (_before, after) in pairs.items()}
    numbers |= {in_schema(named(row)): places.get(row.line, 0) for row in edits.added}
    added = tuple(in_schema(named(row)) for row in edits.added)
    removed = tuple(in_schema(named(row)) for row in edits.removed)
    changed = tuple(pair for line, pair in pairs.items() if line in edited)
    followed = tuple(pair for line, pair in pairs.items() if line not in edited)
    return RowsDiff(added=added, removed=removed, changed=changed, followed=followed), numbers


def _with_new_columns(table: TableChange) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield the line and the cells of each existing row that has a value in a new column."""
    columns = table.difference.columns
    if not (columns.before and columns.added):
        return
    added = {row.line for row in table.difference.added}
    for line, row in zip(table.after.lines, table.after.rows(), strict=True):
        cells = dict(zip(table.after.columns, row, strict=True))
        if line not in added and any(cells.get(name) for name in columns.added):
            yield line, cells
