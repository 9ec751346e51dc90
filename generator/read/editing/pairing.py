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
# Rows that neither their cells nor their keys pair are compared one by one, which takes quadratic time.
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
        for now, was in _equal_rows(keys, old, new, pairs).items():
            agreeing, differing = _compared(facts, old[was], new[now])
            if len(agreeing) >= len(differing) and (person not in differing or len(differing) == 1):
                pairs[now] = was
    left = sorted(set(range(len(old))) - set(pairs.values()))
    unpaired = [now for now in range(len(new)) if now not in pairs]
    if len(left) * len(unpaired) > _MOST_COMPARISONS:
        return pairs
    for now in unpaired:
        for was in left:
            agreeing, differing = _compared(facts, old[was], new[now])
            if len(differing) <= 1 < len(agreeing) and person not in differing:
                pairs[now] = was
                left.remove(was)
                break
    return pairs


def rows_in_order(pairs: Mapping[int, int]) -> set[int]:
    """Return the new rows that need not move, because their old rows are in the same order."""
    order = sorted(pairs)
    origins = [pairs[now] for now in order]
    blocks = SequenceMatcher(None, origins, sorted(origins), autojunk=False).get_matching_blocks()
    return {now for start, _other, size in blocks for now in order[start : start + size]}


def _equal_rows(
    fields: Sequence[Field], old: Sequence[Cells], new: Sequence[Cells], pairs: Mapping[int, int]
) -> dict[int, int]:
    """Pair the rows that agree in ``fields`` and are not in ``pairs`` yet."""

    def values(row: Cells) -> tuple[object, ...]:
        return tuple(meaning(field, row.get(field.name, "")) for field in fields)

    taken = set(pairs.values())
    waiting: dict[tuple[object, ...], deque[int]] = {}
    for was, row in enumerate(old):
        if was not in taken:
            waiting.setdefault(values(row), deque()).append(was)
    equal = {}
    for now, row in enumerate(new):
        if now not in pairs and (candidates := waiting.get(values(row))):
            equal[now] = candidates.popleft()
    return equal


def _compared(fields: Sequence[Field], old: Cells, new: Cells) -> tuple[list[str], list[str]]:
    """Return the fields that both rows fill and in which they agree, and those in which they differ."""
    agreeing: list[str] = []
    differing: list[str] = []
    for field in fields:
        was = meaning(field, old.get(field.name, ""))
        now = meaning(field, new.get(field.name, ""))
        if was != "" and now != "":
            (agreeing if was == now else differing).append(field.name)
    return agreeing, differing
