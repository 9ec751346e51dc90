"""Expands a sheet's formulas to A1 notation, however the file stores them."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.grid import column_name, parse_cell_name

# Quoted texts and sheet names come first, so that nothing inside them is taken for a reference.
_REFERENCE = lazy_regex(r""""[^"]*"|'[^']*'|(?<![\w.$])(\$?)([A-Z]{1,3})(\$?)([1-9][0-9]{0,6})(?![\w(!])""")
_ODF_TOKEN = lazy_regex(r'"[^"]*"|\[([^\[\]]*)\]|;')
_ODF_PREFIX = lazy_regex(r"^(?:\w+:)?=")


class SheetFormulas(Mapping[tuple[int, int], str]):
    """The formulas of an .xlsx by row and column.

    A formula that was filled down is stored once. It is shifted only on demand, since a long one in many
    cells would take far more memory than its file.
    """

    def __init__(self) -> None:
        self._cells: dict[tuple[int, int], tuple[str, tuple[int, int]]] = {}
        self._shared: dict[str, tuple[str, tuple[int, int]]] = {}

    def add(self, position: tuple[int, int], text: str, group: str | None) -> None:
        """Add the formula of a cell; without a ``text`` it repeats the first formula of its ``group``."""
        formula = (text.removeprefix("="), position)
        if group is not None and text:
            self._shared[group] = formula
        self._cells[position] = formula if group is None else self._shared.get(group, formula)

    def __getitem__(self, position: tuple[int, int]) -> str:
        text, first = self._cells[position]
        return text if first == position else _shifted(text, position[0] - first[0], position[1] - first[1])

    def __contains__(self, place: object) -> bool:
        return place in self._cells

    def __iter__(self) -> Iterator[tuple[int, int]]:
        return iter(self._cells)

    def __len__(self) -> int:
        return len(self._cells)


def _shifted(text: str, down: int, across: int) -> str:
    def shift(match: re.Match[str]) -> str:
        position = parse_cell_name(f"{match[2]}{match[4]}") if match[2] else None
        if position is None:
            return match[0]
        row = position[0] + (0 if match[3] else down)
        column = position[1] + (0 if match[1] else across)
        return f"{match[1]}{column_name(column)}{match[3]}{row + 1}" if min(row, column) >= 0 else "#REF!"

    return _REFERENCE.sub(shift, text)


def in_a1_notation(formula: str) -> str:
    """Return SUM(D3:D9) for OpenDocument's of:=SUM([.D3:.D9])."""
    return _ODF_TOKEN.sub(_a1_token, _ODF_PREFIX.sub("", formula))


def _a1_token(match: re.Match[str]) -> str:
    if match[1] is None:
        return "," if match[0] == ";" else match[0]
    ends = [end.rpartition(".") for end in match[1].split(":")]
    sheet = ends[0][0].removeprefix("$")
    return (f"{sheet}!" if sheet else "") + ":".join(end[2] for end in ends)
