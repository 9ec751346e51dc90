"""Finds the file for a parsed table (a *draft*), and compares the table with the existing file."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from enum import StrEnum
from pathlib import Path

from generator.core.config.county_config import CountyConfig
from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.entry_mark import REMARKS, has_mark, without_mark
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.staging.stored_rows import spelt_like, stored_rows, without_unsaid
from generator.importer.staging.table_csv import (
    NO_DIFFERENCE,
    Row,
    RowsDiff,
    csv_content,
    difference,
    header_of,
    parse_table_rows,
)
from generator.read.registers.village_mappings import item_mappings
from generator.read.stems.standing_files import stored_table
from generator.read.tables.csv_file import canonical_csv, saved_table
from generator.read.tables.saved_table import SavedTable


class ImportState(StrEnum):
    """What an import does to the file of a table."""

    NEW = "new"
    SAME = "same"
    # The file has other rows, and is left alone.
    DIFFERENT = "different"
    REPLACED = "replaced"
    # Not written because of an error.
    HELD = "held"


@dataclass(frozen=True, slots=True)
class TargetFile:
    """The file of a draft: absolute ``path``, ``display_path`` as findings name it, its new ``content``.

    The content of a table is canonical CSV. ``edit_files`` makes the bytes of the file from it.
    A later table whose balances are recomputed already has the bytes of its file.
    """

    path: Path
    display_path: str
    content: bytes
    state: ImportState
    difference: RowsDiff = NO_DIFFERENCE
    mappings: Sequence[ColumnMapping] = ()


def path_of(draft: ParsedTable, config: CountyConfig) -> Path | None:
    """Return the file of ``draft``; None for a list of persons in a county without a private folder."""
    settings = config.settings
    base = settings.private_content if draft.item.is_private else settings.content
    if base is None:
        return None
    return stored_table(base / draft.village.folder, draft.item.name, draft.stem, config)


def saved_table_of(draft: ParsedTable, config: CountyConfig) -> SavedTable | None:
    """Return the table that ``draft`` would replace; None if there is none, or if it cannot be read."""
    path = path_of(draft, config)
    if path is None or not path.is_file():
        return None
    mappings = item_mappings(config, draft.village.folder, draft.item.name)
    return saved_table(path.read_bytes(), draft.item.schema, config.display_path(path), mappings)


def target_of(draft: ParsedTable, config: CountyConfig) -> TargetFile | None:
    """Return where ``draft`` goes; None for a list of persons in a county without a private folder."""
    path = path_of(draft, config)
    if path is None:
        return None
    existing = path.read_bytes() if path.is_file() else None
    schema = draft.item.schema
    display_path = config.display_path(path)
    mappings = item_mappings(config, draft.village.folder, draft.item.name)
    canonical = canonical_csv(existing, schema, display_path, mappings) if existing else b""
    # The blank form has these columns, and most villages leave them empty.
    seldom = set(map(schema.name_of, ("link", "meeting", "for_period", "off_books")))
    header = {name for positions in draft.columns for name in positions if name not in seldom}
    header.update(header_of(canonical))
    written = parse_table_rows(canonical, schema, display_path) if existing else None
    before = written and stored_rows(canonical, display_path, draft.village, config)
    content = csv_content(schema, without_unsaid(draft.rows, schema, written or (), before or ()), header)
    if existing is None:
        return TargetFile(path, display_path, content, ImportState.NEW)
    after = spelt_like(before or [], draft.rows, schema)
    changes = difference(schema, _unmarked(before or [], draft), after, draft.item)
    state = ImportState.DIFFERENT
    if existing == content or (before is not None and not changes):
        state = ImportState.SAME
        changes = NO_DIFFERENCE
    return TargetFile(path, display_path, content, state, changes, mappings)


def _unmarked(rows: list[Row], draft: ParsedTable) -> list[Row]:
    """Return a table's rows without the marks that an import adds, and that its sheet therefore lacks."""
    names = [field.name for field in draft.item.schema.fields]
    if REMARKS not in names:
        return rows
    remarks = names.index(REMARKS)
    # A sheet that has marks of its own may have been edited to add one.
    if any(has_mark(record.cells[REMARKS]) for record in draft.records):
        return rows
    return [(*row[:remarks], without_mark(row[remarks]), *row[remarks + 1 :]) for row in rows]


def is_outside(path: Path, base: Path) -> bool:
    """Return whether a link on the way from ``base`` to ``path`` could lead out of it."""
    step = path
    while step not in (base, step.parent):
        if step.is_symlink():
            return True
        step = step.parent
    return step != base
