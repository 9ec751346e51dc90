"""Rejects a YAML table that repeats a CSV table under another name, and would count its rows twice.

Version 0.6 skipped YAML tables and advised saving them as CSV, so a county may have both files.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence

from generator._internal.messages import _
from generator._internal.model.finding import Finding, Place
from generator._internal.model.resource import Resource
from generator._internal.records.stored_files import format_of


def without_yaml_copies(
    resources: Sequence[Resource], online: Callable[[str], object]
) -> tuple[list[Resource], list[Finding]]:
    """Return the records to keep, and an error for each YAML copy. A table that is online is kept."""
    kept = []
    findings = []
    for resource in resources:
        original = _csv_original(resource, resources)
        if original is None or online(resource.unique_path):
            kept.append(resource)
            continue
        advice = _("It has the same rows; delete one of the two files")
        place = Place(resource.path)
        findings.append(Finding.of("period-duplicate", place, other=original.path, advice=advice))
    return kept, findings


def _csv_original(resource: Resource, others: Sequence[Resource]) -> Resource | None:
    if resource.item.is_document or format_of(resource.path) != "yaml" or not len(resource.table):
        return None
    for other in others:
        is_of_item = other.item.name == resource.item.name and format_of(other.path) == "csv"
        if is_of_item and other.period.overlaps(resource.period) and _rows(other) == _rows(resource):
            return other
    return None


def _rows(resource: Resource) -> dict[str, list[object]]:
    """Return the typed cells of the columns that are filled."""
    return {name: list(cells) for name, cells in resource.table.values.items() if any(cells)}
