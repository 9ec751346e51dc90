"""Writes an import's valid tables, their lines of publications.csv and the clerk's answers."""

from __future__ import annotations

from collections.abc import Sequence

from generator.core.config.county_config import CountyConfig
from generator.core.system.atomic_write import write_atomic
from generator.importer.import_results import EmptyPeriod, ImportedTable, ImportReport
from generator.importer.staging.import_target import ImportState
from generator.importer.staging.register_entry import register_path, with_line
from generator.read.editing.register_file import edited_register
from generator.read.registers.publications_file import empty_register, kept_register


def write_tables(report: ImportReport, config: CountyConfig) -> None:
    """Write what ``report`` has found valid."""
    valid = [table for table in (*report.placed, *report.following) if table.is_sound]
    for table in valid:
        if table.state != ImportState.SAME:
            write_atomic(table.target.path, table.file_content())
        if table.parties is not None:
            write_atomic(table.parties.path, table.parties.content)
    write_register_lines([*valid, *report.nothing], config)
    for path, content in report.confirmed.items():
        write_atomic(path, content)


def write_register_lines(tables: Sequence[ImportedTable | EmptyPeriod], config: CountyConfig) -> None:
    """Append the complete lines of ``tables``; one that its register cannot take stays unregistered."""
    schema = config.catalogue.register.schema
    for imported in tables:
        if imported.is_registered:
            path = register_path(imported.draft, config)
            original = path.read_bytes() if path.is_file() else b""
            original = original or empty_register(schema, config.settings.language)
            text = with_line(kept_register(original, config.catalogue), imported.register, schema)
            if text is None:
                imported.is_registered = False
            else:
                write_atomic(path, edited_register(original, text, config.catalogue))
