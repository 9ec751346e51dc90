"""Converts between a stored table, which may leave book and category empty, and rows that state them.

A *book* is an owner and an account. It is *unsaid* if the file leaves those cells empty, so that their
values come from the earlier ledgers or from the defaults.
"""

from __future__ import annotations

import csv
import io
from collections.abc import Sequence

from generator.core.config.county_config import CountyConfig
from generator.core.values.item import TableSchema
from generator.core.values.names import Names, names_in, standard_choice
from generator.core.values.resource import Resource
from generator.core.values.village import Village
from generator.importer.staging.table_csv import Row, csv_content, header_of, parse_table_rows
from generator.read.books.unnamed_books import with_books
from generator.read.formats.csv_text import format_csv
from generator.read.formats.decode_text import decode_or_none
from generator.read.formats.yaml_table import yaml_table
from generator.read.mapping_versions import (
    mappings_of,
)
from generator.read.package_reader import PackageReader
from generator.read.record_path import parse_record_path
from generator.read.tables.csv_file import canonical_csv, read_csv
from generator.read.tables.table_reader import TableReader


def stored_rows(content: bytes, file: str, village: Village, config: CountyConfig) -> list[Row] | None:
    """Return the rows of a version of the record ``file``, with what its empty cells stand for."""
    record = parse_record_path(file, config).holding(content)
    item, fields = record.item, record.schema.fields
    mappings = mappings_of(record)
    rows = parse_table_rows(content, record.schema, file, mappings)
    if (
        not rows
        or not item
        or all(row[index] for index, field in enumerate(fields) if field.default for row in rows)
    ):
        return rows
    table = read_csv(content, file, TableReader(item.schema, mappings=mappings))[0]
    if len(table) != len(rows):
        return rows
    ledgers = PackageReader(config).read_package(village).of_item(item.name)
    resource = Resource(
        village=village, item=item, period=record.period, slug=record.slug, path=file, sha256="", table=table
    )
    earlier = [ledger for ledger in ledgers if ledger.period < resource.period]
    table = with_books([*earlier, resource])[-1].table
    columns = (
        table.texts[field.name] if field.name in table.unstated else cells
        for field, cells in zip(fields, zip(*rows, strict=True), strict=True)
    )
    return list(zip(*columns, strict=True))


def as_sheet(content: bytes, file: str, village: Village, config: CountyConfig) -> bytes:
    """Return a version of the record ``file`` in a form that leaves the importer nothing to infer.

    The headings are in the county's language. The cells are not translated: under another name, the entity
    and the account that a ledger leaves unsaid would be read as other books.
    """
    record = parse_record_path(file, config).holding(content)
    names = names_in(config.settings.language, record.schema)
    rows = stored_rows(content, file, village, config)
    if not rows:
        source = yaml_table(decode_or_none(content) or "")
        header = [field.name for field in record.schema.columns_of(())]
        return content if source is None else _named(source.csv_text(header).encode(), names)
    canonical = canonical_csv(content, record.schema, file, mappings_of(record))
    return _named(csv_content(record.schema, rows, header_of(canonical)), names)


def _named(canonical: bytes, names: Names) -> bytes:
    """Return a canonical table with its columns under ``names``."""
    if not names.is_english:
        return canonical
    header, *rows = csv.reader(io.StringIO(canonical.decode(), newline=""))
    return format_csv([names.columns(header), *rows]).encode()


def spelt_like(models: Sequence[Row], rows: Sequence[Row], schema: TableSchema) -> list[Row]:
    """Return ``rows`` with each choice in the language in which the rows ``models`` have it."""
    columns = list(zip(*rows, strict=True))
    for index, field in enumerate(schema.fields if rows else ()):
        written = dict.fromkeys(row[index] for row in models)
        spellings = {standard_choice(field, cell): cell for cell in written}
        columns[index] = tuple(
            cell if cell in written else spellings.get(standard_choice(field, cell), cell)
            for cell in columns[index]
        )
    return list(zip(*columns, strict=True))


def without_unsaid(
    rows: Sequence[Row], schema: TableSchema, written: Sequence[Row], meant: Sequence[Row]
) -> list[Row]:
    """Return ``rows`` without defaults, and without the book that the file they replace leaves unsaid.

    That file's rows are given as ``written`` and as ``meant``.
    """
    columns = list(zip(*rows, strict=True))
    for index, field in enumerate(schema.fields if rows else ()):
        if not field.default:
            continue
        if field.name not in (schema.rows.accounts or ()):
            columns[index] = tuple("" if cell == field.default else cell for cell in columns[index])
            continue
        unsaid = {full[index] for row, full in zip(written, meant, strict=True) if not row[index]}
        if len(unsaid) <= 1 and set(columns[index]) == (unsaid or {field.default}):
            columns[index] = ("",) * len(rows)
    return list(zip(*columns, strict=True))
