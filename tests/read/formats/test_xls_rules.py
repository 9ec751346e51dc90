"""The ranges of an .xls file that a conditional format may strike out or show in red."""

from __future__ import annotations

import io
import struct

import pytest
import xlwt
from xlwt import CompoundDoc

from generator.read.formats.sheets.xls_file import read_old_grids

BY_VALUE = 1
BY_FORMULA = 2
RED = 10
BLUE = 12
NO_COLOUR = 0xFFFFFFFF


def record(kind, content):
    return struct.pack("<2H", kind, len(content)) + content


def rule(condition, colour=NO_COLOUR, *, is_struck=False):
    """Return a rule with a font, whose formula is the number 1."""
    font = bytearray(118)
    struct.pack_into("<I", font, 68, 0x80 if is_struck else 0)
    struct.pack_into("<I", font, 80, colour)
    struct.pack_into("<I", font, 88, 0 if is_struck else 0x80)
    formula = b"\x1e\x01\x00"
    header = struct.pack("<2B2HIH", condition, 0, len(formula), 0, 1 << 26, 0)
    return record(0x01B1, header + font + formula)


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
