"""Lists a village's published records with their cells, for the auditor's search."""

from __future__ import annotations

import unicodedata
import zlib
from collections.abc import Iterator, Sequence
from itertools import islice
from typing import NamedTuple

from generator.audit.flags.corrections.corrected_books import CorrectedBooks
from generator.audit.flags.flagged_rows import is_figure
from generator.check.cross_checks.parties import party_files
from generator.core.language import _
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.resource import Resource, publishable
from generator.core.values.spoken_references import row_keys
from generator.core.values.table import Table
from generator.read.registers.party_file import NOBODY

_ACCENTED = lazy_regex("[\u00e0-\u024f\u1e00-\u1eff]")
# No file or cell that has this character is published.
_SEPARATOR = "\0"


def searchable_text(text: str) -> str:
    """Return ``text`` in lower case and without accents, so that "fete" finds "Fête"."""
    return _ACCENTED.sub(lambda letter: unicodedata.normalize("NFD", letter[0])[0], text.lower())


class IndexedRow(NamedTuple):
    """A row's filled cells as (heading, text). ``key`` is "" for a row of a document."""

    key: str
    cells: Sequence[tuple[str, str]]


class IndexedRecord(NamedTuple):
    """A record by its ``path`` within the village's folder.

    ``sizes`` are the numbers of rows and of columns in each of its tables. ``cells`` is a compressed text
    with each table's headings, then its row keys, then its columns.
    """

    path: str
    is_corrected: bool
    sizes: tuple[tuple[int, int], ...]
    cells: bytes

    def rows_with(self, texts: Sequence[str]) -> Iterator[IndexedRow]:
        """Yield the rows that contain all ``texts``, which are in the form of ``searchable_text``."""
        content = zlib.decompress(self.cells).decode()
        lowered = searchable_text(content)
        # Most records are ruled out here, without being parsed.
        if not all(text in lowered for text in texts):
            return
        unread = iter(content.split(_SEPARATOR))
        for height, width in self.sizes:
            headings = list(islice(unread, width))
            keys = list(islice(unread, height))
            columns = [list(islice(unread, height)) for _heading in headings]
            for key, *cells in zip(keys, *columns, strict=True):
                line = searchable_text("\n".join(cells))
                if all(text in line for text in texts):
                    named = zip(headings, cells, strict=True)
                    yield IndexedRow(key, [(heading, text) for heading, text in named if text])


def index_records(books: CorrectedBooks) -> tuple[IndexedRecord, ...]:
    """Return the records that the site shows. Of a list of persons, only the figures are indexed."""
    corrected = {correction.path for correction in books.corrections.entries}
    records = []
    for resource in publishable(books.package.resources):
        sizes = []
        cells: list[str] = []
        for keys, columns in _tables(resource, books):
            sizes.append((len(keys), len(columns)))
            for texts in (columns.keys(), keys, *columns.values()):
                cells += texts
        path = resource.path.partition(f"/{books.village.folder}/")[2]
        compressed = zlib.compress(_SEPARATOR.join(cells).encode(errors="replace"), 1)
        records.append(IndexedRecord(path, resource.path in corrected, tuple(sizes), compressed))
    return tuple(records)


def _tables(
    resource: Resource, books: CorrectedBooks
) -> list[tuple[Sequence[str], dict[str, Sequence[str]]]]:
    """Return the row keys and the columns of each of a record's tables."""
    if resource.item.is_document:
        parts = (resource.table, *resource.parts.values())
        return [([""] * len(part), _columns(part, resource)) for part in parts]
    table = resource.table
    columns = _columns(table, resource)
    if parties := books.once(party_files).get(resource.path):
        columns[_("Other party (private)")] = [
            parties.by_row.get(row, NOBODY).payee for row in range(len(table))
        ]
    return [(row_keys(table, resource.item.schema), columns)]


def _columns(table: Table, resource: Resource) -> dict[str, Sequence[str]]:
    fields = [field for field in table.schema.fields if not field.privacy and field.role != "receipts"]
    if resource.item.is_private:
        fields = list(filter(is_figure, fields))
    columns = ((field.name, table.texts.get(field.name, ())) for field in fields)
    return {name: texts for name, texts in columns if any(texts)}
