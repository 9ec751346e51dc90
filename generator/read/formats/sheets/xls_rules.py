"""Finds the ranges of a binary workbook (.xls) that a conditional format may strike out or show in red."""

from __future__ import annotations

import struct
from collections.abc import Container
from typing import NamedTuple

from generator.read.formats.cells.grid import cell_name
from generator.read.formats.sheets.xls_records import sheet_records

# A record of ranges is followed by a record for each of their rules.
_RANGES = 0x01B0
_RULE = 0x01B1
_RANGES_START = 14
_RULE_BY_FORMULA = 2
# Of a rule: the kind of its condition, and flags for the parts of its style, which begins with the font.
_RULE_HEADER = struct.Struct("<B5xI2x")
_HAS_FONT = 1 << 26
# Of a font: its styles, its colour's index, and the styles that the rule leaves as they are.
_FONT = struct.Struct("<68xI8xI4xI")
_STRUCK_OUT = 0x80


class RuledRanges(NamedTuple):
    """Ranges such as A3:K40, as ``Grid`` holds them."""

    struck: tuple[str, ...]
    red: tuple[str, ...]


def ruled_ranges(stream: bytes, start: int, red_colours: Container[int]) -> RuledRanges:
    """Return the ranges of the sheet at ``start``. ``red_colours`` are indexes in the workbook's palette."""
    struck: list[str] = []
    red: list[str] = []
    ranges: list[str] = []
    for kind, content in sheet_records(stream, start, (_RANGES, _RULE)):
        if kind == _RANGES:
            ranges = _range_names(content)
            continue
        condition, parts = _RULE_HEADER.unpack_from(content)
        if not parts & _HAS_FONT:
            continue
        styles, colour, unchanged_styles = _FONT.unpack_from(content, _RULE_HEADER.size)
        if styles & _STRUCK_OUT and not unchanged_styles & _STRUCK_OUT:
            struck += ranges
        if condition == _RULE_BY_FORMULA and colour in red_colours:
            red += ranges
    return RuledRanges(tuple(dict.fromkeys(struck)), tuple(dict.fromkeys(red)))


def _range_names(content: bytes) -> list[str]:
    corners = struct.iter_unpack("<4H", content[_RANGES_START:])
    return [f"{cell_name(top, left)}:{cell_name(bottom, right)}" for top, bottom, left, right in corners]
