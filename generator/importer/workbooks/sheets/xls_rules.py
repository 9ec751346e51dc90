"""Finds the ranges of a binary workbook (.xls) that a conditional format may strike out or show in red."""

from __future__ import annotations

import struct
from collections.abc import Container
from typing import NamedTuple

from generator.read.formats.cells.grid import UNKNOWN_RANGE, cell_name
from generator.read.formats.office.xls_records import RULE, sheet_records

# A record of ranges is followed by a record for each of their rules. Excel 2007 has a newer kind of each
# for the rules that Excel 97 lacks, and an extension that adds such a rule to earlier ranges.
_RANGES = 0x01B0
_NEWER_RANGES = 0x0879
_NEWER_RULE = 0x087A
_EXTENSION = 0x087B
_KINDS = (_RANGES, RULE, _NEWER_RANGES, _NEWER_RULE, _EXTENSION)
_NEWER_HEADER_SIZE = 12
_RANGES_START = 14
_RULE_BY_FORMULA = 2
# Of a rule: the kind of its condition. A newer rule adds the size of its style.
_RULE_HEADER = struct.Struct("<B5x")
_NEWER_RULE_HEADER = struct.Struct("<B5xI")
# Of a style: flags for its parts and their forms. A number format comes first, and then the font.
_STYLE_HEADER = struct.Struct("<IH")
_HAS_NUMBER_FORMAT = 1 << 25
_HAS_FONT = 1 << 26
_HAS_CUSTOM_FORMAT = 1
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
    for kind, content in sheet_records(stream, start, _KINDS):
        if kind == _RANGES:
            ranges = _range_names(content)
        elif kind == _NEWER_RANGES:
            ranges = _range_names(content[_NEWER_HEADER_SIZE:])
        elif kind == _EXTENSION:
            ranges = [UNKNOWN_RANGE]
        else:
            condition, style = _condition_and_style(kind, content)
            is_struck, colour = _font_of(style)
            if is_struck:
                struck += ranges
            if condition == _RULE_BY_FORMULA and colour in red_colours:
                red += ranges
    return RuledRanges(tuple(dict.fromkeys(struck)), tuple(dict.fromkeys(red)))


def _condition_and_style(kind: int, content: bytes) -> tuple[int, bytes]:
    if kind == RULE:
        (condition,) = _RULE_HEADER.unpack_from(content)
        return condition, content[_RULE_HEADER.size :]
    condition, size = _NEWER_RULE_HEADER.unpack_from(content, _NEWER_HEADER_SIZE)
    start = _NEWER_HEADER_SIZE + _NEWER_RULE_HEADER.size
    return condition, content[start : start + size]


def _font_of(style: bytes) -> tuple[bool, int | None]:
    """Return whether a rule's style strikes out, and the index of its font's colour."""
    if not style:
        return False, None
    parts, forms = _STYLE_HEADER.unpack_from(style)
    if not parts & _HAS_FONT:
        return False, None
    position = _STYLE_HEADER.size
    if parts & _HAS_NUMBER_FORMAT:
        # A custom format begins with its own size, and a built-in one takes two bytes.
        (custom_size,) = struct.unpack_from("<H", style, position)
        position += custom_size if forms & _HAS_CUSTOM_FORMAT else 2
    styles, colour, unchanged_styles = _FONT.unpack_from(style, position)
    return bool(styles & ~unchanged_styles & _STRUCK_OUT), colour


def _range_names(content: bytes) -> list[str]:
    corners = struct.iter_unpack("<4H", content[_RANGES_START:])
    return [f"{cell_name(top, left)}:{cell_name(bottom, right)}" for top, bottom, left, right in corners]
