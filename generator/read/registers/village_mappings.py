"""Finds the mappings with which a village's committed tables are read."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from pathlib import Path

from generator.core.config.county_config import CountyConfig
from generator.core.values.column_mapping import ColumnMapping, shared_answers, with_shared
from generator.core.values.finding import Finding
from generator.core.values.item import TableSchema
from generator.core.values.resource import MAPPING_FILE, Resource
from generator.read.folders.source_file import read_bytes
from generator.read.folders.village_file import last_readable
from generator.read.registers.mapping_file import ItemMappings, read_mappings
from generator.read.tables.csv_file import table_text


def mappings_path(config: CountyConfig, folder: str) -> Path:
    """Return the path of mappings.yaml for the village in ``folder``."""
    return config.settings.content / folder / MAPPING_FILE


def usable_mappings(
    content: bytes | Finding, file: str, config: CountyConfig, as_of: str = "HEAD"
) -> tuple[ItemMappings, Finding | None]:
    """Return a file's mappings. If it is broken, return its last readable version in git, and the error.

    Versions committed after the commit ``as_of`` are not considered.
    """
    read = partial(read_mappings, file=file, items=config.catalogue.versions)
    mappings = content if isinstance(content, Finding) else read(content)
    if isinstance(mappings, Finding):
        return last_readable(config.root / file, read, as_of) or {}, mappings
    return mappings, None


def stored_mappings(config: CountyConfig, folder: str) -> tuple[ItemMappings, Finding | None]:
    """Return ``usable_mappings`` for the file that a village has on disk."""
    path = mappings_path(config, folder)
    if not path.is_file() or path.is_symlink():
        return {}, None
    file = config.display_path(path)
    return usable_mappings(read_bytes(str(path), file), file, config)


def own_mappings(
    content: bytes, mappings: Sequence[ColumnMapping], schema: TableSchema
) -> tuple[ColumnMapping, ...]:
    """Return the one mapping that has all the answers with which a file is read, or none."""
    mapping = _saved_for(content, mappings, schema) or shared_answers(mappings)
    return (with_shared(mapping, mappings),) if mapping else ()


def _saved_for(
    content: bytes, mappings: Sequence[ColumnMapping], schema: TableSchema
) -> ColumnMapping | None:
    # The full table reader is slow to load, and villages without mappings may not need it.
    from generator.read.grids.columns.mapped_headings import saved_mapping, top_lines

    return saved_mapping(top_lines(table_text(content)), mappings, schema)


def item_mappings(config: CountyConfig, folder: str, item: str) -> Sequence[ColumnMapping]:
    """Return the mappings that the village in ``folder`` has saved for an item."""
    return stored_mappings(config, folder)[0].get(item, ())


def records_read_with(mapping: ColumnMapping, records: Sequence[Resource]) -> list[Resource]:
    """Return the records whose committed files have the headings of ``mapping``."""
    return [
        record
        for record in records
        if record.committed and _saved_for(record.committed, [mapping], record.item.schema)
    ]
