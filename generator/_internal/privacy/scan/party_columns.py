"""Finds the columns of private persons, such as 收款人, in a table that is about to enter public history."""

from __future__ import annotations

from collections.abc import Iterator

from generator._internal.formats.cells.amounts import is_nothing, read_amount
from generator._internal.formats.cells.party_headings import names_private_party
from generator._internal.formats.csv_text import split_table

_HEAD_ROWS = 60
_LONGEST_HEADING = 30


def is_party_heading(text: str) -> bool:
    """Return whether a cell may head such a column; 收款人： is a place to sign."""
    return len(text) < _LONGEST_HEADING and not text.endswith((":", "：")) and names_private_party(text)


def filled_party_columns(text: str) -> Iterator[str]:
    """Yield each such heading of a CSV text that has something below it."""
    # A quotation mark that is never closed hides nothing.
    table = split_table(text) or split_table(text.replace('"', ""))
    rows = table[1] if table else []
    for index, row in enumerate(rows[:_HEAD_ROWS]):
        for column, heading in enumerate(() if any(map(read_amount, row)) else row):
            below = (cell for later in rows[index + 1 :] for cell in later[column : column + 1])
            if is_party_heading(heading) and any(cell.strip() and not is_nothing(cell) for cell in below):
                yield heading
