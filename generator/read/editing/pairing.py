"""Finds which stored entry each row of a table's next version continues."""

from __future__ import annotations

from collections import deque
from collections.abc import Mapping, Sequence
from decimal import Decimal
from difflib import SequenceMatcher

from generator.core.values.item import Field, TableSchema
from generator.core.values.names import standard_choice
from generator.read.formats.cells.own_notation import number_in

Cells = Mapping[str, str]
# Rows without an equal row or an equal key are compared one by one, which takes quadratic time.
_MOST_COMPARISONS = 40_000


def meaning(field: Field, cell: str) -> str | Decimal:
    """Return what a canonical cell says: 8 equals 8.00, Taxes equals 税费, and a default an empty cell."""
    if field.is_numeric and (number := number_in(cell)) is not None:
        return number
    return "" if cell == field.default else standard_choice(field, cell)


def paired_rows(schema: TableSchema, old: Sequence[Cells], new: Sequence[Cells]) -> dict[int, int]:
    """Return the index of the old row for each new row that has one."""
    keys = [field for field in schema.fields if field.name in schema.primary_key]
    facts = [field for field in schema.fields if not field.is_derived and field.name != schema.rows.counter]
    pairs: dict[int, int] = {}
    for fields in ([*keys, *facts], facts):
        pairs |= _equal_rows(fields, old, new, pairs)
    person = schema.name_of("person")
    if keys:
        for new_index, old_index in _equal_rows(keys, old, new, pairs).items():
            agreeing, differing = _compared(facts, old[old_index], new[new_index])
            if len(agreeing) >= len(differing) and (person not in differing or len(differing) == 1):
                pairs[new_index] = old_index
    unpaired_old = sorted(set(range(len(old))) - set(pairs.values()))
    unpaired_new = [new_index for new_index in range(len(new)) if new_index not in pairs]
    if len(unpaired_old) * len(unpaired_new) > _MOST_COMPARISONS:
        return pairs
    for new_index in unpaired_new:
        for old_index in unpaired_old:
            agreeing, differing = _compared(facts, old[old_index], new[new_index])
            # At most one field differs, and at least two agree.
            if len(differing) <= 1 < len(agreeing) and person not in differing:
                pairs[new_index] = old_index
                unpaired_old.remove(old_index)
                break
    return pairs


def rows_in_order(pairs: Mapping[int, int]) -> set[int]:
    """Return the new rows that need not move, because their old rows are in the same order."""
    order = sorted(pairs)
    origins = [pairs[new_index] for new_index in order]
    blocks = SequenceMatcher(None, origins, sorted(origins), autojunk=False).get_matching_blocks()
    return {new_index for start, _other, size in blocks for new_index in order[start : start + size]}


def _equal_rows(
    fields: Sequence[Field], old: Sequence[Cells], new: Sequence[Cells], pairs: Mapping[int, int]
) -> dict[int, int]:
    """Pair the rows that agree in ``fields`` and are not in ``pairs`` yet."""

    def values(row: Cells) -> tuple[object, ...]:
        return tuple(meaning(field, row.get(field.name, "")) for field in fields)

    taken = set(pairs.values())
    waiting: dict[tuple[object, ...], deque[int]] = {}
    for old_index, row in enumerate(old):
        if old_index not in taken:
            waiting.setdefault(values(row), deque()).append(old_index)
    equal = {}
    for new_index, row in enumerate(new):
        if new_index not in pairs and (candidates := waiting.get(values(row))):
            equal[new_index] = candidates.popleft()
    return equal


def _compared(fields: Sequence[Field], old: Cells, new: Cells) -> tuple[list[str], list[str]]:
    """Return the fields that both rows fill and in which they agree, and those in which they differ."""
    agreeing: list[str] = []
    differing: list[str] = []
    for field in fields:
        old_value = meaning(field, old.get(field.name, ""))
        new_value = meaning(field, new.get(field.name, ""))
        if old_value != "" and new_value != "":
            (agreeing if old_value == new_value else differing).append(field.name)
    return agreeing, differing
