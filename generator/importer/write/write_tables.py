"""Writes an import's valid tables, their lines of publications.csv and the clerk's answers."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path

from generator.core.config.county_config import CountyConfig
from generator.core.system.write_together import write_together
from generator.editing.register_file import edited_register
from generator.importer.import_results import EmptyPeriod, ImportedTable, ImportReport
from generator.importer.staging.import_target import ImportState
from generator.importer.staging.register_entry import register_path, with_line
from generator.privacy.scan.private_folders import remove_list_leftovers
from generator.read.registers.publications_file import empty_register, kept_register


def write_tables(report: ImportReport, config: CountyConfig, registers: Mapping[Path, bytes] = {}) -> None:
    """Write what ``report`` has found valid, and the new contents of ``registers``, as one change."""
    valid = [table for table in (*report.placed, *report.following) if table.is_sound]
    files = with_register_lines(registers, [*valid, *report.nothing], config)
    for table in valid:
        if table.state != ImportState.SAME:
            files[table.target.path] = table.file_content()
        if table.parties is not None:
            files[table.parties.path] = table.parties.content
    if any(table.draft.item.is_private for table in valid):
        remove_list_leftovers(config)
    write_together(config.root, files | report.confirmed)


def with_register_lines(
    registers: Mapping[Path, bytes], tables: Sequence[ImportedTable | EmptyPeriod], config: CountyConfig
) -> dict[Path, bytes]:
    """Return ``registers``, and any others, with the complete lines of ``tables`` appended.

    A table whose register cannot take its line stays unregistered.
    """
    schema = config.catalogue.register.schema
    files = dict(registers)
    for imported in tables:
        if imported.is_registered:
            path = register_path(imported.draft, config)
            stored = path.read_bytes() if path.is_file() else b""
            original = files.get(path, stored) or empty_register(schema, config.settings.language)
            text = with_line(kept_register(original, config.catalogue), imported.register, schema)
            if text is None:
                imported.is_registered = False
            else:
                files[path] = edited_register(original, text, config.catalogue)
    return files
