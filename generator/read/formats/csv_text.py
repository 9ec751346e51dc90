"""Writes CSV, and finds the cells of CSV and TSV files, with rows numbered as in a spreadsheet."""

from __future__ import annotations

import csv
import io
import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import TYPE_CHECKING

from generator.read.formats.cells.swallowed_rows import swallows_rows
from generator.read.formats.cells.text_file import delimiter_of
from generator.read.formats.csv_layout import SEPARATORS, find_heading, labels_of
from generator.read.formats.decode_text import decode_or_none
from generator.read.formats.text_piece import Extracted, Piece, PieceRow, lines_of

if TYPE_CHECKING:
    from _csv import Reader

LONGEST_FIELD = 32 * 1024 * 1024
_HEAD_ROWS = 8
_LONG_NUMBER = re.compile(r"(?:\d[ -]?){6}")
_MASKED_NUMBER = re.compile(r"\d[ -]?\*|\*[ -]?\d")
_UNMASKED_CHAR = re.compile(r"[^*\s]")
# The library's own limit would end the reading at a long cell.
csv.field_size_limit(LONGEST_FIELD)


def format_csv(rows: Iterable[Iterable[object]], end: str = "\n", *, separator: str = ",") -> str:
    """Return ``rows`` as CSV, each followed by ``end``. Guarding against formulas is the caller's job."""
    buffer = io.StringIO(newline="")
    csv.writer(buffer, delimiter=separator, lineterminator=end).writerows(rows)
    return buffer.getvalue()


def headed_rows(
    content: bytes, is_heading: Callable[[list[str]], bool]
) -> tuple[list[list[str]], int] | None:
    """Return the rows of a file in any usual encoding and separator, and the index of its heading.

    None if no row ``is_heading``, or a quotation mark is never closed or swallows rows.
    """
    text = decode_or_none(content) or ""
    for separator in SEPARATORS:
        try:
            rows = listed_rows(csv.reader(io.StringIO(text, newline=None), delimiter=separator, strict=True))
        except csv.Error:
            continue
        for head, row in enumerate(rows):
            if is_heading(names := labels_of(row)):
                rows[head] = names
                return None if any(swallows_rows(row, separator) for row in rows) else (rows, head)
    return None


def read_csv_cells(text: str, *, is_tsv: bool = False) -> Iterator[Extracted]:
    """Yield the rows of the table in ``text``; a cell's line is its row, its column the heading above it."""
    table = split_table(text, is_tsv=is_tsv)
    yield from lines_of(text) if table is None else cells_under_headings(*table[1:])


def read_masks(text: str, *, is_tsv: bool = False) -> Iterator[Extracted]:
    """Yield the masked values of a table in which the prefilter found nothing else.

    A table with a masked number is yielded whole. Otherwise one masked name per column and pattern is enough
    to compare mask styles, which makes the scan of a county's lists much faster.
    """
    table = split_table(text, is_tsv=is_tsv)
    if table is None:
        yield from lines_of(text)
        return
    _separator, rows, position = table
    if _MASKED_NUMBER.search(text):
        yield from cells_under_headings(rows, position)
        return
    headings = rows[position] if position >= 0 else []
    for column in range(max(map(len, rows), default=0)):
        cells = [row[column] if column < len(row) else "" for row in rows]
        if not any("*" in cell for cell in cells):
            continue
        heading = (headings[column] or None) if column < len(headings) else None
        seen_patterns: set[str] = set()
        for number, cell in enumerate(cells, start=1):
            if "*" in cell:
                pattern = _UNMASKED_CHAR.sub("w", cell)
                if pattern not in seen_patterns:
                    seen_patterns.add(pattern)
                    yield Piece(cell, number, heading)


def cells_under_headings(rows: Sequence[Sequence[str]], position: int | None = None) -> Iterator[PieceRow]:
    """Yield the filled rows of a table, each cell under its heading, which is the row at ``position``."""
    position = heading_row(rows) if position is None else position
    headings = rows[position] if position >= 0 else ()
    for number, row in enumerate(rows):
        names = () if number <= position else headings
        pieces = []
        for column, cell in enumerate(row):
            if cell:
                heading = names[column] if column < len(names) else ""
                pieces.append(Piece(cell, number + 1, heading or None))
        if pieces:
            yield PieceRow(tuple(pieces))


def heading_row(rows: Sequence[Sequence[str]]) -> int:
    """Return which row holds the headings: the first that has several words and no long number.

    Titles and units above it fill one cell; a table without headings has none (-1).
    """
    for number, row in enumerate(rows[:_HEAD_ROWS]):
        filled = [cell for cell in row if cell.strip()]
        if any(_LONG_NUMBER.search(cell) for cell in filled):
            return -1
        if len(filled) > 1:
            return number
    return 0 if rows and len(rows[0]) == 1 and not _LONG_NUMBER.search(rows[0][0]) else -1


def split_table(text: str, *, is_tsv: bool = False) -> tuple[str, list[list[str]], int] | None:
    """Return a table's separator, its rows, and the index of its heading or -1.

    None where a quotation mark is never closed and would swallow all that follows.
    """
    separator, position = ("\t", None) if is_tsv else find_heading(text) or (delimiter_of(text), None)
    try:
        rows = listed_rows(_reader(io.StringIO(text, newline=""), text, separator))
    except csv.Error:
        return None
    position = heading_row(rows) if position is None or position >= len(rows) else position
    if position >= 0:
        rows[position] = labels_of(rows[position])
    return separator, rows, position


def listed_rows(rows: Iterable[list[str]]) -> list[list[str]]:
    """Return ``rows`` as a list. Empty rows of one width are the same object, since there may be millions."""
    empty_by_width: dict[int, list[str]] = {}
    return [row if any(row) else empty_by_width.setdefault(len(row), row) for row in rows]


def _reader(lines: Iterable[str], text: str, separator: str) -> Reader:
    return csv.reader(lines, delimiter=separator, strict=True, skipinitialspace=f'{separator} "' in text)


def rows_as_written(text: str, separator: str) -> Iterator[tuple[list[str], str]]:
    """Yield the cells of each row with the text that they were read from; raises csv.Error."""
    lines = list(io.StringIO(text, newline=""))
    done = 0
    reader = _reader(lines, text, separator)
    for row in reader:
        yield row, "".join(lines[done : reader.line_num])
        done = reader.line_num
