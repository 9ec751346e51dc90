"""Produces a village's corrections cell by cell, and the versions of the rows that they changed.

A row's "life" is the series of its versions across a record's corrections. A "part" is one list of a
document, and is "" for a table's own rows.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import count
from pathlib import PurePosixPath
from typing import NamedTuple

from generator.compare.changes.rows.file_diff import TableChange
from generator.compare.changes.rows.redaction import redact_text
from generator.compare.changes.rows.table_diff import CellChange, RowAt
from generator.compare.changes.rows.text_table import are_readable
from generator.compare.corrections.correction_kinds import Correction, RowPlace, row_place
from generator.compare.corrections.correction_phrases import reason_text
from generator.compare.corrections.row_lives import RowLife, current_rows, follow_rows
from generator.core.language import _
from generator.core.values.resource import Resource, publishable
from generator.privacy.detectors.detect_personal_data import office_lines
from generator.read.folders.stored_files import canonical_path, is_named_freely
from generator.render.data.public_corrections import public_correction
from generator.render.data.village_data import VillageData
from generator.render.exports.export_tables import (
    CORRECTIONS,
    INTEGER,
    NUMBER,
    ROW_VERSIONS,
    ExportTable,
    ItemTables,
    Row,
    columns_by_field,
    period_and_slug,
)


class _Change(NamedTuple):
    """One changed cell, redacted. ``place`` is None for a cell that was only renumbered."""

    place: RowPlace | None
    part: str
    line: int | None
    kind: str
    cell: CellChange


# The changed cells of one correction by row, each under its number in the table of corrections.
_Listed = dict[RowPlace | None, dict[int, CellChange]]
_NO_CELLS = _Change(None, "", None, "", CellChange("", "", ""))


def correction_rows(village_data: VillageData, tables: ItemTables) -> Iterator[tuple[str, Row]]:
    """Yield the rows of the tables of corrections and of row versions, each with its table's name."""
    village = village_data.village
    offices = office_lines([contact.phone for contact in village.contacts])
    published = {
        resource.path: resource for resource in publishable(village_data.checked_village.package.resources)
    }
    histories: dict[str, list[tuple[Correction, _Listed]]] = {}
    numbers = count(1)
    for correction in village_data.corrections.entries:
        subject = correction.subject
        if (subject.name, "") not in tables:
            continue
        record = (
            village.slug,
            village.code,
            village.name,
            subject.name,
            *_present_name(correction, published),
        )
        details = _details(correction, offices)
        public = _with_withdrawn_rows(public_correction(village_data, correction))
        changes = list(_changes(public, offices))
        listed: _Listed = {}
        for place, part, line, kind, cell in changes or [_NO_CELLS]:
            number = next(numbers)
            listed.setdefault(place, {})[number] = cell
            names = tables.get((subject.name, part), tables[subject.name, ""]).names
            before = names.cell(cell.column, cell.before)
            after = names.cell(cell.column, cell.after)
            change = (names.column(part), line, kind, names.column(cell.column), before, after)
            yield CORRECTIONS, (*record, number, *details, *change, int(not correction.is_waiting))
        if changes:
            # Rows are traced by all their cells, but their versions get only the cells in ``listed``.
            histories.setdefault(correction.edited_path, []).append(
                (_with_withdrawn_rows(correction), listed)
            )
    numbers = count(1)
    for history in histories.values():
        for row in _version_rows(history[::-1], published, tables):
            yield ROW_VERSIONS, (village.slug, next(numbers), *row)


def _present_name(correction: Correction, published: Mapping[str, Resource]) -> tuple[str, str]:
    """Return the period and the slug of the record that has the corrected rows today."""
    return period_and_slug(published.get(correction.path, correction.subject).stem)


def _with_withdrawn_rows(correction: Correction) -> Correction:
    """Return a withdrawal as a change that removes the rows, and any other correction as it is."""
    return replace(correction, changes=correction.gone) if correction.gone.tables else correction


def _details(correction: Correction, offices: frozenset[str]) -> Row:
    reason = correction.reason and reason_text(correction, offices)
    trailers = (redact_text(text, "", offices) for text in (correction.role, correction.reviewed, reason))
    path = _published_path(correction.path, correction)
    return correction.since, correction.kind_title, *trailers, correction.commit, path


def _published_path(path: str, correction: Correction) -> str:
    """Return a path of the corrected file without the words of its name, which may be personal."""
    return correction.subject.logged_path if is_named_freely(path) else canonical_path(path)


