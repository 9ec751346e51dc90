"""Finds the mapping that was saved for the headings of a table."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from generator.core.config.catalogue.forbidden_columns import is_word_for_persons
from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.english_names import english_columns
from generator.core.values.item import TableSchema
from generator.read.formats.cells.grid import Grid
from generator.read.formats.cells.header_names import Vocabulary, heading_set
from generator.read.formats.cells.normalise_label import folded, normalise_label, without_brackets
from generator.read.formats.csv_layout import SEPARATORS, early_rows
from generator.read.grids.columns.extra_columns import is_about_persons
from generator.read.grids.heading.split_tables import row_texts
from generator.read.grids.schema_roles import is_needed

_HEAD_ROWS = 60
_HEAD_CHARACTERS = 100_000


def top_rows(grid: Grid) -> list[list[str]]:
    """Return the filled cells of each row of a sheet that may be its header."""
    return [row_texts(grid, row) for row in range(min(len(grid.rows), _HEAD_ROWS))]


def top_lines(text: str) -> Iterator[list[str]]:
    """Yield the filled cells of each line of a CSV text that may be its header, for every separator."""
    head = text[:_HEAD_CHARACTERS]
    for separator in SEPARATORS:
        if separator in head:
            yield from (cells for _index, cells in early_rows(head, separator))


def matching(rows: Iterable[Sequence[str]], mappings: Sequence[ColumnMapping]) -> ColumnMapping | None:
    """Return the mapping whose headings are one of ``rows``, in any order."""
    by_headings = {heading_set(mapping.headings): mapping for mapping in mappings if mapping.headings}
    return next(filter(None, (by_headings.get(heading_set(row)) for row in rows)), None)


def mapping_for(
    rows: Iterable[Sequence[str]], mappings: Sequence[ColumnMapping], vocabulary: Vocabulary
) -> ColumnMapping:
    """Return the mapping to read a table with; an empty one if none matches.

    Answers about columns of people are dropped, so that such a column is judged by its written heading.
    """
    mapping = saved_mapping(rows, mappings, vocabulary.schema) if mappings else None
    if mapping is None:
        return ColumnMapping()
    columns = {text: name for text, name in mapping.columns.items() if not heads_people(text, vocabulary)}
    return replace(mapping, columns=columns)


def saved_mapping(
    rows: Iterable[Sequence[str]], mappings: Sequence[ColumnMapping], schema: TableSchema
) -> ColumnMapping | None:
    """Return the mapping for the headings among ``rows``.

    A mapping without which a table cannot be read still applies once a command has added columns to that
    table, such as one for receipts.
    """
    rows = list(rows)
    if exact := matching(rows, mappings):
        return exact
    vocabulary = Vocabulary(schema)
    own_names = {*english_columns(schema).values(), *(field.name for field in schema.fields)}
    needed = {field.name for field in schema.fields if is_needed(field, schema)}
    for mapping in mappings:
        if not any(
            name in needed and not vocabulary.field_called(text) for text, name in mapping.columns.items()
        ):
            continue
        added = own_names.difference(mapping.headings)
        if matching(([cell for cell in row if cell not in added] for row in rows), [mapping]):
            return mapping
    return None


def heads_people(heading: str, vocabulary: Vocabulary) -> bool:
    """Return whether a heading that the schema does not know is that of a column of people."""
    if vocabulary.field_called(heading):
        return False
    if is_word_for_persons(folded(without_brackets(heading)[0])):
        return True
    return any(is_about_persons(normalise_label(text)) for text in (heading, vocabulary.in_chinese(heading)))
