"""Reads the scheme that a list states outside its slug: in its file's name, its title or a column.

The importer turns these texts into the slug. A list that was saved in the private repository by hand still
has them, and must not show names that the importer would have withheld.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from generator.core.values.item import DisclosureItem
from generator.core.values.resource import Resource
from generator.core.values.size_limits import PUBLISHED_LIMITS
from generator.read.formats.cells.grid import Grid
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.scheme_titles import unconfirmed_words
from generator.read.formats.cells.text_file import TextProblem
from generator.read.grids.heading.split_tables import SheetTable
from generator.read.grids.titles.scheme_labels import heads_schemes
from generator.read.grids.titles.sheet_texts import Where, texts_in
from generator.read.tables.committed_grid import committed_tables
from generator.read.tables.csv_file import table_text


def with_stated_scheme(resource: Resource, file_name: str, content: bytes, county: str) -> Resource:
    """Return a list with the first unconfirmed scheme that its file states. ``county`` is a name."""
    village = resource.village
    places = (county, village.township, village.name, village.slug)
    written = file_name.rpartition(".")[0]
    # The slug ends the name, and has a check of its own.
    written = written[: len(written) - len(resource.slug)]
    for text in (written, *_texts_in_file(content, resource.item)):
        if name := unconfirmed_words(text, resource.item, places):
            return replace(resource, stated_scheme=name)
    return resource


def _texts_in_file(content: bytes, item: DisclosureItem) -> Iterator[str]:
    try:
        grid, tables = committed_tables(table_text(content), Vocabulary(item.schema), PUBLISHED_LIMITS)
    except TextProblem:
        # The reader has reported the problem, and the list is held back.
        return
    for table in tables:
        yield from _titles(grid, table, item)
        yield from _scheme_cells(grid, table, item)


def _titles(grid: Grid, table: SheetTable, item: DisclosureItem) -> Iterator[str]:
    """Yield the titles of a table, but not its remarks, or labelled texts such as who prepared it."""
    for text in texts_in(grid, table.title_rows, Where.TITLE):
        row = text.row or 0
        cell = grid.rows[row][text.column or 0].text
        if not text.label:
            if row == table.title_rows[0] or not text.is_note:
                yield cell
        elif heads_schemes(text.label, item):
            yield text.value


def _scheme_cells(grid: Grid, table: SheetTable, item: DisclosureItem) -> Iterator[str]:
    for label in table.heading.labels:
        if heads_schemes(normalise_label(label.text), item):
            yield from dict.fromkeys(grid.rows[row][label.column].text for row in table.rows)
