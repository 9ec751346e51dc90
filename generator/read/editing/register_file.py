"""Writes the lines of a changed register into its publications.csv, in that file's language."""

from __future__ import annotations

from generator.core.config.catalogue.schemas import Catalogue
from generator.read.editing.edit_table import edited_table
from generator.read.editing.next_version import NextVersion
from generator.read.registers.english_register import canonical_marker, english_cells, is_english
from generator.read.tables.canonical_rows import rows_by_column
from generator.read.tables.csv_file import canonical_csv
from generator.read.tables.table_reader import TableReader

_FILE = "publications.csv"


def edited_register(stored: bytes, canonical: bytes, catalogue: Catalogue) -> bytes:
    """Return the register ``stored`` with the lines of ``canonical``. Raises EditError."""
    if canonical.startswith(stored):
        # Lines were only appended to a register that is in the canonical form.
        return canonical
    schema = catalogue.register.schema
    header, rows = rows_by_column(canonical)
    present = {}
    for row in rows_by_column(canonical_csv(stored, schema))[1]:
        present[tuple(canonical_marker(row.get(name, "")) for name in header)] = row
    has_english_headings = is_english(stored)
    lines = []
    for row in rows:
        new_line = english_cells(row, catalogue) if has_english_headings else row
        lines.append(present.get(tuple(canonical_marker(row.get(name, "")) for name in header), new_line))
    return edited_table(stored, NextVersion(header, lines), _FILE, TableReader(schema))
