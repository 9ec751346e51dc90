"""Sorts the columns of a ledger into dates, numbers and texts, without reading its headings."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from decimal import Decimal
from enum import Enum, auto

from generator.core.values.item import Field, TableSchema
from generator.read.formats.cells.amounts import is_nothing
from generator.read.formats.cells.cell_parser import ParseOptions, read_cell
from generator.read.formats.cells.date_parser import UNORDERED_DAY
from generator.read.formats.cells.grid import Cell, Grid, text_cell
from generator.read.formats.cells.header_names import Vocabulary, heading_set
from generator.read.formats.money.currencies import are_currencies, currencies_in, split_currency
from generator.read.formats.money.notation import count_decimal_commas, standard_amount, without_emphasis
from generator.read.grids.columns.column_contents import ColumnCells, figure_in
from generator.read.grids.columns.mapped_headings import top_rows
from generator.read.grids.layouts.month_dates import month_in

# A date, a description and an amount.
_FEWEST_COLUMNS = 3
_LEAP_YEAR = 2024
_CENTURY = range(2000, 2100)
# The references of one ledger share their leading digits, so they differ by a small part of their size.
_REFERENCE_SPREAD = Decimal("0.01")


class ColumnKind(Enum):
    """What most cells of a column hold."""

    EMPTY = auto()
    DATES = auto()
    NUMBERS = auto()
    CURRENCIES = auto()
    TEXTS = auto()


@dataclass(frozen=True, eq=False)
class FilledColumn:
    """A column's heading, with its filled cells and its numbers by row."""

    heading: str
    kind: ColumnKind
    texts: Mapping[int, str]
    figures: Mapping[int, Decimal]
    has_decimal_comma: bool
    currencies: frozenset[str]
    # Whether some of its dates state only a month.
    lacks_days: bool

    @property
    def holds_references(self) -> bool:
        """Return whether the numbers look like serial or reference numbers, and not like amounts."""
        texts = [self.texts[row] for row in self.figures]
        if not all(map(str.isdecimal, texts)):
            return False
        if any(text.startswith("0") and len(text) > 1 for text in texts):
            return True
        numbers = set(self.figures.values())
        if len(numbers) < max(len(texts), 2):
            return False
        spread = max(numbers) - min(numbers)
        return spread < len(numbers) or spread < min(numbers) * _REFERENCE_SPREAD


def ledger_columns(grid: Grid, schema: TableSchema) -> list[FilledColumn]:
    """Return the columns below the header; nothing unless one row of distinct headings is found."""
    day, money = (schema.name_of(role) for role in ("date", "income"))
    if not (day and money):
        return []
    date_field = schema.field_named(day)
    written = grid
    grid = grid.with_cells({place: without_emphasis(cell) for place, cell in _cells(grid)})
    header = _header_row(grid, date_field)
    if header is None:
        return []
    rows = ColumnCells(
        _with_chinese_labels(grid, schema), range(header + 1, len(grid.rows)), 0, grid.width - 1
    ).entries
    columns = [
        _column(heading.text, {row: grid.rows[row][index] for row in rows}, date_field)
        for index, heading in enumerate(written.rows[header])
        if not heading.is_blank
    ]
    return columns if len(heading_set(column.heading for column in columns)) == len(columns) else []


def _with_chinese_labels(grid: Grid, schema: TableSchema) -> Grid:
    """Translate labels such as Total, by which the rows that are not entries are recognised."""
    label = Vocabulary(schema).glossary.label
    return grid.with_cells(
        {place: text_cell(word) for place, cell in _cells(grid) if (word := label(cell.text)) != cell.text}
    )


def _cells(grid: Grid) -> Iterator[tuple[tuple[int, int], Cell]]:
    for row, cells in enumerate(grid.rows):
        for index, cell in enumerate(cells):
            yield (row, index), cell


def _header_row(grid: Grid, date_field: Field) -> int | None:
    """Return the widest row of words above the first dated entry.

    Failing that, return the row just above the entry if it is mostly words, since a heading may be a year.
    """
    header = None
    previous = None
    widest = _FEWEST_COLUMNS - 1
    for row, texts in enumerate(top_rows(grid)):
        has_date = any(_is_date(cell, date_field) for cell in grid.rows[row])
        numbers = sum(map(_is_number, grid.rows[row]))
        if has_date and numbers and (header is not None or previous is not None):
            return previous if header is None else header
        may_be_header = not has_date and len(texts) > widest
        is_mostly_words = numbers == sum(map(str.isdigit, texts)) == 1
        previous = row if may_be_header and is_mostly_words else None
        if may_be_header and not numbers:
            header = row
            widest = len(texts)
    return header


def _is_number(cell: Cell) -> bool:
    return figure_in(standard_amount(cell, has_decimal_comma=True)) is not None


def _column(heading: str, cells: Mapping[int, Cell], date_field: Field) -> FilledColumn:
    filled = {row: cell for row, cell in cells.items() if not cell.is_blank and not is_nothing(cell.text)}
    has_decimal_comma = bool(count_decimal_commas(filled.values()))
    amounts = {
        row: standard_amount(cell, has_decimal_comma=has_decimal_comma) for row, cell in filled.items()
    }
    figures = {row: figure for row, cell in amounts.items() if (figure := figure_in(cell)) is not None}
    texts = {row: cell.text.strip() for row, cell in filled.items()}
    if not filled:
        kind = ColumnKind.EMPTY
    elif 2 * sum(_is_date(cell, date_field) for cell in filled.values()) > len(filled):
        kind = ColumnKind.DATES
    elif 2 * len(figures) > len(filled):
        kind = ColumnKind.NUMBERS
    elif are_currencies(texts.values()):
        kind = ColumnKind.CURRENCIES
    else:
        kind = ColumnKind.TEXTS
    signs = (split_currency(texts[row])[1] for row in figures)
    currencies = frozenset(filter(None, (*currencies_in(heading), *signs)))
    lacks_days = kind is ColumnKind.DATES and any(
        month_in(cell, _CENTURY) for cell in filled.values() if not _is_day(cell, date_field)
    )
    return FilledColumn(
        heading=" ".join(heading.split()),
        kind=kind,
        texts=texts,
        figures=figures,
        has_decimal_comma=has_decimal_comma,
        currencies=currencies,
        lacks_days=lacks_days,
    )


def _is_date(cell: Cell, date_field: Field) -> bool:
    text = cell.text.strip()
    if cell.day is not None:
        return True
    # 2026.10 is more often an amount than a month, but no amount is written as 10.2026.
    figure = figure_in(cell)
    if (figure is None or int(figure.as_tuple().exponent) < -2) and month_in(cell, ()):
        return True
    # 10.12 and 46300 can be dates, but are far more often amounts.
    is_packed = text.isdigit() and len(text) == len("20261008")
    if not any(map(str.isdigit, text)) or (figure is not None and not is_packed):
        return False
    if UNORDERED_DAY.fullmatch(text):
        return True
    return _is_day(cell, date_field)


def _is_day(cell: Cell, date_field: Field) -> bool:
    return isinstance(read_cell(cell, date_field, ParseOptions(year=_LEAP_YEAR)), str)
