"""Turns photographs of printed tables into sheets, each cell with its position in the picture."""

from __future__ import annotations

from generator.core.language import _
from generator.core.values.finding import FindingError
from generator.ocr.reader import PictureUnreadableError, cut_out, ocr_problem, read_picture
from generator.ocr.text_lines import PictureText
from generator.privacy.redact.receipt_format import ReceiptRejectedError, form_of
from generator.read.formats.cells.grid import BLANK, Grid, SeenCell, text_cell

FORM = "picture"
PAGE_LIMIT = 40


class PictureRefusedError(FindingError):
    """A picture that is not read as a table."""


def is_picture(content: bytes) -> bool:
    """Return whether a file is a photograph or a PDF, and this machine has OCR."""
    try:
        return bool(form_of(content)) and not ocr_problem()
    except ReceiptRejectedError:
        return False


def read_picture_grids(content: bytes, name: str) -> tuple[Grid, ...]:
    """Return a sheet for a photograph, or for each page of a scanned PDF.

    Raises PictureRefusedError.
    """
    try:
        if form_of(content) != "PDF":
            return (_grid(read_picture(content), name),)
        pages = _pages(content)
        titles = [_("Page {number}").format(number=number) for number in range(1, len(pages) + 1)]
        return tuple(_grid(read_picture(page), title) for page, title in zip(pages, titles, strict=True))
    except PictureUnreadableError as problem:
        raise PictureRefusedError("picture-large" if problem.is_too_large else "sheet-damaged") from problem


def _pages(content: bytes) -> list[bytes]:
    # Loaded here: every import calls is_picture, and few read a PDF.
    from generator.privacy.extractors.pdf_text import scanned_pages

    pages = scanned_pages(content, PAGE_LIMIT + 1)
    if len(pages) > PAGE_LIMIT:
        raise PictureRefusedError("picture-pages", limit=PAGE_LIMIT)
    if not pages:
        raise PictureRefusedError("sheet-other", what=_("PDF file"))
    return pages


def piece_of(content: bytes, number: int, cell: SeenCell) -> bytes:
    """Return the crop of a photograph, or of page ``number`` of a scanned PDF, that shows a cell.

    Raises PictureUnreadableError.
    """
    if form_of(content) == "PDF":
        content = _pages(content)[number]
    return cut_out(content, cell.corners)


def _grid(text: PictureText, name: str) -> Grid:
    from generator.ocr.table_cells import table_cells

    rows = table_cells(text)
    width = max((max(row, default=0) for row in rows), default=0) + 1
    seen = {
        (number, column): SeenCell(
            cell.sureness, tuple((x / text.width, y / text.height) for x, y in text.corners(cell.box))
        )
        for number, row in enumerate(rows)
        for column, cell in row.items()
    }
    cells = []
    for row in rows:
        cells.append(
            tuple(text_cell(row[column].text) if column in row else BLANK for column in range(width))
        )
    return Grid(name, tuple(cells), seen=seen)
