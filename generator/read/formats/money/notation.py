"""Rewrites cells that have a currency sign, a decimal comma or Markdown emphasis in the standard notation."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.amounts import read_amount
from generator.read.formats.cells.grid import Cell, Kind
from generator.read.formats.money.currencies import is_foreign_currency, split_currency

_SWAPPED_MARKS = str.maketrans(".,", ",.")
_EMPHASIS = lazy_regex(r"(\*\*|__)([^*_]+)\1")


def without_emphasis(cell: Cell) -> Cell:
    """Return a cell without the marks that make all of it bold in a table copied from Markdown."""
    match = _EMPHASIS.fullmatch(cell.text)
    return replace(cell, text=match[2]) if match else cell


def standard_amount(cell: Cell, *, has_decimal_comma: bool) -> Cell:
    """Return an amount with a decimal point and no foreign currency. Other cells are returned unchanged."""
    if cell.kind is not Kind.TEXT:
        return cell
    figure, sign = split_currency(cell.text)
    if cell.stored is not None:
        # A workbook stores the number itself, so only its format's currency has to be removed.
        return replace(cell, text=figure, exact=split_currency(cell.exact)[0]) if sign else cell
    if has_decimal_comma and read_amount(swapped := figure.translate(_SWAPPED_MARKS)):
        return replace(cell, text=swapped.replace(",", ""))
    return replace(cell, text=figure) if is_foreign_currency(sign) else cell


def count_decimal_commas(cells: Iterable[Cell]) -> int:
    """Return how many amounts can be read only with a decimal comma; 0 if any needs a decimal point."""
    count = 0
    for cell in cells:
        if cell.kind is not Kind.TEXT or cell.stored is not None:
            continue
        figure = split_currency(cell.text)[0]
        with_point = read_amount(figure)
        with_comma = read_amount(figure.translate(_SWAPPED_MARKS))
        if with_point and not with_comma:
            return 0
        if with_comma and not with_point:
            count += 1
    return count
