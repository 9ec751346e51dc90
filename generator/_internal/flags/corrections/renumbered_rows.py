"""Follows the rows of a correction through new running numbers and later edits."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterator, Mapping, Sequence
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
    """Yield the index that each of ``rows`` has ``now``: by all it says, its key, or its day and its lead.

    Rows that are alike are told apart by their order. If one of them is gone, none is taken for another.
    """
    columns, schema = change.difference.columns, now.schema
    fields = {one.name: one for one in schema.fields if one.name in columns.after and one.name in now.texts}
    key = [name for name in change.difference.key if name in fields]
    serial = key if len(key) == 1 and all(map(str.isdecimal, now.texts[key[0]])) else []
    said = [
        n for n, one in fields.items() if n not in serial and not one.is_derived and one.role != "voucher"
    ]
    about = [name for name in map(schema.name_of, ("date", "lead")) if name and name in fields]
    then = dict(zip(columns.after, zip(*change.after.rows(), strict=True), strict=False))

    def alike(texts: Mapping[str, Sequence[str]], names: Sequence[str]) -> dict[Hashable, list[int]]:
        groups: dict[Hashable, list[int]] = {}
        cells = (map(normalise_number if fields[n].is_numeric else str.strip, texts[n]) for n in names)
        for index, values in enumerate(zip(*cells, strict=True)):
            groups.setdefault(values, []).append(index)
        return groups

    found: dict[int, int] = {}
    for names in filter(None, (said, [] if serial else key, about)):
        if not then or all(row.line in found for row in rows):
            break
        later, taken = alike(now.texts, names), set(found.values())
        for values, earlier in alike(then, names).items():
            lines = [line for at in earlier if (line := change.after.lines[at]) not in found]
            same = [at for at in later.get(values, ()) if at not in taken]
            if len(same) == len(lines) or (names is said and len(same) > len(lines)):
                found.update(zip(lines, same, strict=False))
    return (found[row.line] for row in rows if row.line in found)


def not_rewritten(change: TableChange) -> list[RowAt]:
    """Return the removed rows, less those for which a row with the same day and lead was added."""
    names = change.difference.columns.names
    about = [names.index(name) for name in map(change.schema.name_of, ("date", "lead")) if name in names]
    old = dict.fromkeys(change.entered.removed)
    if change.schema.name_of("lead") in names:
        _take_pairs(
            old, dict.fromkeys(change.entered.added), lambda row: tuple(row.cells[at] for at in about)
        )
    return list(old)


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
    if not is_counted or not said:
        return table
    unchanged = _take_pairs(old, new, lambda row: tuple(content(row).values()))
    about = [said[name][0] for name in map(table.schema.name_of, ("date", "lead")) if name and name in said]
    pairs = _take_pairs(old, new, lambda row: tuple(row.cells[at] for at in about)) if about else []
    if not unchanged and all(difference.key_of(was) == difference.key_of(now) for was, now in pairs):
        return table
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
