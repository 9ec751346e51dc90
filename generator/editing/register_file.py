"""Writes the lines of a changed register into its publications.csv, in that file's language."""

from __future__ import annotations

from collections.abc import Mapping

from generator.core.config.catalogue.schemas import Catalogue
from generator.core.language.languages import ENGLISH
from generator.editing.edit_table import edited_table, language_of_table
from generator.editing.next_version import NextVersion
from generator.read.registers.publications_file import canonical_marker, item_by_name, named_marker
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
    reader = TableReader(schema)
    language = language_of_table(stored, _FILE, reader) or ""
    lines = []
    for row in rows:
        new_line = named_line(row, catalogue, language)
        lines.append(present.get(tuple(canonical_marker(row.get(name, "")) for name in header), new_line))
    return edited_table(stored, NextVersion(header, lines), _FILE, reader)


def named_line(row: Mapping[str, str], catalogue: Catalogue, language: str) -> dict[str, str]:
    """Return a canonical line of the register with its item and its markers in ``language``."""
    cells = {column: named_marker(cell, language) for column, cell in row.items()}
    if language == ENGLISH:
        # A title may be reworded in a translation, but the name of an item's folder stays.
        # 项目 is the column that names the item.
        cells["项目"] = item_by_name(catalogue).get(cells["项目"], cells["项目"])
    return cells