def _changes(correction: Correction, offices: frozenset[str]) -> Iterator[_Change]:
    """Yield every directly edited cell of a correction."""
    titles = {"removed": _("Deleted"), "changed": _("Changed"), "added": _("Added")}
    for table in correction.changes.tables:
        for kind, row, cells in _edited_rows(table):
            place = row_place(table, kind, row) if row else None
            line = _line(table, row) if row else None
            # A field in a document's head is compared as a row of two cells: its name and its value.
            is_field = row is not None and not row.line
            for cell in cells[-1:] if is_field else cells:
                column = row.cells[0] if row and is_field else cell.column
                before, after = (redact_text(text, column, offices) for text in (cell.before, cell.after))
                yield _Change(place, table.part, line, titles[kind], CellChange(column, before, after))


def _edited_rows(table: TableChange) -> Iterator[tuple[str, RowAt | None, Sequence[CellChange]]]:
    edits = table.entered
    names = table.difference.columns.names
    for row in edits.removed:
        yield "removed", row, [CellChange(name, old, "") for name, old in zip(names, row.cells, strict=True)]
    for change in edits.changed:
        yield "changed", change.after, change.cells
    yield "changed", None, edits.renumbered
    for row in edits.added:
        yield "added", row, [CellChange(name, "", new) for name, new in zip(names, row.cells, strict=True)]


def _line(table: TableChange, row: RowAt) -> int:
    """Return a row's number in the export, where a document's head and each of its lists count from 1."""
    # The diff counts a heading row above each list, which a document does not have.
    return row.line - 1 if table.part else row.line or 1


def _version_rows(
    history: Sequence[tuple[Correction, _Listed]], published: Mapping[str, Resource], tables: ItemTables
) -> Iterator[Row]:
    """Yield the versions of the corrected rows of one record, whose ``history`` begins with the oldest."""
    corrections = [correction for correction, _listed in history]
    subject = corrections[-1].subject
    lives = follow_rows(corrections)
    resource = published.get(corrections[-1].edited_path)
    places = _current_places(lives, resource) if resource else {}
    origin = _origin(corrections[0])
    for number, life in enumerate(lives, 1):
        if table := tables.get((subject.name, life.part)):
            line, position = places.get(life, (None, None))
            name = _present_name(life.versions[-1].made, published)
            row = (f"{origin}.{number}", table.name, *name, line)
            yield from ((*row, *cells, position) for cells in _versions(life, history, table))


def _origin(oldest: Correction) -> str:
    """Return the start of a record's row ids: its name and log entry before its first correction."""
    path = oldest.before.path if oldest.before else oldest.edited_path
    entry = int(oldest.before.line) if oldest.before else 0
    name = "/".join(PurePosixPath(_published_path(path, oldest)).with_suffix("").parts[-3:])
    return f"{name}#{entry}"


def _current_places(lives: Sequence[RowLife], resource: Resource) -> dict[RowLife, tuple[int, int]]:
    """Return the line and the position that each row which is still published has in the export."""
    return {
        life: (index + 1 if resource.item.is_document else table.lines[index], index + 1)
        for part, table in {"": resource.table, **resource.parts}.items()
        for index, life in current_rows(lives, table, part).items()
    }


def _versions(
    life: RowLife, history: Sequence[tuple[Correction, _Listed]], table: ExportTable
) -> Iterator[Row]:
    """Yield each version of a row, with one line for each field that the table of corrections lists."""
    steps = [
        (row_version, history[row_version.step][1].get(row_version.place)) for row_version in life.versions
    ]
    edits = [(row_version, cells) for row_version, cells in steps if cells]
    values: dict[str, str] = {}
    numeric = {name for name, column in columns_by_field(table).items() if column.kind in (NUMBER, INTEGER)}
    for cell in (cell for _edit, cells in edits for cell in cells.values()):
        if cell.before or cell.after:
            values.setdefault(cell.column, cell.before)
        if not are_readable(cell.before, cell.after):
            numeric.discard(cell.column)
    is_original = bool(edits) and edits[0][0].kind != "added"
    if is_original:
        for name, old in values.items():
            # The cells are the columns "version" to "correction" of the table ``row_versions``.
            yield 1, None, "original", *_named_cell(table, name, old), int(name in numeric), None
    for version, (edit, cells) in enumerate(edits, 2 if is_original else 1):
        causes = {cell.column: number for number, cell in cells.items()}
        values |= {cell.column: cell.after for cell in cells.values() if cell.column in values}
        for name, value in values.items():
            named = _named_cell(table, name, value)
            yield version, edit.made.since, edit.kind, *named, int(name in numeric), causes.get(name)


def _named_cell(table: ExportTable, column: str, text: str) -> tuple[str, str]:
    """Return a cell's column and text in the export's language."""
    return table.names.column(column), table.names.cell(column, text)
