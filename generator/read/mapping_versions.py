"""Finds the schema and the mappings with which an earlier version of a table was read.

A *mapping* is a saved answer that says which field each of a table's headings means. ``subject`` is the
table's ``RecordPath``, and a *catalogue* holds the county's disclosure items with their schemas.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from math import inf

from generator.core.config.catalogue.schemas import Catalogue
from generator.core.git.cat_file import BlobReader
from generator.core.git.file_versions import file_changes
from generator.core.values.column_mapping import ColumnMapping, effective_mappings
from generator.core.values.finding import Finding
from generator.core.values.mapped_item import mapped_item
from generator.core.values.publication_log import NAME as LOG
from generator.read.folders.shown_files import ShownFiles
from generator.read.folders.village_file import last_readable
from generator.read.record_path import RecordPath, definition_of
from generator.read.registers.mapping_file import read_mappings
from generator.read.registers.village_mappings import (
    item_mappings,
    mappings_path,
    usable_mappings,
)


def mappings_of(subject: RecordPath) -> Sequence[ColumnMapping]:
    """Return the mappings that were chosen for ``subject``, or else those that its village has now."""
    if subject.mappings is not None or subject.config is None:
        return subject.mappings or ()
    return item_mappings(subject.config, subject.village, subject.name)


def with_schemas(subject: RecordPath, catalogue: Catalogue | None, today: Catalogue) -> RecordPath:
    """Return ``subject`` with its item in ``catalogue``. Choose the version's mappings afterwards.

    Today's item stays if either is private, so that no earlier schema can disclose a list of persons.
    """
    current = subject.item
    if catalogue is None or catalogue is today or current is None or current.is_private:
        return subject
    item = catalogue.governing(subject.name, subject.period)
    latest = today.governing(subject.name, subject.period) or current
    if item is None or item.is_private or item.is_document != current.is_document:
        return subject
    if definition_of(item) == definition_of(latest):
        return subject
    item = mapped_item(item, mappings_of(subject))
    config = subject.config and replace(subject.config, catalogue=catalogue)
    return replace(
        subject, item=item, schema=item.schema, config=config, catalogue=catalogue, current_item=current
    )


def with_mapping_file(subject: RecordPath, content: bytes | None, as_of: str = "HEAD") -> RecordPath:
    """Return ``subject`` with the mappings in one version of mappings.yaml; None means no such file.

    A broken version is replaced by the last readable one up to the commit ``as_of``.
    """
    config = subject.config
    if content is None or config is None:
        return _read_with(subject, ())
    file = config.display_path(mappings_path(config, subject.village))
    return _read_with(subject, usable_mappings(content, file, config, as_of)[0].get(subject.name, ()))


def was_mapped(subject: RecordPath) -> bool:
    """Return whether a table was ever published with a mapping."""
    return subject.config is not None and ShownFiles(subject.config.root / LOG).was_mapped(subject.path)


def as_committed(subject: RecordPath, commit: str) -> RecordPath:
    """Return ``subject`` with the mappings that its village had in ``commit``."""
    config = subject.config
    if config is None:
        return subject
    path = mappings_path(config, subject.village)
    # Most villages have never had a mapping, and git need not be asked about their versions.
    if not path.is_file() and not was_mapped(subject):
        return subject
    with BlobReader(config.settings.content) as reader:
        return with_mapping_file(subject, reader.read(f"{commit}:./{subject.village}/{path.name}"), commit)


def as_in_blobs(subject: RecordPath, old: str, new: str) -> tuple[RecordPath, RecordPath]:
    """Return ``subject`` for the two sides of a diff, of which git names only the blobs.

    The old side has the mappings of the last commit that held it, and the new side those of the commit that
    wrote it. A version that HEAD does not reach has today's.
    """
    if subject.config is None:
        return subject, subject
    path = subject.config.root / subject.path
    changes = file_changes(path.parent, path.name, str) if path.parent.is_dir() else []
    before = subject
    after = subject
    last_commit = "HEAD"
    for change in changes:
        if change.blob == new:
            after = as_committed(subject, change.commit)
        if change.blob == old:
            before = as_committed(subject, last_commit)
            break
        last_commit = f"{change.commit}^"
    return before, after


def as_published(subject: RecordPath, path: str, line: float = inf) -> RecordPath:
    """Return ``subject`` with the mapping that the record at ``path`` had as of log entry ``line``.

    Line 0 is the next publication, which uses today's mappings. So does a version whose mapping git lacks.
    """
    config = subject.config
    if config is None or not line:
        return subject
    digest = ShownFiles(config.root / LOG).mapping(path, line)
    if not digest:
        return _read_with(subject, ())
    if any(mapping.digest == digest for mapping in effective_mappings(mappings_of(subject))):
        return subject

    def read(content: bytes) -> Sequence[ColumnMapping] | None:
        by_item = read_mappings(content, "", config.catalogue.versions)
        mappings = () if isinstance(by_item, Finding) else by_item.get(subject.name, ())
        return [mapping for mapping in effective_mappings(mappings) if mapping.digest == digest] or None

    file = config.root / config.display_path(mappings_path(config, subject.village))
    mappings = last_readable(file, read) if file.parent.is_dir() else None
    return _read_with(subject, mappings) if mappings else subject


def _read_with(subject: RecordPath, mappings: Sequence[ColumnMapping]) -> RecordPath:
    """Return ``subject`` with ``mappings``, and with their currency in place of today's."""
    is_affected = mappings or subject.schema.currency
    if is_affected and subject.config:
        item = subject.config.catalogue.governing(subject.name, subject.period)
        if item:
            item = mapped_item(item, mappings)
            subject = replace(subject, item=item, schema=item.schema)
    return replace(subject, mappings=mappings)
