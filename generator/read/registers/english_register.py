"""Converts a publications.csv between its English form and the canonical one, in which commands edit it."""

from __future__ import annotations

import codecs
import csv
import io
from collections.abc import Mapping

from generator.core.config.catalogue.schemas import Catalogue
from generator.core.language.languages import ENGLISH
from generator.core.values.english_names import english_columns, english_word
from generator.core.values.item import TableSchema
from generator.core.values.resource import ONLINE, UNREGISTERED
from generator.read.formats.csv_text import format_csv

# The texts with which cunwu itself fills a cell. Files contain their English forms, which must never change.
_ENGLISH_MARKERS = {UNREGISTERED: "Not registered", ONLINE: "Online only"}
_CANONICAL_MARKERS = {english: marker for marker, english in _ENGLISH_MARKERS.items()}


def empty_register(schema: TableSchema, language: str) -> bytes:
    """Return the register with which a village begins in a county of ``language``."""
    header = [column.name for column in schema.columns_of(())]
    if language == ENGLISH:
        header = _english_header(header, schema)
    return format_csv([header]).encode()


def english_marker(cell: str) -> str:
    """Return the English form of a marker, or else ``cell``."""
    return _ENGLISH_MARKERS.get(cell, cell)


def canonical_marker(cell: str) -> str:
    """Return the Chinese marker that ``cell`` spells in English, or else ``cell``."""
    return _CANONICAL_MARKERS.get(cell, cell)


def with_canonical_markers(content: bytes) -> bytes:
    """Return a register in which each marker is Chinese."""
    if not any(english.encode() in content for english in _CANONICAL_MARKERS):
        return content
    try:
        rows = _rows(content.decode("utf-8-sig"))
    except UnicodeDecodeError:
        return content
    return format_csv([map(canonical_marker, row) for row in rows]).encode()


def is_english(register: bytes) -> bool:
    """Return whether a register has English headings."""
    first_line = register.removeprefix(codecs.BOM_UTF8).partition(b"\n")[0].strip(b", \r")
    return bool(first_line) and first_line.isascii()


def english_cells(row: Mapping[str, str], catalogue: Catalogue) -> dict[str, str]:
    """Return a canonical line of the register with its item and its markers in English."""
    items = {version.title: name for name, versions in catalogue.versions.items() for version in versions}
    cells = {column: _ENGLISH_MARKERS.get(cell, cell) for column, cell in row.items()}
    cells["项目"] = items.get(cells["项目"], cells["项目"])
    return cells


def in_english(canonical: bytes, catalogue: Catalogue) -> bytes:
    """Return a canonical register with English headings and kinds. Its other cells stay as they are."""
    header, *rows = _rows(canonical.decode("utf-8-sig"))
    kind = header.index("类型")
    for row in rows:
        row[kind] = english_word(row[kind])
    return format_csv([_english_header(header, catalogue.register.schema), *rows]).encode()


def _english_header(header: list[str], schema: TableSchema) -> list[str]:
    names = english_columns(schema)
    return [names.get(name, name) for name in header]


def _rows(text: str) -> list[list[str]]:
    return [row for row in csv.reader(io.StringIO(text, newline="")) if row]
