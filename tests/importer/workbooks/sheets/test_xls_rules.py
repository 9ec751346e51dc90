"""The ranges of an .xls file that a conditional format may strike out or show in red."""

from __future__ import annotations

import io
import struct

import pytest
import xlwt
from xlwt import CompoundDoc

from generator.importer.workbooks.sheets.xls_file import read_old_grids

BY_VALUE = 1
BY_FORMULA = 2
RED = 10
BLUE = 12
NO_COLOUR = 0xFFFFFFFF
# The formula of every rule: the number 1.
ONE = b"\x1e\x01\x00"
# The record that gives the following newer rules the range B2:B4.
NEWER_RANGES = struct.pack("<2H12x11H", 0x0879, 34, 1, 0, 1, 3, 1, 1, 1, 1, 3, 1, 1)


def record(kind, content):
    return struct.pack("<2H", kind, len(content)) + content


def style(colour=NO_COLOUR, *, is_struck=False, parts=0, forms=0, before=b"", after=b""):
    """Return a style with a font, and with the other ``parts`` that come ``before`` and ``after`` it."""
    font = bytearray(118)
    struct.pack_into("<I", font, 68, 0x80 if is_struck else 0)
    struct.pack_into("<I", font, 80, colour)
    struct.pack_into("<I", font, 88, 0 if is_struck else 0x80)
    return struct.pack("<IH", 1 << 26 | parts, forms) + before + font + after


def rule(condition, colour=NO_COLOUR, **effects):
    header = struct.pack("<2B2H", condition, 0, len(ONE), 0)
    return record(0x01B1, header + style(colour, **effects) + ONE)


def newer_rule(rule_style):
    """Return a rule as Excel 2007 saves one that refers to another sheet."""
    header = struct.pack("<12x2B2HI", BY_FORMULA, 0, len(ONE), 0, len(rule_style))
    return record(0x087A, header + (rule_style or bytes(2)) + ONE)


def grid_with(rule_record):
    """Return the only sheet of a workbook in which the rule covers A3:E9 and G2."""
    book = xlwt.Workbook()
    book.add_sheet("账").write(0, 0, "青石村")
    stream = book.get_biff_data()
    ranges = record(0x01B0, struct.pack("<15H", 1, 0, 1, 8, 0, 6, 2, 2, 8, 0, 4, 1, 1, 6, 6))
    end = record(0x000A, b"")
    buffer = io.BytesIO()
    CompoundDoc.XlsDoc().save(buffer, stream.removesuffix(end) + ranges + rule_record + end)
    (grid,) = read_old_grids(buffer.getvalue())
    return grid


def test_a_red_rule_with_a_formula_gives_its_ranges():
    grid = grid_with(rule(BY_FORMULA, RED))

    assert (grid.red_by_rule, grid.struck_by_rule) == (("A3:E9", "G2:G2"), ())


def test_a_rule_that_strikes_out_gives_its_ranges():
    grid = grid_with(rule(BY_VALUE, is_struck=True))

    assert (grid.red_by_rule, grid.struck_by_rule) == ((), ("A3:E9", "G2:G2"))


@pytest.mark.parametrize(("condition", "colour"), [(BY_VALUE, RED), (BY_FORMULA, BLUE)])
def test_a_rule_on_the_cells_own_value_or_in_another_colour_is_ignored(condition, colour):
    assert grid_with(rule(condition, colour)).red_by_rule == ()


@pytest.mark.parametrize(
    "others",
    [
        pytest.param({"parts": 1 << 25, "before": b"\0\x04"}, id="built-in number format"),
        pytest.param({"parts": 1 << 25, "forms": 1, "before": b"\x08\0\x03\0\x000.0"}, id="custom format"),
        pytest.param({"parts": 1 << 27, "after": bytes(8)}, id="alignment"),
        pytest.param({"parts": 1 << 30, "after": bytes(2)}, id="protection"),
    ],
)
def test_the_font_is_found_among_the_other_parts_of_a_style(others):
    grid = grid_with(rule(BY_FORMULA, RED, is_struck=True, **others))

    assert grid.red_by_rule == grid.struck_by_rule == ("A3:E9", "G2:G2")


def test_a_newer_rule_gives_its_own_ranges():
    grid = grid_with(NEWER_RANGES + newer_rule(b"") + newer_rule(style(RED, is_struck=True)))

    assert grid.red_by_rule == grid.struck_by_rule == ("B2:B4",)


def test_a_newer_rule_that_extends_earlier_ranges_covers_the_whole_sheet():
    extension = record(0x087B, struct.pack("<12xIH", 1, 0))

    grid = grid_with(extension + newer_rule(style(is_struck=True)))

    assert grid.rows_in(grid.struck_by_rule, 12) == set(range(len(grid.rows)))
