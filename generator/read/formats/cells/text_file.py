"""Reads a clerk's .csv or .txt file into a grid; undecodable bytes are an error, never replaced."""

from __future__ import annotations

import csv
import io
import re
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from functools import lru_cache
from itertools import compress, islice, pairwise
from typing import TYPE_CHECKING

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.size_limits import LIMITS, ReadLimits
from generator.read.formats.cells.swallowed_rows import swallows_rows
from generator.read.formats.decode_text import filled_length, readings
from generator.read.formats.text_encodings import Decoded

if TYPE_CHECKING:
    from _csv import Reader

    from generator.read.formats.cells.grid import Cell, Grid

ROW_LIMIT = 100_000
COLUMN_LIMIT = LIMITS.columns
DELIMITERS = (",", "\t", ";")
# These also stand inside sentences, so they divide cells only where no other does.
_LOOK_ALIKES = ("，", "|", "；")
_DOS_END = b"\x1a"
_SAMPLE_LINES = 200
_SAMPLE_CHARACTERS = 1_000_000
_LINE_BREAK = lazy_regex(r"[\r\n]")
_LINE = lazy_regex(r"[^\r\n]*+(?:\r\n?|\n|\Z)")


@dataclass(frozen=True, slots=True)
class TextProblem(Exception):
    """A text that cannot be read: the finding's ``code``, ``line`` (from 1) and message values, ``facts``."""

    code: str
    line: int | None = None
    facts: dict[str, object] = field(default_factory=dict)


def read_text_grid(text: str, name: str) -> Grid:
    """Return the one grid of a text; raises TextProblem."""
    # A build only decodes texts, and need not load number formats.
    from generator.read.formats.cells.grid import text_cell

    separator = delimiter_of(text)
    grid = split_text(text, separator, name, text_cell)
    if lines := swallowing_lines(text, separator):
        raise TextProblem("row-swallowed", lines[0])
    return grid


def swallowing_lines(text: str, separator: str) -> list[int]:
    """Return the numbers, from 1, of the rows of valid CSV in which a quoted cell contains further rows."""
    if '"' not in text:
        return []
    return [line for line, row in enumerate(_rows_of(text, separator), 1) if swallows_rows(row, separator)]


def written_rows(text: str, separator: str) -> tuple[str, ...]:
    """Return the text of each row, which may span several lines; nothing if ``text`` is not valid CSV."""
    lines = io.StringIO(text, newline="").readlines()
    reader = _rows_of(text, separator)
    try:
        ends = [reader.line_num for _row in reader]
    except csv.Error:
        return ()
    rows = ["".join(lines[start:end]).rstrip("\r\n") for start, end in pairwise((0, *ends))]
    return tuple(rows)


def _rows_of(text: str, separator: str, lines: Iterable[str] | None = None) -> Reader:
    if lines is None:
        lines = io.StringIO(text, newline="")
    # Only a quoted cell needs the space before it skipped.
    skips = f'{separator} "' in text
    return csv.reader(lines, delimiter=separator, strict=True, skipinitialspace=skips)


def _within_row_limit(text: str, separator: str) -> str:
    """Return the text of the first ``ROW_LIMIT`` rows; raises TextProblem if a later row is filled."""
    # The text may have millions of lines, so only those up to the limit are counted and split off.
    if not any(islice(_LINE_BREAK.finditer(text), ROW_LIMIT - 1, None)):
        return text
    lines = _LINE.finditer(text)
    reader = _rows_of(text, separator, map(re.Match.group, lines))
    try:
        next(islice(reader, ROW_LIMIT - 1, None), None)
    except csv.Error:
        # The caller reports a syntax error when it reaches that row.
        return text
    following = next(lines, None)
    if following is None:
        return text
    end = following.start()
    if filled_length(text, separator) > end:
        raise TextProblem("rows-too-many", ROW_LIMIT + 1, {"limit": ROW_LIMIT})
    return text[:end]


def _narrowed_rows(text: str, separator: str, limit: int) -> Iterator[list[str]]:
    """Yield the rows without the empty columns beyond ``COLUMN_LIMIT``; raises TextProblem.

    One stray cell far to the right makes a spreadsheet save thousands of empty cells in every row.
    """
    filled = None
    for row in _rows_of(text, separator):
        if len(row) > COLUMN_LIMIT:
            if filled is None:
                filled = _filled_columns(text, separator, limit)
            row[COLUMN_LIMIT:] = [row[column] for column in filled if COLUMN_LIMIT <= column < len(row)]
        yield row


