"""An untyped table that keeps its rows as raw lines where possible."""

from __future__ import annotations

import csv
import io
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from decimal import Decimal
from itertools import compress, repeat
from operator import ne
from typing import NamedTuple

from generator.core.language import _, ngettext

Row = tuple[str, ...]
# The only characters in a line of empty cells.
_EMPTY_CELLS = ',"'
# One row of a ``TextTable``: an unparsed line of CSV, or a tuple of cells. Tuples are used if the table was
# built from parsed rows, or if any of its cells spans several lines.
RawRow = str | Row
# A decimal number without thousands separators, such as -12, 8.50 or .5.
_PLAIN = re.compile(r"[+-]?(?:[0-9]+(?:\.[0-9]*)?|\.[0-9]+)")
ZERO = Decimal(0)


class CompareProblem(NamedTuple):
    """Why tables could not be compared, with the row number (as in a spreadsheet) and the column.

    The reason never quotes a cell, because the table may list persons.
    """

    reason: str
    line: int | None = None
    column: str = ""


@dataclass(frozen=True, slots=True)
class TextTable:
    """A table whose cells are all text. Blank rows are left out.

    ``atoms`` are the rows, each an unparsed line of CSV or a tuple of cells. ``lines`` are their line
    numbers.
    """

    columns: Row
    atoms: Sequence[RawRow]
    lines: Sequence[int]
    has_quotes: bool = False
    # The name of the file and the lines above the heading, where they matter to the privacy of the rows.
    titles: tuple[str, ...] = ()

    def cells(self, index: int) -> Row:
        """Return the cells of one row."""
        return cells_of(self.atoms[index])

    def rows(self) -> Iterator[Sequence[str]]:
        """Yield the cells of every row; parsed on each call, since storing them costs ten times more."""
        return parse_rows(self.atoms, has_quotes=self.has_quotes)

    def __len__(self) -> int:
        return len(self.atoms)


EMPTY = TextTable((), (), ())


def cells_of(atom: RawRow) -> Row:
    """Split one line of CSV into its cells. A row that is already a tuple of cells is returned as it is."""
    if isinstance(atom, tuple):
        return atom
    return tuple(next(csv.reader([atom], strict=True))) if '"' in atom else tuple(atom.split(","))


def parse_rows(atoms: Sequence[RawRow], *, has_quotes: bool) -> Iterator[Sequence[str]]:
    """Yield the cells of each row. The rows must be all unparsed lines of CSV, or all tuples of cells."""
    if not atoms or isinstance(atoms[0], tuple):
        return iter(atoms)
    if has_quotes:
        return csv.reader(atoms, strict=True)  # type: ignore[arg-type]
    return (raw.split(",") for raw in atoms)  # type: ignore[union-attr]


def parse_text_table(text: str, near: TextTable = EMPTY) -> TextTable | CompareProblem:
    """Return the table that a CSV text holds; a text without a header is an empty table.

    ``near`` is another parsed version; identical rows at the same position are not validated again. Returns a
    CompareProblem for an unclosed quote or a row of the wrong length.
    """
    text = text.removeprefix("\ufeff")
    if "\r" in text:
        text = text.replace("\r\n", "\n").replace("\r", "\n")
    lines = text.split("\n")
    has_quotes = '"' in text
    if has_quotes and not _has_one_row_per_line(lines):
        return _read_across_lines(text)
    if len(lines) == 1 and not lines[0]:
        return EMPTY
    columns = cells_of(lines.pop(0))
    raw_rows: list[RawRow] = list(lines)
    while raw_rows and not raw_rows[-1]:
        raw_rows.pop()
    numbers: Sequence[int] = range(2, len(raw_rows) + 2)
    # Look for blank rows only if there may be any: an empty line, only commas, or quoted empty cells.
    if has_quotes or "" in raw_rows or "," * (len(columns) - 1) in raw_rows:
        bare = {raw for raw in raw_rows if isinstance(raw, str) and not raw.strip(_EMPTY_CELLS)}
        blank = {raw for raw in bare if not any(cells_of(raw))}
        filled = [(raw, line) for raw, line in zip(raw_rows, numbers, strict=True) if raw not in blank]
        raw_rows = [raw for raw, _line in filled]
        numbers = [line for _raw, line in filled]
    table = TextTable(columns, raw_rows, numbers, has_quotes)
    if not _new_rows_fit_header(table, near):
        return _ragged(table) or table
    return table


