"""Keeps a replaced ledger in the book that its file's title names, because that title stays."""

from __future__ import annotations

from dataclasses import replace

from generator.core.config.county_config import CountyConfig
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.staging.import_target import saved_table_of


def with_book_of_stored_title(draft: ParsedTable, config: CountyConfig) -> ParsedTable:
    """Return ``draft`` with the owner and account in the stored title, where its own sheet names none."""
    schema = draft.item.schema
    unnamed = [
        field.name
        for field in schema.book_fields
        if all(record.cells[field.name] in ("", field.default) for record in draft.records)
    ]
    if not unnamed:
        return draft
    stored = saved_table_of(draft, config)
    names = {name: stored.titles.book[name] for name in unnamed if stored and name in stored.titles.book}
    if not names:
        return draft
    return replace(
        draft, records=tuple(replace(record, cells=record.cells | names) for record in draft.records)
    )
