"""Tells the rows that a correction changed from those that it only gave another running number."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterator, Sequence
from dataclasses import replace

from generator._internal.diff.file_diff import TableChange
from generator._internal.diff.manual_changes import amount_changes
from generator._internal.diff.table_diff import CellChange, RowAt, RowChange
from generator._internal.diff.text_table import normalise_number
from generator._internal.history.corrections.correction_kinds import Correction
from generator._internal.model.table import Table


def without_renumbering(correction: Correction) -> Correction:
    """Return ``correction`` with its rows matched by what they say, where their numbers have moved."""
    tables = tuple(map(_rematched, correction.changes.tables))
    return replace(correction, changes=replace(correction.changes, tables=tables))


def found_again(rows: Sequence[RowAt], change: TableChange, now: Table) -> Iterator[int]:
    """Yield the index that each of ``rows`` has ``now``, by its day and its lead: lines may have moved."""
    names = change.difference.columns.names
    about = [
        name for name in map(now.schema.name_of, ("date", "lead")) if name in names and name in now.texts
    ]
    waiting: dict[Hashable, dict[int, int]] = {}
    for index, line in enumerate(now.lines):
        waiting.setdefault(tuple(now.texts[name][index].strip() for name in about), {})[line] = index
    for row in rows:
        same = waiting.get(tuple(row.cells[names.index(name)].strip() for name in about), {})
        if row.line in same:
            yield same[row.line]
        elif about and len(same) == 1:
            yield from same.values()


def _rematched(table: TableChange) -> TableChange:
    difference, entered, names = table.difference, table.entered, table.difference.columns.names
    if len(difference.key) != 1 or not (entered.changed or (entered.added and entered.removed)):
        return table
    said = {
        field.name: (names.index(field.name), field.is_numeric)
        for field in table.schema.fields
        if field.name in names and field.name not in difference.key
        if not field.is_derived and field.role != "voucher"
    }

    def content(row: RowAt) -> dict[str, str]:
        return {
            name: normalise_number(row.cells[at]) if is_numeric else row.cells[at]
            for name, (at, is_numeric) in said.items()
        }

    moved = [row for row in entered.changed if any(cell.column in said for cell in row.cells)]
    old = dict.fromkeys((*entered.removed, *(row.before for row in moved)))
    new = dict.fromkeys((*entered.added, *(row.after for row in moved)))
    is_counted = all(difference.key_of(row)[0].isdecimal() for row in (*old, *new))
    if not is_counted or not said or not _take_pairs(old, new, lambda row: tuple(content(row).values())):
        return table
    about = [said[name][0] for name in map(table.schema.name_of, ("date", "lead")) if name and name in said]
    pairs = _take_pairs(old, new, lambda row: tuple(row.cells[at] for at in about)) if about else []
    changed = [row for row in entered.changed if not any(cell.column in said for cell in row.cells)]
    for before, after in (*pairs, *_take_pairs(old, new, difference.key_of)):
        was, now = content(before), content(after)
        cells = (
            CellChange(name, before.cells[at], after.cells[at])
            for name, (at, _is_numeric) in said.items()
            if was[name] != now[name]
        )
        changed.append(RowChange(before, after, tuple(cells)))
    entered = replace(entered, added=tuple(new), removed=tuple(old), changed=tuple(changed))
    moves = tuple(amount_changes(entered, difference, table.schema))
    return replace(table, entered=replace(entered, moves=moves))


def _take_pairs(
    old: dict[RowAt, None], new: dict[RowAt, None], key: Callable[[RowAt], Hashable]
) -> list[tuple[RowAt, RowAt]]:
    """Return the old and new rows with equal keys, and take them out."""
    waiting: dict[Hashable, list[RowAt]] = {}
    for row in reversed(old):
        waiting.setdefault(key(row), []).append(row)
    pairs = [(same.pop(), row) for row in new if (same := waiting.get(key(row)))]
    for before, after in pairs:
        del old[before], new[after]
    return pairs
