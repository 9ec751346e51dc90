"""Rejects a table that repeats one in the other format under another name, and would count its rows twice.

Version 0.6 skipped YAML tables and advised saving them as CSV, so a county may have both files.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence

from generator.core.language import _
from generator.core.values.finding import Finding, Place
from generator.core.values.resource import Resource
from generator.read.folders.stored_files import format_of, precedence


def without_yaml_copies(
    resources: Sequence[Resource], online: Callable[[str], object]
) -> tuple[list[Resource], list[Finding]]:
    """Return the records to keep, and an error for each copy. A table that is online is kept."""

    def rank(resource: Resource) -> tuple[bool, bool]:
        return precedence(resource.path, is_online=bool(online(resource.unique_path)))

    tables = [table for table in resources if not table.item.is_document and len(table.table)]
    kept = []
    findings = []
    for resource in resources:
        twins = (other for other in tables if _is_twin(resource, other))
        original = next((twin for twin in twins if rank(twin) < rank(resource)), None)
        if original is None or online(resource.unique_path):
            kept.append(resource)
            continue
        advice = _("It has the same rows; delete one of the two files")
        place = Place(resource.path)
        findings.append(Finding.of("period-duplicate", place, other=original.path, advice=advice))
    return kept, findings


def _is_twin(resource: Resource, other: Resource) -> bool:
    """Return whether two tables of one item have the same rows in different formats."""
    if other.item.name != resource.item.name or not other.period.overlaps(resource.period):
        return False
    return format_of(other.path) != format_of(resource.path) and _rows(other) == _rows(resource)


def _rows(resource: Resource) -> dict[str, list[object]]:
    """Return the typed cells of the columns that are filled."""
    return {name: list(cells) for name, cells in resource.table.values.items() if any(cells)}
