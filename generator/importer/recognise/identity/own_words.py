"""What a sheet or a text itself says of its village and time, apart from its file's name and folders."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable
from dataclasses import dataclass

from generator.core.values.finding import Finding
from generator.importer.recognise.parsed_table import ParsedTable, date_field
from generator.read.formats.cells.grid import Workbook


@dataclass(frozen=True, slots=True)
class OwnWords:
    """A sheet's titles and name, and whether its rows state their villages and their years."""

    titles: tuple[str, ...]
    has_villages: bool = False
    has_years: bool = False


# Returns the errors that keep a table from being filed as it was read, given its file.
IdentityCheck = Callable[[str, ParsedTable, OwnWords], Iterable[Finding]]


def own_words(draft: ParsedTable, workbook: Workbook, folders: int) -> OwnWords:
    """Return what the sheet itself states about the parsed table ``draft``.

    ``draft.names`` ends with names from outside the sheet; ``folders`` is how many of them are folders.
    """
    grid = next(grid for grid in workbook.grids if grid.name == draft.sheet)
    if draft.names:
        # The two names before the folders are those of the sheet and the file.
        titles = draft.names[: -2 - folders]
    else:  # it says 本期无, and has no table
        titles = tuple(cell.text for row in grid.rows for cell in row if cell.text)
    column = date_field(draft.item)
    cells = (
        cell
        for record in draft.records
        if column is not None and column.name in draft.columns[record.block] and record.row < len(grid.rows)
        for cell in grid.rows[record.row][draft.columns[record.block][column.name] :][:1]
    )
    year = re.compile(rf"{draft.period.start.year}|{draft.period.start.year % 100}[年./-][0-9]+[月./-][0-9]")
    if not grid.is_text_file:
        titles = (*titles, grid.name)
    has_villages = bool(draft.records) and all(record.village for record in draft.records)
    has_years = any(year.match(cell.text.strip()) for cell in cells)
    return OwnWords(titles, has_villages, has_years)
