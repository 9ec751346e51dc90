"""The lines that a PDF strokes become shapes, in which the scan looks for barcodes."""

from __future__ import annotations

from generator.privacy.extractors.pdf_text import PageShapes

TWICE_AS_LARGE = (2, 0, 0, 2, 0, 0)


def test_a_stroked_line_becomes_a_bar_of_its_width():
    page = PageShapes()

    for operator, operands in ((b"w", [3]), (b"m", [10, 0]), (b"l", [10, 32]), (b"S", [])):
        page.visit(operator, operands, TWICE_AS_LARGE, None)

    (bar,) = page.shapes
    (outline,) = bar.outlines
    assert bar.is_dark
    assert sorted(outline) == [(17, 0), (17, 64), (23, 0), (23, 64)]
