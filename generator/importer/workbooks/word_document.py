"""Reads the tables of a Word file as one sheet, with its paragraphs as titles and footer."""

from __future__ import annotations

from pathlib import PurePath

from generator.read.formats.cells.grid import BLANK, Grid, Merge, SheetDetails, Workbook, text_cell
from generator.read.formats.office.text_blocks import DocumentTable, Paragraph, UnreadPart
from generator.read.formats.office.word_body import read_word_body
from generator.read.formats.office.zip_reader import ZipMembers


def read_word_workbook(package: ZipMembers, file: str) -> Workbook | None:
    """Return the workbook of a Word file, None where it has no table; raises UnpackError."""
    blocks = read_word_body(package)
    if not any(isinstance(block, DocumentTable) for block in blocks):
        return None
    texts: list[tuple[str, ...]] = []
    merges: list[Merge] = []
    for block in blocks:
        if isinstance(block, Paragraph):
            texts.append((block.text,))
        elif isinstance(block, DocumentTable):
            top = len(texts)
            merges += [
                Merge(top + first, left, top + last, right) for first, left, last, right in block.merges
            ]
            texts += block.rows
    name = PurePath(file).stem
    width = max(map(len, texts))
    SheetDetails(name).count_cells(sum(map(len, texts)), len(texts), width)
    rows = [[*map(text_cell, row), *[BLANK] * (width - len(row))] for row in texts]
    # As in a workbook, only the first cell of a merged block holds its text.
    for merge in merges:
        for row in rows[merge.top + 1 : merge.bottom + 1]:
            row[merge.left] = BLANK
    has_pictures = any(isinstance(block, UnreadPart) and block.may_matter for block in blocks)
    grid = Grid(name, rows, tuple(merges), widths=(width,) * len(rows))
    return Workbook(file, "docx", (grid,), has_pictures=has_pictures)
