"""Finds changed values that a file has and the site does not show, such as votes by polling station."""

from __future__ import annotations

import csv
import io
from collections import Counter
from collections.abc import Iterator

from generator.compare.changes.rows.file_diff import FileChanges
from generator.compare.changes.rows.redaction import redact_text
from generator.compare.changes.rows.table_diff import CellChange
from generator.compare.changes.rows.text_table import is_number, normalise_number
from generator.compare.changes.village_state import RecordVersion
from generator.core.config.strict_yaml.yaml_document import read_yaml
from generator.read.folders.stored_files import format_of
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.formats.decode_text import decode_or_none
from generator.read.mapping_versions import mappings_of
from generator.read.tables.csv_file import table_text

# A value's heading, and the words in its row or on its way through a document.
_Place = tuple[str, tuple[str, ...]]


def unshown_numbers(old: RecordVersion, new: RecordVersion, shown: FileChanges) -> tuple[CellChange, ...]:
    """Return the numbers of a document that changed in place and are not among the ``shown`` changes."""
    listed = {
        (normalise_number(cell.before), normalise_number(cell.after))
        for table in shown.tables
        for row in table.difference.changed
        for cell in row.cells
    }
    former = dict(_numbers(old))
    return tuple(
        CellChange(redact_text(" ".join((*place[1], place[0])).strip()), former[place], number)
        for place, number in dict(_numbers(new)).items()
        if former.get(place, number) != number and (former[place], number) not in listed
    )


def _numbers(version: RecordVersion) -> Iterator[tuple[_Place, str]]:
    if format_of(version.path) == "yaml":
        yield from _document_numbers(read_yaml(decode_or_none(version.content or b"") or "").value, ())
    elif format_of(version.path) == "csv":
        yield from _grid_numbers(_grid(version))


def _document_numbers(value: object, path: tuple[str, ...]) -> Iterator[tuple[_Place, str]]:
    if isinstance(value, str) and is_number(value) and path:
        yield (path[-1], path[:-1]), normalise_number(value)
    elif isinstance(value, dict):
        for key, inner in value.items():
            yield from _document_numbers(inner, (*path, str(key)))
    elif isinstance(value, list):
        for position, inner in enumerate(value, 1):
            texts = inner.values() if isinstance(inner, dict) else ()
            names = (text for text in texts if isinstance(text, str) and not is_number(text))
            yield from _document_numbers(inner, (*path, next(names, str(position))))


def _grid_numbers(grid: list[list[str]]) -> Iterator[tuple[_Place, str]]:
    headings: dict[int, str] = {}
    for row in grid:
        words = tuple(cell for cell in row if cell and not is_number(cell))
        if not any(map(is_number, row)):
            headings = dict(enumerate(row))
        for position, cell in enumerate(row):
            if is_number(cell):
                yield (headings.get(position, ""), words[:2]), normalise_number(cell)


def has_unshown_edits(old: RecordVersion, new: RecordVersion) -> bool:
    """Return whether two tables differ in a column that is not published. Such cells may name persons."""
    former = _unshown_columns(old)
    return any(former.get(heading, cells) != cells for heading, cells in _unshown_columns(new).items())


def _unshown_columns(version: RecordVersion) -> dict[str, Counter[str]]:
    known = Vocabulary(version.subject.schema)
    mapped = {name for mapping in mappings_of(version.subject) for name, to in mapping.columns.items() if to}
    grid = _grid(version)
    for index, header in enumerate(grid):
        is_read = [
            bool(name in mapped or known.field_called(name) or known.is_amount(name)) for name in header
        ]
        # Skip the title rows. The header is the first row with at least two known headings.
        if sum(is_read) <= 1:
            continue
        columns = {}
        for position, name in enumerate(header):
            if name and not is_read[position]:
                cells = (row[position] for row in grid[index + 1 :] if position < len(row))
                columns[name] = Counter(map(normalise_number, filter(None, cells)))
        return columns
    return {}


def _grid(version: RecordVersion) -> list[list[str]]:
    try:
        rows = csv.reader(io.StringIO(table_text(version.content), newline=""))
        return [[cell.strip() for cell in row] for row in rows if any(row)]
    except csv.Error:
        return []
