"""Distinguishes a table of totals from a list of persons, since the two may share a folder.

A doubtful file is treated as a list of persons.
"""

from __future__ import annotations

import csv
import io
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


def totals_rows(
    content: bytes, schema: TableSchema, *, lead_heading: str = ""
) -> list[list[tuple[Field | None, str]]] | None:
    """Return the non-empty cells of each row with their fields; None if this is not a table of totals.

    In a table of totals, every heading belongs to ``schema`` or is for officers, and one column counts
    households or persons. The header row and the officers' cells are left out. ``lead_heading`` is a further
    heading for the column of subsidies.
    """
    text = as_csv(decode_or_none(content) or "")
    try:
        # A row with 212户 and a mistyped amount has no plain figure, and must not pass for the heading.
        separator, start = find_heading(_COUNTED_UNIT.sub("", text)) or (",", 0)
        rows = listed_rows(
            csv.reader(io.StringIO(text, newline=""), delimiter=separator, skipinitialspace=True)
        )
    except csv.Error:
        return None
    labels = [label.strip() for label in rows[start]] if rows else []
    if lead_heading:
        lead = schema.name_of("lead") or ""
        labels = [lead if label.lower() == lead_heading else label for label in labels]
    rows[start : start + 1] = [[]]
    fields = list(map(Vocabulary(schema).field_called, labels))
    unknown = {label for label, field in zip(labels, fields, strict=True) if field is None}
    of_officers = _officers_headings(unknown - {"", *SERIAL})
    if unknown - {"", *SERIAL, *of_officers} or not any(map(is_count, filter(None, fields))):
        return None
    for row in rows[start:]:
        for position, label in enumerate(labels[: len(row)]):
            if label in of_officers:
                row[position] = ""
    paired = (zip_longest(fields if number >= start else (), row) for number, row in enumerate(rows))
    return [[(field, cell.strip()) for field, cell in row if cell and cell.strip()] for row in paired]


def _officers_headings(headings: set[str]) -> set[str]:
    if not headings:
        return set()
    # The reader of tables is slow to import, and most totals have no further column.
    from generator.read.grids.columns.extra_columns import is_of_officers

    return set(filter(is_of_officers, headings))