def table_of(columns: Sequence[str], rows: Sequence[Sequence[str]]) -> TextTable:
    """Return a table of parsed rows, numbered from line 2."""
    return TextTable(tuple(columns), [tuple(row) for row in rows], range(2, len(rows) + 2))


def _has_one_row_per_line(lines: Sequence[str]) -> bool:
    """Return whether no quoted cell spans several lines."""
    quoted = [line for line in lines if '"' in line]
    try:
        # Every row takes at least one line, so equal counts mean that no row spans several lines.
        return sum(1 for _row in csv.reader(quoted, strict=True)) == len(quoted)
    except csv.Error:
        return False


def _read_across_lines(text: str) -> TextTable | CompareProblem:
    rows: list[Row] = []
    try:
        rows.extend(map(tuple, csv.reader(io.StringIO(text, newline=""), strict=True)))
    except csv.Error:
        return CompareProblem(
            _("The quotation marks in this row are not paired; what follows cannot be read"), len(rows) + 1
        )
    if not rows:
        return EMPTY
    filled = [(row, line) for line, row in enumerate(rows[1:], start=2) if any(row)]
    table = TextTable(rows[0], [row for row, _line in filled], [line for _row, line in filled])
    return _ragged(table) or table


def _new_rows_fit_header(table: TextTable, similar: TextTable) -> bool:
    """Return whether all rows that differ from ``similar`` have as many cells as the header.

    This is only a shortcut. It also returns False unless both tables are unquoted lines with the same header.
    """
    is_comparable = table.columns == similar.columns and not table.has_quotes and not similar.has_quotes
    if not is_comparable or not isinstance(similar.atoms[0] if len(similar) else None, str):
        return False
    new = list(compress(table.atoms, map(ne, table.atoms, similar.atoms)))
    new += table.atoms[len(similar) :]
    return set(map(str.count, new, repeat(","))) <= {len(table.columns) - 1}  # type: ignore[arg-type]


def _ragged(table: TextTable) -> CompareProblem | None:
    width = len(table.columns)
    if table.has_quotes or any(isinstance(raw, tuple) for raw in table.atoms[:1]):
        widths = [len(row) for row in table.rows()]
    else:
        # Use map() so that the loop, which may cover 100,000 rows, runs in C.
        widths = list(map(str.count, table.atoms, repeat(",")))  # type: ignore[arg-type]
        # A line has one comma fewer than it has cells.
        width -= 1
    if set(widths) <= {width}:
        return None
    index, cells = next((position, count) for position, count in enumerate(widths) if count != width)
    columns = len(table.columns)
    cell_count = cells + columns - width
    reason = ngettext(
        "This row has {cells} cell but the heading has {width} columns, so it is unclear which "
        "cell belongs to which column",
        "This row has {cells} cells but the heading has {width} columns, so it is unclear which "
        "cell belongs to which column",
        cell_count,
    )
    return CompareProblem(reason.format(cells=cell_count, width=columns), table.lines[index])


def normalise_number(text: str) -> str:
    """Return the canonical spelling of a plain decimal number; other text is returned unchanged."""
    if _PLAIN.fullmatch(text) is None:
        return text
    sign = "-" if text[0] == "-" else ""
    whole, _point, fraction = text.lstrip("+-").partition(".")
    whole = whole.lstrip("0")
    fraction = fraction.rstrip("0")
    if not whole and not fraction:
        return "0"
    return f"{sign}{whole or '0'}.{fraction}" if fraction else f"{sign}{whole}"


def is_number(text: str) -> bool:
    """Return whether a cell is a plain number."""
    return _PLAIN.fullmatch(text) is not None


def are_readable(*amounts: str) -> bool:
    """Return whether each cell is empty or a plain number, and so can be counted."""
    return all(is_number(text) for text in amounts if text)


def cell_number(text: str) -> Decimal:
    """Return a cell's number, or zero if it is empty or not a plain number."""
    return Decimal(text) if _PLAIN.fullmatch(text) else ZERO
