"""Copies a record's CSV downloads with English headings and choices.

A copy is made from the published file and never from the record, so it cannot show more than that file does.
"""

from __future__ import annotations

import csv
import io
from collections.abc import Iterator
from dataclasses import replace

from generator.core.language import _
from generator.core.language.languages import ENGLISH, Language
from generator.core.language.translate import current_language
from generator.core.values.english_names import english_columns, english_word
from generator.core.values.item import Field, TableSchema
from generator.core.values.resource import Resource
from generator.core.values.site import ENGLISH_COPY, File
from generator.read.formats.csv_text import format_csv
from generator.render.data.public_table import csv_for_spreadsheets
from generator.render.data.village_data import VillageData
from generator.render.downloads.data_package import (
    ALL_ROWS,
    GROUP_TOTAL,
    ROW_COUNT,
    ResourceFiles,
    file_with_digest,
    publish_resource,
)


def downloads_of(village_data: VillageData, resource: Resource) -> ResourceFiles:
    """Return a resource's downloads, with their English copies if the county has English pages."""
    published = publish_resource(village_data, resource)
    for language in village_data.config.languages:
        if language.code == ENGLISH:
            return replace(published, english=tuple(_copies(resource, published, language)))
    return published


def english_links(published: ResourceFiles) -> Iterator[tuple[str, str]]:
    """Yield the text and path of the link to each English copy; nothing on a page in another language."""
    language = current_language()
    if language is None or language.code != ENGLISH:
        return
    for part, file in published.english:
        if part:
            yield _("{name} (CSV)").format(name=english_word(part)), file.path
        elif published.english[1:]:
            yield _("Download the main details (CSV)"), file.path
        else:
            yield _("Download with English headings (CSV)"), file.path


def _copies(resource: Resource, published: ResourceFiles, english: Language) -> Iterator[tuple[str, File]]:
    # The files that the Data Package describes come first, and are in the order of its entries.
    for entry, file in zip(published.entries, published.files, strict=False):
        header, *rows = csv.reader(io.StringIO(file.content.decode("utf-8-sig"), newline=""))
        schema = resource.table_of(entry.part).schema
        translated = (
            _totals(rows, schema) if resource.item.is_private else _table(header, rows, schema, english)
        )
        text = format_csv(list(translated))
        path = f"{file.path.removesuffix('.csv')}{ENGLISH_COPY}.csv"
        yield entry.part, file_with_digest(path, csv_for_spreadsheets(text.encode()))


def _table(
    header: list[str], rows: list[list[str]], schema: TableSchema, english: Language
) -> Iterator[list[str]]:
    names = english_columns(schema)
    yield [names.get(name, name) for name in header]
    choices = {field.name: _choices(field, english) for field in schema.fields}
    for row in rows:
        yield [choices.get(name, {}).get(cell, cell) for name, cell in zip(header, row, strict=False)]


def _choices(field: Field, english: Language) -> dict[str, str]:
    """Return the English for the schema's words in a column. The village's own words stay as they are."""
    choices = {word: english_word(word) for word in (*field.constraints.get("enum", ()), *field.words)}
    if field.default and english_word(field.default) == field.default:
        # A default such as "Unclassified" is never written in a file, so only the pages have a name for it.
        choices[field.default] = english.terms.get(field.default, field.default)
    elif field.default:
        choices[field.default] = english_word(field.default)
    return choices


def _totals(rows: list[list[str]], schema: TableSchema) -> Iterator[list[str]]:
    names = english_columns(schema) | {ROW_COUNT: "rows", GROUP_TOTAL: "group_total"}
    yield ["measure", "scope", "value"]
    for measure, scope, value in rows:
        yield [names.get(measure, measure), "all" if scope == ALL_ROWS else scope, value]
