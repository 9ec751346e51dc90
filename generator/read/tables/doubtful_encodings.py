"""Refuses a new record whose encoding is in doubt. A published record keeps its reading.

A *reading* is the text that one encoding gives, and a file with several is a *tie*; see ``decode_text``.
"""

from __future__ import annotations

from dataclasses import replace

from generator.core.config.settings import Settings
from generator.core.values.resource import Resource
from generator.core.values.table import Table
from generator.read.folders.shown_files import ShownFiles
from generator.read.formats.decode_text import readings
from generator.read.formats.text_encodings import is_foreign
from generator.read.tables.csv_file import encoding_finding


def without_doubtful_encoding(
    resource: Resource, content: bytes, shown: ShownFiles, settings: Settings
) -> Resource:
    """Return ``resource``, which was read from ``content``; empty and with an error if it is refused."""
    # An edit keeps the encoding of a file, so a published record may stay in a foreign one.
    is_expected = not is_foreign(resource.encoding, settings) or shown.was_published(resource.unique_path)
    if (is_expected and len(readings(content)) == 1) or _was_published(resource, shown):
        return resource
    findings = (encoding_finding(content, resource.path),)
    return replace(resource, table=Table.empty(resource.item.schema), parts={}, findings=findings)


def _was_published(resource: Resource, shown: ShownFiles) -> bool:
    if not resource.item.is_private:
        return shown.has(resource.unique_path, resource.sha256)
    return resource.matches_commitment
