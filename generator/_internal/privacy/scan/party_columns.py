"""Finds the columns of private persons, such as 收款人, in a table that is about to enter public history."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from itertools import takewhile

from generator._internal.formats.cells.amounts import is_nothing, read_amount
from generator._internal.formats.cells.grid import cell_name
from generator._internal.formats.cells.normalise_label import normalise_label
from generator._internal.formats.cells.party_headings import names_private_party
from generator._internal.formats.csv_text import split_table
from generator._internal.system.lazy_regex import lazy_regex

_Rows = Sequence[Sequence[str]]

_HEAD_ROWS = 60
_LONGEST_HEADING = 30
_PLACE_HEADING = lazy_regex(
    "地[点名块]|位置|片区|区域|自然村|村[庄名]|\\b(?:place|location|site|area|hamlet)s?\\b"
)
_PLACE_ENDINGS = frozenset("村镇乡组队社湾坝沟坪岭坡庄屯寨洼路街巷桥岗塘冲堡营嘴垭口河溪场渠库")


def is_party_heading(text: str) -> bool:
    """Return whether a cell may head such a column; 收款人： is a place to sign."""
    return len(text) < _LONGEST_HEADING and not text.endswith((":", "：")) and names_private_party(text)


def csv_rows(text: str) -> _Rows:
    """Return the rows of a CSV text. A quotation mark that is never closed hides none of them."""
    table = split_table(text) or split_table(text.replace('"', ""))
    return table[1] if table else []


def filled_party_columns(rows: _Rows) -> Iterator[str]:
    """Yield each such heading that has something below it."""
    for index, row in enumerate(rows[:_HEAD_ROWS]):
        for column, heading in enumerate(() if any(map(read_amount, row)) else row):
            below = (cell for later in rows[index + 1 :] for cell in later[column : column + 1])
            if is_party_heading(heading) and any(cell.strip() and not is_nothing(cell) for cell in below):
                yield heading


def column_of_names(rows: _Rows, may_name: Callable[[str], bool]) -> str:
    """Return the heading or letter of a ledger's column of names, unless its heading ``may_name`` them."""
    headers = [row for row in rows[:_HEAD_ROWS] if not any(map(read_amount, row))]
    for column in range(max(map(len, rows), default=0)):
        if any(may_name(heading) for row in headers for heading in row[column : column + 1]):
            continue
        filled = [row for row in rows if any(map(str.isalpha, "".join(row[column : column + 1])))]
        # A row without an amount is not an entry. It may be the line where officials sign.
        cells = [row[column] for row in filled if any(map(read_amount, row))]
        if not any(map(_is_only_names, cells)):
            continue
        heading = _heading_of(rows, column)
        if not _are_places(heading, cells):
            return heading or cell_name(0, column).rstrip("1")
    return ""


def _heading_of(rows: _Rows, column: int) -> str:
    """Return the last text in a column above the first row that has an amount."""
    above = takewhile(lambda row: not any(map(read_amount, row)), rows[:_HEAD_ROWS])
    texts = [text.strip() for row in above for text in row[column : column + 1]]
    return next(filter(None, reversed(texts)), "")


def _are_places(heading: str, cells: Sequence[str]) -> bool:
    """Return whether a column is of places. Some are written like names, so the whole column decides."""
    if _PLACE_HEADING.search(heading.lower()):
        return True
    distinct = set(map(normalise_label, cells))
    places = [cell for cell in distinct if cell[-1:] in _PLACE_ENDINGS]
    return len(places) > sum(map(_is_only_names, distinct.difference(places)))


def _is_only_names(cell: str) -> bool:
    """Return whether a cell holds one or more names of persons, and no other words."""
    # The detector is slow to import, and most ledgers have no column that it needs to read.
    from generator._internal.formats.cells.find_names import find_names

    text = normalise_label(cell)
    for start, end in reversed(find_names(text)):
        text = text[:start] + text[end:]
    return any(map(str.isalpha, cell)) and not any(map(str.isalpha, text))
