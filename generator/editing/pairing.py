"""Finds which stored entry each row of a table's next version continues."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from decimal import Decimal
from difflib import SequenceMatcher

from generator.core.values.item import Field, TableSchema
from generator.core.values.names import standard_choice
from generator.editing.own_notation import number_in
from generator.read.tables.pair_rows import KnownRow, pair_rows
from generator.read.tables.row_matching import Row

Cells = Mapping[str, str]


def meaning(field: Field, cell: str) -> str | Decimal:
    """Return what a canonical cell says: 8 equals 8.00, Taxes equals 税费, and a default an empty cell."""
    if field.is_numeric and (number := number_in(cell)) is not None:
        return number
    return "" if cell == field.default else standard_choice(field, cell)


def comparable_row(fields: Sequence[Field], cells: Cells) -> Row:
    """Return a row's ``fields`` as texts that are equal if their meanings are."""
    meanings = (meaning(field, cells.get(field.name, "")) for field in fields)
    return tuple(cell if isinstance(cell, str) else str(cell.normalize()) for cell in meanings)


def paired_rows(schema: TableSchema, old: Sequence[Cells], new: Sequence[Cells]) -> dict[int, int]:
    """Return the index of the old row for each new row that may inherit its comments and unread cells."""
    facts = [field for field in schema.fields if not field.is_derived and field.name != schema.rows.counter]

    def known(cells: Cells) -> KnownRow:
        return KnownRow(comparable_row(facts, cells), cells.get(schema.rows.counter, ""))

    before = dict(enumerate(map(known, old)))
    after = dict(enumerate(map(known, new)))
    return {
        index: former
        for index, former in pair_rows(facts, before, after).items()
        if _may_inherit(facts, before[former].cells, after[index].cells)
    }


def _may_inherit(facts: Sequence[Field], old: Row, new: Row) -> bool:
    """Return whether the unread cells of ``old``, which may concern a person, belong beside ``new``."""
    filled = [(field, was, now) for field, was, now in zip(facts, old, new, strict=True) if was and now]
    changed = [field.role for field, was, now in filled if was != now]
    # A name that is a row's only change is taken for a corrected spelling.
    return 2 * len(changed) <= len(filled) and ("person" not in changed or len(changed) == 1)


def rows_in_order(pairs: Mapping[int, int]) -> set[int]:
    """Return the new rows that need not move, because their old rows are in the same order."""
    order = sorted(pairs)
    origins = [pairs[new_index] for new_index in order]
    blocks = SequenceMatcher(None, origins, sorted(origins), autojunk=False).get_matching_blocks()
    return {new_index for start, _other, size in blocks for new_index in order[start : start + size]}
