"""Finds an entry that stayed behind when last month's file was copied for this month's."""

from __future__ import annotations

from collections.abc import Iterator

from generator._internal.model.finding import Finding, Place
from generator._internal.model.resource import Resource

_ROLES = ("date", "lead", "income", "expense")


def copied_entries(resource: Resource, earlier: Resource | None) -> Iterator[Finding]:
    """Yield an error for each entry from before the period that the ``earlier`` table has too."""
    table = resource.table
    names = tuple(table.schema.name_of(role) or "" for role in _ROLES)
    if earlier is None or not all(names) or earlier.table.schema is not table.schema:
        return
    if not any(day and day < resource.period.start for day in table.column(names[0])):
        return
    lines = dict(zip(earlier.table.keys(names), earlier.table.lines, strict=True))
    for entry, line in zip(table.keys(names), table.lines, strict=True):
        day, _summary, *amounts = entry
        if entry in lines and any(amounts) and day and day < resource.period.start:
            place = Place(resource.path, line)
            yield Finding.of("row-copied", place, period=earlier.period.title, line=lines[entry])
