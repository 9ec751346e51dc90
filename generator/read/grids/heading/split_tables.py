"""Splits a sheet into tables, each with its titles, its heading and its rows."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import TableSchema
from generator.read.formats.cells.grid import Cell, Grid, Kind
from generator.read.formats.cells.header_names import PARTY_COLUMNS, side_in
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.title_dates import DateMentions, find_dates
from generator.read.formats.money.stated_money import stated_factor
from generator.read.grids.heading.footers import is_footer
from generator.read.grids.heading.header_rows import Heading
from generator.read.grids.heading.row_kinds import total_word

_TITLE_CELLS = 3
_PAGE_LABEL = lazy_regex(
    r"[-—(,/]*(?:(?:页[码次]:?)?[第共][0-9一二三四五六七八九十]+页|页[码次]:?[0-9]+(?:/[0-9]+)?|[0-9]+/[0-9]+页?$"
    r"|(?:续[上前]?[表页]|接[上前][表页]|(?<=\()续)[0-9一二三四五六七八九十]*|Page[0-9]+(?:of[0-9]+)?|^[-—][0-9]+[-—]$)[-—)]*"
)
_SPREADSHEET_DATE = lazy_regex(r"[12][0-9]{3}/[0-9]{1,2}/[0-9]{1,2}")


@dataclass(slots=True)
class SheetTable:
    """One table of a sheet: ``titles`` are the texts above its heading, ``rows`` the rows below.

    ``repeated`` are rows that only repeat the heading or a title; all rows count from 0.
    """

    heading: Heading
    titles: list[str]
    title_rows: list[int]
    rows: list[int] = field(default_factory=list)
    repeated: list[int] = field(default_factory=list)


def cut_tables(
    grid: Grid, headings: Sequence[Heading], says_new: Callable[[Sequence[str], Sequence[str]], bool]
) -> list[SheetTable]:
    """Split ``grid`` into tables at its ``headings``.

    A header that repeats the previous one continues that table, unless ``says_new(earlier, later)`` is true
    of the titles above the two.
    """
    tables: list[SheetTable] = []
    body = 0
    for heading in headings:
        first = _first_title_row(grid, body, heading) if tables else 0
        rows = [row for row in range(first, heading.row) if row_texts(grid, row)]
        titles = [text for row in rows for text in row_texts(grid, row)]
        heading_rows = list(range(heading.row, heading.row + heading.depth))
        if tables:
            tables[-1].rows.extend(range(body, first))
        is_same_form = bool(tables) and heading.texts == tables[-1].heading.texts
        if is_same_form and not says_new(tables[-1].titles, titles):
            # Above a repeated header, skip only the rows that repeat an earlier title. Other short rows may
            # be data.
            known = {"", *map(_without_page, tables[-1].titles)}
            repeated = [row for row in rows if set(map(_without_page, row_texts(grid, row))) <= known]
            tables[-1].repeated.extend([*repeated, *heading_rows])
            tables[-1].rows.extend(row for row in range(first, heading.row) if row not in repeated)
        else:
            tables.append(SheetTable(heading, titles, rows))
        body = heading.row + heading.depth
    tables[-1].rows.extend(range(body, len(grid.rows)))
    return tables


def _without_page(text: str) -> str:
    """Remove page labels such as 第2页 (page 2) or 续表 (continued) from a text."""
    return _PAGE_LABEL.sub("", normalise_label(text))


def row_texts(grid: Grid, row: int) -> list[str]:
    """Return the texts of a row's filled cells, left to right."""
    return [cell.text for cell in grid.rows[row] if not cell.is_blank]


def whole_row_text(grid: Grid, row: int) -> str:
    """Return all cells of a row joined into one normalised text."""
    return normalise_label("".join(row_texts(grid, row)))


def is_export(grid: Grid, table: SheetTable, schema: TableSchema) -> bool:
    """Return whether a CSV file starts with exactly cunwu's own header, so its cells are kept verbatim.

    A copy saved by a spreadsheet does not count: it has reformatted dates and lost trailing zeros.
    """
    is_bare = grid.is_text_file and table.heading.row == 0 and has_own_heading(grid, table, schema)
    return is_bare and not any(_SPREADSHEET_DATE.match(cell.text) for row in grid.rows for cell in row)


def has_own_heading(grid: Grid, table: SheetTable, schema: TableSchema) -> bool:
    """Return whether a table has the schema's columns, in their order and under their names."""
    labels = tuple(row_texts(grid, table.heading.row))
    # The three columns that name a payment's parties may follow those of the schema.
    labels = labels[:-3] if labels[-3:] == PARTY_COLUMNS else labels
    return labels == tuple(column.name for column in schema.columns_of(labels))


def _describes_table(text: str) -> bool:
    """Return whether a text looks like part of a title: a date, a unit, or "label: value"."""
    return (
        ":" in normalise_label(text) or find_dates(text) != DateMentions() or stated_factor(text) is not None
    )


def _first_title_row(grid: Grid, body: int, heading: Heading) -> int:
    """Return the row where the titles above a header start, which is where the previous table ends."""
    max_texts = min(_TITLE_CELLS, (len(heading.labels) - 1) // 2)
    first = heading.row
    while first > body and _is_title(grid.rows[first - 1], max_texts):
        first -= 1
    return first


def _is_title(row: Sequence[Cell], max_texts: int) -> bool:
    filled = [cell for cell in row if not cell.is_blank]
    texts = {cell.text for cell in filled if _without_page(cell.text)}
    if any(cell.kind is not Kind.TEXT for cell in filled) or len(texts) > max_texts:
        return False
    if len(texts) > 1 and not any(map(_describes_table, texts)):
        return False
    return not total_word(row) and not any(is_footer(cell.text) for cell in filled)


def names_other_side(before: Sequence[str], now: Sequence[str]) -> bool:
    """Return whether the titles ``now`` name income or expense and the titles ``before`` did not name it."""
    new_sides = set(map(side_in, now)) - {"", *map(side_in, before)}
    return bool(new_sides)
