"""Reads a document's top-level fields and rows by the roles of their columns.

A role is a schema's fixed English name for what a column means, such as "votes". A "part" is one of a
document's lists.
"""

from __future__ import annotations

from typing import Any

from generator.core.values.resource import Resource
from generator.core.values.table import Table

Row = dict[str, Any]


def by_role(table: Table) -> list[tuple[Row, int]]:
    """Return each row as a dictionary from column role to value, together with its line number."""
    roles = {field.role: table.values[field.name] for field in table.schema.fields if field.role}
    rows = zip(*roles.values(), strict=True) if roles else [()] * len(table)
    return [
        (dict(zip(roles, cells, strict=True)), line) for cells, line in zip(rows, table.lines, strict=True)
    ]


def dated_rows(resource: Resource, part: str) -> list[tuple[Row, int]]:
    """Return a part's rows as ``by_role`` does, with the two keys ``day`` and ``date`` set.

    ``day`` is the row's own date, or None. ``date`` falls back on the document's date, and decides which
    version of the law applies.
    """
    usual = head_of(resource).get("date") or resource.period.start
    rows = by_role(resource.parts[part])
    return [(row | {"day": row.get("date"), "date": row.get("date") or usual}, line) for row, line in rows]


def role_names(table: Table) -> dict[str, str]:
    """Return the name of the column that plays each role."""
    return {field.role: field.name for field in table.schema.fields if field.role}


def head_of(resource: Resource) -> Row:
    """Return a document's top-level fields as a dictionary from role to value."""
    head = resource.table
    if not head.lines:
        return {}
    return {field.role: head.values[field.name][0] for field in head.schema.fields if field.role}
