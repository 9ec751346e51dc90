"""Splits the text of a committed CSV file into a grid, and finds its tables."""

from __future__ import annotations

import re
from collections.abc import Callable

from generator.core.values.conflict_markers import MARKERS, marker_line
from generator.core.values.item import Field
from generator.core.values.size_limits import LIMITS, ReadLimits
from generator.read.formats.cells.grid import BLANK, Cell, Grid, Kind
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.formats.cells.text_file import COLUMN_LIMIT, TextProblem, split_text, written_rows
from generator.read.formats.csv_layout import SEPARATORS, early_rows
from generator.read.grids.accounts.account_sheet import AccountSheet
from generator.read.grids.accounts.split_accounts import account_headings, split_accounts
from generator.read.grids.heading.header_rows import find_headings, heading_at
from generator.read.grids.heading.split_tables import (
    SheetTable,
    cut_tables,
    names_other_side,
    row_texts,
)
from generator.read.grids.layouts.digit_columns import with_joined_digits

_HEAD_CHARACTERS = 100_000
_LONGEST_HEADING = 60
_FILLED = re.compile(f'[^{SEPARATORS}"\r\n \u3000]')
# Excel takes the separator from a first line such as "sep=;", and does not show that line.
_SEPARATOR_LINE = re.compile(rf'(?i)\A"?sep=[{SEPARATORS}" ]*(?=[\r\n])')


def committed_grid(
    text: str, field_called: Callable[[str], Field | None], columns: int, limits: ReadLimits
) -> tuple[Grid, int]:
    """Return the grid of a file, and how many known names its header has; raises TextProblem.

    ``field_called`` finds the field for a heading, and ``columns`` is the usual number of columns.
    """
    text = _SEPARATOR_LINE.sub("", text)
    separator, matches = _separator(text[:_HEAD_CHARACTERS], field_called, columns)
    return with_joined_digits(split_text(text, separator, "", _cell, limits)), matches


def grid_by_shape(text: str, limits: ReadLimits = LIMITS) -> Grid:
    """Return the grid of a file whose headings are unknown; raises TextProblem."""
    text = _SEPARATOR_LINE.sub("", text)

    def split_rows(separator: str) -> int:
        return sum(len(cells) > 2 for _index, cells in early_rows(text[:_HEAD_CHARACTERS], separator))

    return split_text(text, max(SEPARATORS, key=split_rows), "", _cell, limits)


def committed_tables(
    text: str, vocabulary: Vocabulary, limits: ReadLimits = LIMITS
) -> tuple[Grid, list[SheetTable]]:
    """Return the cells of a CSV text as a grid, and the tables found in that grid.

    Raises TextProblem if the text is empty or has no recognisable header.
    """
    names = [field.name for field in vocabulary.schema.columns_of(())]
    if not _FILLED.search(_SEPARATOR_LINE.sub("", text)):
        raise TextProblem("file-empty", None, {})
    grid, matches = committed_grid(text, vocabulary.field_called, len(names), limits)
    if pages := account_headings(grid, vocabulary):
        return grid, cut_tables(grid, pages, names_other_side)
    first = next(row for row in range(len(grid.rows)) if row_texts(grid, row))
    headings = find_headings(grid, vocabulary) if matches else []
    # A row with only one known column name counts as the header only if it is the first row. Further down,
    # the same word could be data.
    if not headings and any(map(vocabulary.field_called, row_texts(grid, first))):
        headings = list(filter(None, [heading_at(grid, first, 1)]))
    if not headings:
        raise TextProblem("header-absent", first + 1, {})
    if row_texts(grid, headings[0].row) == names:
        # The schema's own header is one row deep, even if the first record looks like a row of column
        # numbers.
        headings[0] = headings[0]._replace(depth=1)
    return grid, cut_tables(grid, headings, names_other_side)


def committed_lines(text: str, vocabulary: Vocabulary) -> tuple[str, ...]:
    """Return the unparsed text of each row of the file's grid; nothing if the file is not valid CSV."""
    return written_rows(_SEPARATOR_LINE.sub("", text), committed_separator(text, vocabulary))


def committed_separator(text: str, vocabulary: Vocabulary) -> str:
    """Return the separator at which the reader splits the rows of a file."""
    head = _SEPARATOR_LINE.sub("", text)[:_HEAD_CHARACTERS]
    return _separator(head, vocabulary.field_called, len(vocabulary.schema.columns_of(())))[0]


def account_sheets(grid: Grid, tables: list[SheetTable], vocabulary: Vocabulary) -> list[AccountSheet]:
    """Return a file's tables, with a ledger of cash and bank split into its accounts; raises TextProblem."""
    if len(tables) == 1 and (sheets := split_accounts(grid, tables[0], vocabulary)):
        return sheets
    return [AccountSheet(grid, table) for table in tables]


def unmerged_rows(grid: Grid) -> list[int]:
    """Return the indexes of the rows that begin with a git conflict marker, and so hold no data."""
    texts = (cells[0].text for cells in grid.rows)
    return [row for row, text in enumerate(texts) if text.startswith(MARKERS) and marker_line(text)]


def lines_with_inner_markers(grid: Grid) -> list[int]:
    """Return the numbers, from 1, of the readable rows that have a conflict marker inside a cell."""
    texts = (",".join(cell.text for cell in cells) for cells in grid.rows)
    return [line for line, text in enumerate(texts, 1) if marker_line(text) and not text.startswith(MARKERS)]


def _cell(text: str) -> Cell:
    return Cell(Kind.TEXT, text) if text.strip() else BLANK


def _separator(head: str, field_called: Callable[[str], Field | None], columns: int) -> tuple[str, int]:
    """Guess the separator; return it with the number of column names that it reveals.

    The best separator splits one of the first rows into the most names of the schema's columns.
    """
    best = (",", 0)
    for separator in (candidate for candidate in SEPARATORS if candidate == "," or candidate in head):
        for _index, row in early_rows(head, separator):
            if len(row) <= best[1]:
                continue
            fields = (field_called(cell) for cell in row[:COLUMN_LIMIT] if len(cell) < _LONGEST_HEADING)
            known_names = {field.name for field in fields if field}
            if len(known_names) > best[1]:
                best = (separator, len(known_names))
            if 2 * best[1] > columns:
                return best
    return best
