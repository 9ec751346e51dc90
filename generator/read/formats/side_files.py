"""Reads and writes the CSV files that have no schema, such as links.csv, under headings in either language.

The program knows their columns by their Chinese names.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from functools import cache

from generator.core.language.languages import ENGLISH
from generator.core.values.names import names_in
from generator.read.formats.cells.normalise_label import folded
from generator.read.formats.csv_text import format_csv, headed_rows


def known_headings(row: Sequence[str], columns: Sequence[str]) -> list[str]:
    """Return a row of headings in which each English name of one of ``columns`` is replaced by the column."""
    if not any(label.isascii() and label not in ("", *columns) for label in row):
        return list(row)
    by_english = _by_english_name(tuple(columns))
    meant = (by_english.get(folded(label), label) for label in row)
    return [label if column in row else column for label, column in zip(row, meant, strict=True)]


@cache
def _by_english_name(columns: tuple[str, ...]) -> Mapping[str, str]:
    return dict(zip(map(folded, names_in(ENGLISH).columns(columns)), columns, strict=True))


def named_cells(content: bytes, columns: Sequence[str]) -> list[tuple[int, list[str]]] | None:
    """Return each filled row's number and its cells under ``columns``; None unless the file has them all."""
    table = headed_rows(content, lambda row: set(columns).issubset(known_headings(row, columns)))
    if table is None:
        return None
    rows, head = table
    indexes = list(map(known_headings(rows[head], columns).index, columns))
    filled_rows = []
    for line, row in enumerate(rows[head + 1 :], head + 2):
        if any(map(str.strip, row)):
            cells = [row[index].strip() if index < len(row) else "" for index in indexes]
            filled_rows.append((line, cells))
    return filled_rows


def language_of_file(content: bytes | None, column: str, county_language: str) -> str:
    """Return the language in which a file heads ``column``. A new file is in the county's language."""
    table = headed_rows(content, lambda row: column in known_headings(row, [column])) if content else None
    if table is None:
        return county_language
    rows, head = table
    return "" if column in rows[head] else ENGLISH


def side_file(columns: Sequence[str], rows: Iterable[Iterable[object]], language: str) -> bytes:
    """Return the bytes of a file whose ``columns`` are headed in ``language``."""
    return format_csv([names_in(language).columns(columns), *rows]).encode()
