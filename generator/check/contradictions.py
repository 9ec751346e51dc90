"""Turns a warning that a record contradicts itself into a doubt, unless the record says why.

For example, a loser may have more votes than a winner because of a reserved seat, or because of a typo.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from generator.core.values.entry_mark import REMARKS
from generator.core.values.finding import Finding
from generator.core.values.proof import CONTRADICTS
from generator.core.values.resource import Resource

# An election has a note in place of remarks.
NOTE = "说明"


def as_contradiction(warning: Finding, resource: Resource) -> Finding:
    """Return a warning as a doubt, or unchanged if its row or its document has a remark."""
    if _has_remark(resource, warning.place.line):
        return warning
    return replace(warning, facts={**warning.facts, CONTRADICTS: True})


def unexplained(warning: Finding, resource: Resource) -> Iterator[Finding]:
    """Yield a contradiction unless a remark explains it. A new warning would be logged as a correction."""
    doubt = as_contradiction(warning, resource)
    if doubt is not warning:
        yield doubt


def _has_remark(resource: Resource, line: int | None) -> bool:
    table = resource.table
    if not resource.item.is_document:
        # A table without a column of remarks could not answer the doubt.
        return REMARKS not in table.values or bool(table.column(REMARKS)[table.lines.index(line or 0)])
    remarks = [*table.texts.get(REMARKS, ()), *table.texts.get(NOTE, ())]
    for part in resource.parts.values():
        remarks += part.texts.get(REMARKS, ())
    return any(remarks)
