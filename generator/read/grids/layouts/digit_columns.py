"""Joins amounts written with one digit per column, as in a paper ledger: hundreds, tens, yuan and so on."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from decimal import Decimal

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.grid import BLANK, Cell, Grid, Kind, text_cell
from generator.read.formats.cells.normalise_label import normalise_label

# The place values from left to right, ending with yuan (元), tenths (角) and cents (分).
_PLACES = "千百十亿千百十万千百十元角分"
_CAPITALS = str.maketrans("仟佰拾圆", "千百十元")
_MIN_PLACES = 4
# A row's digits, with _ for an empty cell. The groups are the sign, the yuan and the two decimals.
_DIGITS = lazy_regex(r"_*(?:¥_*)?(-?)([0-9]+)([0-9]{2}|__)")


def with_joined_digits(grid: Grid) -> Grid:
    """Return ``grid`` with each one-digit-per-column amount joined into the first of its columns."""
    if "分" not in {cell.text.strip() for row in grid.rows for cell in row}:
        return grid
    changed: dict[tuple[int, int], Cell] = {}
    spans: list[range] = []
    for number, row in enumerate(grid.rows):
        if row_spans := list(_spans(row)):
            spans = row_spans
            # Replace the digit headings by the unit "(yuan)". The row above names the column, and the unit
            # keeps both rows recognisable as one header.
            changed |= {(number, index): BLANK for span in spans for index in span}
            changed |= {(number, span[0]): text_cell("(元)") for span in spans}
            continue
        for span in spans:
            if (amount := _amount([row[index] for index in span])) is not None:
                changed |= {(number, index): BLANK for index in span} | {(number, span[0]): amount}
    if not changed:
        return grid
    inner = {index for span in spans for index in span[1:]}
    merges = tuple(merge for merge in grid.merges if not (merge.left + 1 in inner and merge.right in inner))
    return replace(grid.with_cells(changed), merges=merges)


def _spans(row: Sequence[Cell]) -> Iterator[range]:
    """Yield each range of columns whose headings are place values, ending with 分 (cents)."""
    for end, cell in enumerate(row):
        if cell.text.strip() != "分":
            continue
        length = 0
        while length <= min(end, len(_PLACES) - 1) and _place(row[end - length]) == _PLACES[-1 - length]:
            length += 1
        if length >= _MIN_PLACES:
            yield range(end + 1 - length, end + 1)


def _place(cell: Cell) -> str:
    """Return the first character of a place-value heading, as in ``_PLACES``: 十万 (100,000) gives 十."""
    return normalise_label(cell.text).translate(_CAPITALS)[:1]


def _amount(cells: Sequence[Cell]) -> Cell | None:
    """Join single-digit cells into an amount. Return None if there are no separate digits to join.

    If the digits have a gap or are malformed, return a text cell that shows them, with □ for an empty cell.
    """
    texts = [normalise_label(cell.text) for cell in cells]
    is_already_whole = len(texts[0]) > 1 and not any(texts[1:])
    if is_already_whole or not any(text.lstrip("¥-").isdigit() for text in texts):
        return None
    # The clerk corrected the digits by typing the whole amount into the first cell.
    if "." in texts[0]:
        return cells[0]
    match = _DIGITS.fullmatch("".join(text or "_" for text in texts))
    if match is None or any(len(text.lstrip("¥-")) > 1 for text in texts):
        return text_cell(" ".join(text or "□" for text in texts))
    number = Decimal(f"{match[1]}{match[2]}.{match[3].replace('_', '0')}")
    return Cell(Kind.NUMBER, f"{number:f}", number=number)
