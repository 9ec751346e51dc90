"""The block types of a text: paragraphs, tables, and content that cannot be read."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from generator.core.values.text_layout import NO_LAYOUT, Layout


class Paragraph(NamedTuple):
    """One paragraph of a document, or one line of a text file."""

    text: str
    # If Word numbers the paragraph, its text begins with ``label``, and ``level`` is its depth in the list.
    is_numbered: bool = False
    label: str = ""
    level: int = 0
    # The cells of a table's row that is read as a line of text.
    cells: tuple[str, ...] = ()
    # Whether the line is centred, or has a heading's style.
    is_heading: bool = False
    # Whether markup says that a section begins with this line.
    is_section: bool = False
    # Whether this line of a text file may continue the paragraph of the line above.
    follows_soft_break: bool = False
    layout: Layout = NO_LAYOUT


@dataclass(frozen=True, slots=True)
class DocumentTable:
    """A table among paragraphs: its cells, row by row; a cell merged downwards appears in each of its rows.

    ``merges`` are top, left, bottom and right of such blocks in a Word file. In a workbook, ``name`` is the
    sheet's, and ``exact`` has all digits of the numbers that are shown rounded, by row and column.
    ``sheet_rows`` has each row's number in the sheet.
    """

    rows: tuple[tuple[str, ...], ...]
    name: str = ""
    merges: tuple[tuple[int, int, int, int], ...] = ()
    exact: Mapping[tuple[int, int], str] = field(default_factory=dict, hash=False)
    sheet_rows: tuple[int, ...] = field(default=(), compare=False)


class UnreadPart(NamedTuple):
    """Something in the file that is not read, such as struck-out words; ``what`` never quotes it.

    It ``may_matter`` where a reader sees it as part of the text, like a picture between two paragraphs.
    """

    what: str
    may_matter: bool = False


Block = Paragraph | DocumentTable | UnreadPart


def row_text(cells: Sequence[str]) -> str:
    """Return a row of a table as one line; an empty cell keeps its location, so that columns stay apart."""
    last = max((number for number, text in enumerate(cells) if text), default=-1)
    return " ｜ ".join(cells[: last + 1]).strip()
