"""Finds what became of the rows of a correction: rewritten at once, or edited later."""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterator, Mapping, Sequence

from generator.compare.changes.rows.file_diff import TableChange
from generator.compare.changes.rows.table_diff import RowAt
from generator.compare.changes.rows.text_table import normalise_number
from generator.core.values.item import Field
from generator.core.values.table import Table


def found_again(rows: Sequence[RowAt], change: TableChange, now: Table) -> Iterator[int]:
    """Yield the index of each of ``rows`` in the table ``now``, found by content, key, or date and lead.

    Identical rows are paired in order. If one of them was deleted, none of them is paired.
    """
    columns = change.difference.columns
    fields = {
        field.name: field
        for field in now.schema.fields
        if field.name in columns.after and field.name in now.texts
    }
    text_columns, key, about = _identifying_columns(fields, change, now)
    then = dict(zip(columns.after, zip(*change.after.rows(), strict=True), strict=False))

    def alike(texts: Mapping[str, Sequence[str]], names: Sequence[str]) -> dict[Hashable, list[int]]:
        groups: dict[Hashable, list[int]] = {}
        cells = (
            map(normalise_number if fields[name].is_numeric else str.strip, texts[name]) for name in names
        )
        for index, values in enumerate(zip(*cells, strict=True)):
            groups.setdefault(values, []).append(index)
        return groups

    new_lines: dict[int, int] = {}
    for names in filter(None, (text_columns, key, about)):
        if not then or all(row.line in new_lines for row in rows):
            break
        later = alike(now.texts, names)
        taken = set(new_lines.values())
        for values, earlier in alike(then, names).items():
            earlier_lines = (change.after.lines[index] for index in earlier)
            lines = [line for line in earlier_lines if line not in new_lines]
            same = [index for index in later.get(values, ()) if index not in taken]
            if len(same) == len(lines) or (names is text_columns and len(same) > len(lines)):
                new_lines.update(zip(lines, same, strict=False))
    return (new_lines[row.line] for row in rows if row.line in new_lines)


def _identifying_columns(
    fields: Mapping[str, Field], change: TableChange, now: Table
) -> tuple[list[str], list[str], list[str]]:
    """Return three sets of columns that identify a row: its content, its key, and its date and lead column.

    A key that is a serial number is left out, because rows may have been renumbered.
    """
    key = [name for name in change.difference.key if name in fields]
    serial = key if len(key) == 1 and all(map(str.isdecimal, now.texts[key[0]])) else []
    text_columns = [
        name
        for name, field in fields.items()
        if name not in serial and not field.is_derived and field.role != "voucher"
    ]
    about = [name for name in map(now.schema.name_of, ("date", "lead")) if name and name in fields]
    return text_columns, [] if serial else key, about


def not_rewritten(change: TableChange) -> list[RowAt]:
    """Return the removed rows, less those for which a row with the same day and lead was added."""
    names = change.difference.columns.names
    about = [names.index(name) for name in map(change.schema.name_of, ("date", "lead")) if name in names]
    if change.schema.name_of("lead") not in names:
        return list(change.entered.removed)
    added = Counter(tuple(row.cells[column] for column in about) for row in change.entered.added)
    gone = []
    for row in change.entered.removed:
        name = tuple(row.cells[column] for column in about)
        added[name] -= 1
        if added[name] < 0:
            gone.append(row)
    return gone
