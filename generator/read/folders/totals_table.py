"""Distinguishes a table of totals from a list of persons, since the two may share a folder.

A doubtful file is treated as a list of persons.
"""

from __future__ import annotations

import csv
import io
from collections.abc import Sequence
from itertools import zip_longest

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import Field, TableSchema
from generator.core.values.list_commitment import COUNTED_UNITS
from generator.read.formats.cells.header_names import SERIAL, Vocabulary
from generator.read.formats.csv_layout import find_heading
from generator.read.formats.csv_text import listed_rows
from generator.read.formats.decode_text import decode_or_none
from generator.read.formats.yaml_table import as_csv

_COUNTED_UNIT = lazy_regex(rf"(?<=[0-9]) ?(?:{'|'.join(COUNTED_UNITS)}|households?|people|persons?)\b")


def is_count(field: Field) -> bool:
    """Return whether a column counts households or persons."""
    return field.unit in COUNTED_UNITS or field.role == "count"


def totals_rows(content: bytes, schema: TableSchema) -> list[list[tuple[Field | None, str]]] | None:
    """Return the non-empty cells of each row with their fields; None if this is not a table of totals.

    In a table of totals, every heading belongs to ``schema`` or is for officers, and one column counts
    households or persons. The header row and the officers' cells are left out.
    """
    rows, start = headed_rows(content)
    labels = [label.strip() for label in rows[start]] if rows else []
    rows[start : start + 1] = [[]]
    fields = list(map(Vocabulary(schema).field_called, labels))
    others = _other_headings(labels, schema)
    of_officers = _officers_headings(others)
    if set(others) - of_officers or not any(map(is_count, filter(None, fields))):
        return None
    for row in rows[start:]:
        for position, label in enumerate(labels[: len(row)]):
            if label in of_officers:
                row[position] = ""
    filled_rows = []
    for number, row in enumerate(rows):
        # The titles above the header belong to no column.
        cells = zip_longest(fields if number >= start else (), row)
        filled_rows.append([(field, cell.strip()) for field, cell in cells if cell and cell.strip()])
    return filled_rows


def headed_rows(content: bytes) -> tuple[list[list[str]], int]:
    """Return the rows of a table in either format, and the index of its headings. Broken CSV has no rows."""
    text = as_csv(decode_or_none(content) or "")
    try:
        # A row with 212户 and a mistyped amount has no plain figure, and must not pass for the heading.
        separator, start = find_heading(_COUNTED_UNIT.sub("", text)) or (",", 0)
        rows = csv.reader(io.StringIO(text, newline=""), delimiter=separator, skipinitialspace=True)
        return listed_rows(rows), start
    except csv.Error:
        return [], 0


def _other_headings(labels: Sequence[str], schema: TableSchema) -> list[str]:
    vocabulary = Vocabulary(schema)
    return [label for label in labels if label not in ("", *SERIAL) and not vocabulary.field_called(label)]


def _officers_headings(headings: Sequence[str]) -> set[str]:
    if not headings:
        return set()
    # The reader of tables is slow to import, and most totals have no further column.
    from generator.read.grids.columns.extra_columns import is_of_officers

    return set(filter(is_of_officers, headings))
