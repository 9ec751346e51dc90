"""Finds a row that was pasted twice into a table of subsidy totals."""

from __future__ import annotations

from collections.abc import Iterator

from generator.core.language import join_list, translate_term
from generator.core.values.finding import Finding, Place
from generator.core.values.resource import Resource
from generator.subjects.subsidies.batch import TOTALS


def repeated_totals(resource: Resource) -> Iterator[Finding]:
    """Yield a warning for each row that equals an earlier one in every cell but its number."""
    table = resource.table
    if resource.item.name != TOTALS or resource.is_held_back:
        return
    names = [field.name for field in table.schema.fields if field.name not in table.schema.primary_key]
    first_lines: dict[tuple[object, ...], int] = {}
    for line, cells in zip(table.lines, zip(*map(table.column, names), strict=True), strict=True):
        first = first_lines.setdefault(cells, line)
        if first != line:
            filled = [translate_term(name) for name, cell in zip(names, cells, strict=True) if cell]
            yield Finding.of("repeated", Place(resource.path, line), columns=join_list(filled), line=first)