def _filled_columns(text: str, separator: str, limit: int) -> list[int]:
    """Return the indexes of the columns that have any text; raises TextProblem if there are too many."""
    filled: set[int] = set()
    # The caller reports a syntax error when it reaches that row.
    with suppress(csv.Error):
        for line, row in enumerate(_rows_of(text, separator), 1):
            columns = compress(range(len(row)), map(str.strip, row))
            filled.update(islice(columns, limit + 1))
            if len(filled) > limit:
                raise TextProblem("columns-too-many", line, {"limit": limit})
    return sorted(filled)


def split_rows(
    text: str, separator: str, name: str, limits: ReadLimits = LIMITS
) -> tuple[list[list[str]], int]:
    """Return the rows up to the last filled one, and the length of the longest; raises TextProblem."""
    from generator.read.formats.cells.damaged_text import CELL_LIMIT
    from generator.read.formats.cells.grid import AREA_LIMIT

    text = _within_row_limit(text, separator)
    rows: list[list[str]] = []
    width = height = 0
    line = 0
    try:
        for line, row in enumerate(_narrowed_rows(text, separator, limits.columns), 1):
            rows.append(row)
            if not "".join(row).strip():
                continue
            height = line
            width = max(width, len(row))
            if max(map(len, row)) > limits.cell_characters:
                raise TextProblem("cell-too-long", line, {"limit": CELL_LIMIT})
            # Every row becomes as long as the longest.
            if width * height > AREA_LIMIT:
                raise TextProblem("sheet-too-large", height, {"sheet": name, "limit": AREA_LIMIT})
    except csv.Error:
        raise TextProblem("csv-syntax", line + 1) from None
    return rows[:height], width


def split_text(
    text: str, separator: str, name: str, cell_of: Callable[[str], Cell], limits: ReadLimits = LIMITS
) -> Grid:
    """Return the grid of a text whose cells ``separator`` divides; raises TextProblem."""
    from generator.read.formats.cells.grid import BLANK, Grid

    rows, width = split_rows(text, separator, name, limits)
    cell_of = lru_cache(maxsize=4096)(cell_of)
    grid = [[*map(cell_of, row[:width]), *[BLANK] * (width - len(row))] for row in rows]
    return Grid(name, grid, widths=tuple(map(len, rows)), separator=separator)


def new_text(content: bytes) -> Decoded:
    """Return the one reading of a file that is being imported; raises TextProblem."""
    # DOS programs end a text with this character.
    content = content.removesuffix(_DOS_END)
    possible = readings(content)
    if line := null_line(content, possible[0].text if possible else None):
        raise TextProblem("file-nul", line)
    if len(possible) == 1:
        return possible[0]
    from generator.read.formats.encoding_doubt import encoding_doubt

    line, why = encoding_doubt(content)
    raise TextProblem("file-encoding", line, {"why": why})


def null_line(content: bytes, text: str | None) -> int:
    """Return the line of the first null character of a file's ``text``, or else of its bytes; 0 for none."""
    before, null, _after = (content.decode("latin-1") if text is None else text).partition("\0")
    return before.count("\n") + 1 if null else 0


def delimiter_of(text: str) -> str:
    """Return the delimiter that splits the most lines into the most cells at equal width."""
    lines = [line for line in text[:_SAMPLE_CHARACTERS].splitlines()[:_SAMPLE_LINES] if line.strip()]
    best = max(DELIMITERS, key=lambda delimiter: _evenness(lines, delimiter))
    if 2 * sum(best in line for line in lines) > len(lines):
        return best
    usual = (other for other in _LOOK_ALIKES if 2 * sum(other in line for line in lines) > len(lines))
    return max((best, *usual), key=lambda delimiter: _evenness(lines, delimiter))


def _evenness(lines: Sequence[str], delimiter: str) -> int:
    try:
        widths = Counter(len(row) for row in csv.reader(lines, delimiter=delimiter) if len(row) > 1)
    except csv.Error:
        return 0
    return max((width * count for width, count in widths.items()), default=0)
