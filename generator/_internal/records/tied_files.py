"""Refuses a new record whose bytes have several readings. A published record keeps its reading."""

from __future__ import annotations

from dataclasses import replace

from generator._internal.formats.decode_text import readings
from generator._internal.model.resource import Resource
from generator._internal.model.table import Table
from generator._internal.records.csv_file import encoding_finding
from generator._internal.records.shown_files import ShownFiles


def without_new_tie(resource: Resource, content: bytes, shown: ShownFiles) -> Resource:
    """Return ``resource``, which was read from ``content``; empty and with an error if that is a new tie."""
    if len(readings(content)) < 2 or _was_published(resource, shown):
        return resource
    findings = (encoding_finding(content, resource.path),)
    return replace(resource, table=Table.empty(resource.item.schema), parts={}, findings=findings)


def _was_published(resource: Resource, shown: ShownFiles) -> bool:
    if not resource.item.is_private:
        return shown.has(resource.unique_path, resource.sha256)
    # The log knows a list of persons only by its commitment (salted hash).
    commitment = resource.commitment
    return bool(commitment and resource.salt and commitment.binds(resource.table, resource.salt))
