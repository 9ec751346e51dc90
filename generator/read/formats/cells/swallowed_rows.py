"""Finds the quoted cells of a CSV file that contain whole rows of its table.

A clerk may type a quotation mark to mean "the same as above". Two such marks are valid CSV: everything
between them becomes one cell, and the rows in that cell disappear from the table.
"""

from __future__ import annotations

from collections.abc import Sequence

from generator.core.system.lazy_regex import lazy_regex

_NUMBER_OR_DATE = lazy_regex(r"\s*-?[0-9][-0-9./年月日元]*\s*")


def swallows_rows(row: Sequence[str], separator: str) -> bool:
    """Return whether ``row`` would be several rows of the same table without its quotation marks."""
    lines = separator.join(row).splitlines()
    if len(lines) < 2:
        return False
    # A row that was typed by hand may have one separator too many or too few at its end.
    whole_rows = [line for line in lines if abs(len(line.split(separator)) - len(row)) <= 1]
    return len(whole_rows) > 1 and any(_contains_cells(cell, separator, len(row)) for cell in row)


def _contains_cells(cell: str, separator: str, width: int) -> bool:
    """Return whether a cell contains a row's worth of other cells, and is not just a note with commas."""
    # A mark in the first column ends the cell right after a line break, and that empty line counts too.
    lines = f"{cell} ".splitlines()
    pieces = separator.join(lines).split(separator)
    if len(lines) < 2 or len(pieces) <= width:
        return False
    has_lone_marks = not pieces[0].strip() and not pieces[-1].strip()
    return has_lone_marks or any(map(_NUMBER_OR_DATE.fullmatch, pieces))
