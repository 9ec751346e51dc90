"""Limits what all sheets of a workbook unfold to: a few bytes can repeat a text, a row or a sheet."""

from __future__ import annotations

from generator.read.formats.cells.grid import (
    AREA_LIMIT,
    CELL_LIMIT,
    XML_LIMIT,
    SheetDetails,
    WorkbookTooLargeError,
)
from generator.read.formats.office.zip_reader import UnpackError
from generator.read.formats.text_piece import TOO_LARGE

MOST_COLUMNS = 16_384
# A workbook may hold as much as this many of the largest sheets.
_SHEETS = 3


class WorkbookSize:
    """Counts the cells, the area and the characters of the sheets that were read."""

    def __init__(self) -> None:
        self._cells = self._area = self._characters = 0

    def count_text(self, characters: int) -> None:
        """Count the text of some cells; raises UnpackError."""
        self._characters += characters
        if self._characters > XML_LIMIT:
            raise UnpackError(TOO_LARGE)

    def count_sheet(self, sheet: SheetDetails) -> None:
        """Count a sheet that has been read; raises WorkbookTooLargeError."""
        self._cells += sheet.cells
        self._area += sheet.height * sheet.width + len(sheet.hidden_columns)
        for count, limit in ((self._cells, CELL_LIMIT), (self._area, AREA_LIMIT)):
            if count > _SHEETS * limit:
                raise WorkbookTooLargeError(sheet.name, _SHEETS * limit)
