"""Writes a whole table in a language, and proves the result by reading it back."""

from __future__ import annotations

from collections.abc import Sequence

from generator.core.language import _
from generator.core.values.item import TableSchema
from generator.core.values.list_people import ENGLISH_NAME, HEAD, NAME
from generator.core.values.names import names_in
from generator.editing.next_version import EditError
from generator.editing.pairing import meaning
from generator.read.formats.csv_text import format_csv
from generator.read.tables.canonical_rows import rows_by_column
from generator.read.tables.csv_file import read_csv
from generator.read.tables.table_reader import TableReader


def named_table(canonical: bytes, schema: TableSchema, language: str) -> bytes:
    """Return a canonical table with its headings and choices in ``language``."""
    names = names_in(language, schema)
    if not names.is_english:
        return canonical
    header, rows = rows_by_column(canonical)
    fields = list(map(schema.field_named, header))
    body = ([names.stored_cell(field, row.get(field.name, "")) for field in fields] for row in rows)
    return format_csv([names.columns(header), *body]).encode()


def new_table(
    canonical: bytes, language: str, file: str, reader: TableReader, *, names_recipients: bool = False
) -> bytes:
    """Return a canonical table as a file in ``language``. Raises EditError unless both read the same."""
    content = named_table(canonical, reader.schema, language)
    if content != canonical and _reading(content, file, reader) != _reading(canonical, file, reader):
        raise EditError(file, _("with English headings and choices, its rows would be read differently"))
    if not names_recipients:
        return content
    names = names_in(language, reader.schema)
    heading = ENGLISH_NAME if names.is_english else NAME
    of_recipients = content.replace(names.column(HEAD).encode(), heading.encode(), 1)
    # A county's own schema may not accept that heading.
    is_understood = _reading(of_recipients, file, reader) == _reading(canonical, file, reader)
    return of_recipients if is_understood else content


def _reading(content: bytes, file: str, reader: TableReader) -> tuple[list[Sequence[object]], set[str]]:
    """Return the meaning of each column's cells, and the codes of the errors."""
    table, findings = read_csv(content, file, reader)
    empty = [""] * len(table)
    columns: list[Sequence[object]] = [
        [meaning(field, cell) for cell in table.texts.get(field.name, empty)]
        for field in reader.schema.fields
    ]
    return columns, {finding.code for finding in findings if finding.is_error}
