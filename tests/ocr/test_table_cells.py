"""Recognised lines of text are arranged into the cells of a table."""

from __future__ import annotations

from generator.ocr.table_cells import table_cells
from generator.ocr.text_lines import Box, PictureText, TextLine

# The width and the height of a character, in pixels.
SIZE = 20


def line(text: str, row: int, column: int) -> TextLine:
    left = column * 6 * SIZE
    top = row * 2 * SIZE
    centres = tuple(left + (place + 0.5) * SIZE for place in range(len(text)))
    return TextLine(text, Box(left, top, left + len(text) * SIZE, top + SIZE), centres, (0.99,) * len(text))


def test_two_cells_that_were_read_as_one_line_do_not_join_their_columns():
    lines = (
        *(line(text, 0, column) for column, text in enumerate(("摘要", "支出", "结余", "备注"))),
        line("修渠    800", 1, 0),
        line("200", 1, 2),
        line("一组", 1, 3),
    )

    rows = table_cells(PictureText(lines, width=480, height=80))

    assert [{column: cell.text for column, cell in row.items()} for row in rows] == [
        {0: "摘要", 1: "支出", 2: "结余", 3: "备注"},
        {0: "修渠", 1: "800", 2: "200", 3: "一组"},
    ]
