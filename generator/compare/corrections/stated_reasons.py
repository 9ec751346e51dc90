"""Gives a correction the reasons, roles and reviews of the commits that made it.

Readers see only the combined diff of all commits between two publications. Each cell of that diff is traced
to the commit that wrote it. So a commit that only saved the file again, or made a typo that was fixed before
publication, needs no reason.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Container, Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import date
from typing import NamedTuple

from generator.compare.changes.rows.file_diff import (
    MISSING,
    FileChanges,
    TableChange,
    Tables,
    compare_read,
    tables_by_part,
)
from generator.compare.changes.rows.manual_changes import with_typed_openings
from generator.compare.changes.rows.table_diff import CellChange, RowAt
from generator.compare.changes.rows.text_table import CompareProblem, are_readable, normalise_number
from generator.compare.corrections.correction_kinds import (
    CommitOrigin,
    Correction,
    CorrectionKind,
    Edit,
    RowPlace,
    row_place,
)
from generator.compare.corrections.lent_reasons import (
    OpenEdits,
    changed_balances,
    fixed_balances,
    money_edits,
)
from generator.compare.versions.timeline import FileVersion
from generator.core.language import join_list, join_statements
from generator.read.formats.decode_text import decode_or_none
from generator.read.mapping_versions import (
    as_committed,
)
from generator.read.record_path import RecordPath

# Returns the content of a git blob, given its id or "<commit>:<path>"; None if the clone lacks it.
Read = Callable[[str], bytes | None]


class _Cell(NamedTuple):
    """A value written to a cell. The row is identified by ``name``, since row numbers differ by branch.

    The deletion of a row has no ``column``.
    """

    part: str
    name: str
    column: str
    value: str


_Writers = dict[_Cell, FileVersion]
# One manual edit: its row, its column, the new value, and the unreadable value that it repaired, if any.
_Written = tuple[RowPlace, str, _Cell, _Cell | None]
# A placeholder for a change that belongs to no single cell, such as a removed column. Its commit always
# counts as contributing to the correction.
_WHOLE = _Cell("", "", "", "")
_NUMBER = r"-?\d+(?:\.\d+)?"


def with_commits(
    correction: Correction,
    versions: Sequence[FileVersion],
    read: Read,
    earlier: Sequence[FileVersion] = (),
    renames: Sequence[FileVersion] = (),
) -> Correction:
    """Return ``correction`` with the roles, reasons and reviewers of the ``versions`` that contributed.

    The correction counts as reviewed only if each of those versions was. ``earlier`` are the file's older
    versions, whose values a merge may bring in. ``renames`` gave the file its new name; they contribute
    even if they changed no cell.
    """
    versions = versions or renames
    if not versions:
        return correction
    # The versions whose reason no longer applies, because a commit without a reason overwrote their values.
    outdated: set[FileVersion] = set()
    if correction.kind == CorrectionKind.REMOVED:
        versions = versions[-1:]
    elif len(versions) > 1 or versions[0].joins_branches:
        edits, contributors, outdated = _traced(correction, versions, read, earlier)
        if correction.kind == CorrectionKind.RESTORED:
            contributors = list(dict.fromkeys((*contributors, versions[-1])))
        correction = replace(correction, edits=edits)
        versions = contributors or versions
    versions = list(dict.fromkeys((*versions, *renames)))
    outdated.difference_update(renames)
    reviewers = dict.fromkeys(version.trailers.reviewed for version in versions)
    roles = tuple(dict.fromkeys(role for version in versions for role in version.role.split("、")))
    current = (version for version in versions if version not in outdated)
    reasons = dict.fromkeys(version.reason for version in current if version.reason)
    return replace(
        correction,
        role=join_list(roles),
        origin=CommitOrigin(
            roles=roles,
            claimed=versions[-1].authored.day,
            authored=tuple(dict.fromkeys(version.authored.id for version in versions)),
            commits=tuple(dict.fromkeys(version.commit.id for version in versions)),
        ),
        reason=join_statements(reasons),
        reviewed=join_list(reviewers) if all(reviewers) else "",
        commit=versions[-1].authored.short,
    )


def _traced(
    correction: Correction, versions: Sequence[FileVersion], read: Read, earlier: Sequence[FileVersion]
) -> tuple[tuple[Edit, ...], list[FileVersion], set[FileVersion]]:
    """Return the edit behind each changed cell, the contributing versions, and those with a stale reason."""
    merge = next((version for version in reversed(versions) if version.joins_branches), None)
    written = list(_written(correction.changes))
    writers, touched = _writers(
        versions, correction.subject, read, _following_cells(correction.changes, written)
    )
    known = _writers(earlier, correction.subject, read)[0] | writers if merge else writers
    # Also match cells without their row's name, because a later commit may have renamed the row.
    by_value = {cell._replace(name=""): version for cell, version in writers.items()}
    edits = []
    places = {_WHOLE}
    contributors = set()
    silent = set()
    for row, column, cell, _repaired in written:
        places.add(cell._replace(value=""))
        if version := known.get(cell) or by_value.get(cell._replace(name="")) or merge:
            edits.append(Edit(row, column, version.commit.id, version.reason))
            contributors.add(version)
            if not version.reason:
                silent.add(cell._replace(value=""))
    # If a commit without a reason overwrote a value, the reason for the old value must not appear to explain
    # the new one.
    explained = places - silent
    explaining = contributors | {version for version, place in touched if place in explained}
    contributors |= {version for version, place in touched if place in places}
    return (
        tuple(edits),
        [version for version in (*earlier, *versions) if edits and version in contributors],
        contributors - explaining,
    )


def _writers(
    versions: Sequence[FileVersion], subject: RecordPath, read: Read, following: Container[_Cell] = ()
) -> tuple[_Writers, list[tuple[FileVersion, _Cell]]]:
    """Return the version that wrote each value, and (version, cell) for every newly written value.

    A commit without a reason that only repairs an unreadable cell or line completes the earlier change. The
    value is then credited to the earlier commit, if that one has a reason. A commit that only writes
    balances or the totals among ``following`` is credited with the amounts that had made those disagree.
    """
    writers: _Writers = {}
    touched: list[tuple[FileVersion, _Cell]] = []
    before: Tables = {}
    open_edits: OpenEdits[tuple[_Cell, ...]] = OpenEdits()
    is_broken = False
    # A document with a punctuation mistake may still parse, but into the wrong cells. So a commit may be a
    # repair even though the previous version was readable.
    is_document = subject.item is not None and subject.item.is_document
    # The last version that has a reason, with the lines that it wrote.
    explained: tuple[FileVersion | None, set[str]] = None, set()
    for version in (edit for edit in versions if not edit.joins_branches):
        commit = (version.source or version.commit).id
        name = f"{commit}^:{version.path}"
        old = read(name) if name.isprintable() else None
        new = read(version.blob) if version.blob else None
        parent = tables_by_part(old, as_committed(subject, f"{commit}^"))
        if parent and not isinstance(parent, CompareProblem) and not is_broken:
            before = parent
        after = tables_by_part(new, as_committed(subject, commit))
        changes = compare_read(before, after, subject) if after else MISSING
        rewritten = explained[1] if is_broken else explained[1] - _lines(new)
        touched += _under_new_names(touched, changes)
        cells = list(_written(changes))
        for _row, _column, cell, repaired in cells:
            if version.reason and not cell.column:
                # A row that is deleted again had only moved to another file, or had been put back.
                writers.pop(cell, None)
            if cell not in writers:
                touched.append((version, cell._replace(value="")))
            is_repair = (is_broken or is_document) and _appears_in(cell.value, rewritten)
            # The versions that may be credited with this value, in order of preference. The first with a
            # reason wins.
            rivals = (
                writers.get(cell),
                version,
                repaired and writers.get(repaired),
                is_repair and explained[0],
            )
            writers[cell] = next((rival for rival in rivals if rival and rival.reason), version)
        only_agrees = bool(version.reason) and all(
            cell in following for _row, _column, cell, _repaired in cells
        )
        balances = changed_balances(changes)
        if not only_agrees:
            _add_open_edits(open_edits, changes, cells)
        elif not balances:
            balances = fixed_balances(old, new, as_committed(subject, commit))
        for cause in (cell for settled in open_edits.settle(balances) for cell in settled):
            if only_agrees and not writers[cause].reason:
                writers[cause] = version
        removes_columns = any(table.difference.columns.removed for table in changes.tables)
        if removes_columns or (version.reason and not cells):
            touched.append((version, _WHOLE))
        is_broken = changes.refusal is not None
        if version.reason:
            explained = version, _lines(new) - _lines(old)
    return writers, touched


def _add_open_edits(
    open_edits: OpenEdits[tuple[_Cell, ...]], changes: FileChanges, written: Iterable[_Written]
) -> None:
    """Add each edit of money in one commit, labelled with the cells that it has ``written``."""
    cells: dict[tuple[RowPlace, str], list[_Cell]] = {}
    for place, column, cell, _repaired in written:
        cells.setdefault((place, column), []).append(cell)
    for place, columns, moved in money_edits(changes):
        open_edits.add(tuple(cell for column in columns for cell in cells.get((place, column), ())), moved)


def _following_cells(changes: FileChanges, written: Iterable[_Written]) -> set[_Cell]:
    """Return the changed cells that only follow the ``written`` ones, such as the total of a statement."""
    changed = {
        _Cell(table.part, _row_name(table, row.after), cell.column, normalise_number(cell.after))
        for table in changes.tables
        for row in table.difference.changed
        for cell in row.cells
    }
    return changed - {cell for _row, _column, cell, _repaired in written}


def _row_name(table: TableChange, row: RowAt) -> str:
    return table.name_of(row) or " ".join(table.difference.key_of(row))


def _under_new_names(
    touched: Iterable[tuple[FileVersion, _Cell]], changes: FileChanges
) -> list[tuple[FileVersion, _Cell]]:
    """Return copies of the ``touched`` cells whose rows ``changes`` renames, with the new row names."""
    names = {
        table.name_of(row.before): table.name_of(row.after)
        for table in changes.tables
        for row in table.entered.changed
    }
    return [
        (version, cell._replace(name=names[cell.name]))
        for version, cell in touched
        if names.get(cell.name, cell.name) != cell.name
    ]


def _lines(content: bytes | None) -> set[str]:
    return set((decode_or_none(content or b"") or "").splitlines())


def _appears_in(value: str, lines: Iterable[str]) -> bool:
    """Return whether one of ``lines`` has ``value``, and not as a part of a longer number."""
    text = "\n".join(lines)
    if re.fullmatch(_NUMBER, value):
        return value in map(normalise_number, re.findall(_NUMBER, text))
    return bool(text) and value in text


def _written(changes: FileChanges) -> Iterator[_Written]:
    """Yield (row, column, new value, repaired value) for each edit made by hand.

    The repaired value is the cell's old value if that could not be parsed, and otherwise None.
    """
    for table in changes.tables:
        schema, difference = table.schema, table.difference
        openings = {effect.series for effect in table.entered.effects if effect.opening}
        following = {*difference.key, schema.name_of("balance"), schema.name_of("voucher")}
        for kind, row, changed in with_typed_openings(table.entered, difference, openings).by_line():
            place = row_place(table, kind, row)
            name = _row_name(table, row)
            if kind == "removed":
                yield place, "", _Cell(table.part, name, "", ""), None
                continue
            cells = changed or [cell for cell in difference.cells_of(row) if cell.column not in following]
            for cell in cells:
                written = _Cell(table.part, name, cell.column, normalise_number(cell.after))
                repaired = None if _was_readable(cell, table) else written._replace(value=cell.before)
                yield place, cell.column if changed else "", written, repaired


def _was_readable(cell: CellChange, table: TableChange) -> bool:
    field = next((column for column in table.schema.fields if column.name == cell.column), None)
    if field is not None and field.type == "date":
        try:
            date.fromisoformat(cell.before)
        except ValueError:
            return False
    return field is None or not field.is_numeric or are_readable(cell.before)
