"""Reads the paragraphs and tables of a Word file, for the privacy scan and for the importer.

A "part" is an XML file inside the document's zip file.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import NamedTuple

from generator.read.formats.csv_text import cells_under_headings
from generator.read.formats.office.xml_parts import parse_xml
from generator.read.formats.office.zip_reader import ZipMembers
from generator.read.formats.text_piece import Extracted, Piece, PieceRow

_PART = re.compile(r"word/(document|header|footer|comments|footnotes|endnotes)[^/]*\.xml")
_LOCATION_BY_PART = {"document": None, "comments": "comment"}


class WordParagraph(NamedTuple):
    """A paragraph outside tables; ``line`` counts all paragraphs."""

    text: str
    line: int


@dataclass(slots=True)
class WordTable:
    """The cells of a table, row by row; ``open_cell`` collects the paragraphs of the cell being read."""

    rows: list[list[str]] = field(default_factory=list)
    open_cell: list[str] = field(default_factory=list)


def read_word(package: ZipMembers) -> Iterator[Extracted]:
    """Yield the paragraphs of every text part; ``line`` counts the paragraphs, in a table the rows."""
    for name in sorted(package.names, key=lambda name: (not name.startswith("word/document"), name)):
        if match := _PART.fullmatch(name):
            for block in parse_word_part(package.read(name), as_printed=False):
                yield from _pieces(block, _LOCATION_BY_PART.get(match[1], match[1]))


def _pieces(block: WordParagraph | WordTable, where: str | None) -> Iterator[Extracted]:
    if isinstance(block, WordParagraph):
        yield Piece(block.text, block.line, where=where)
        return
    for row in cells_under_headings(block.rows):
        yield PieceRow(
            tuple(Piece(piece.text, piece.line, piece.column, where=where or "table") for piece in row.pieces)
        )


def parse_word_part(content: bytes, *, as_printed: bool) -> list[WordParagraph | WordTable]:
    """Return the paragraphs and tables of one XML part; raises UnpackError.

    ``as_printed`` is the importer's view: the visible text, with a nested table inside its cell. The privacy
    scan also needs deleted text and field codes, numbers that a line break splits, and each nested table
    under its own headings.
    """
    text_tags = ("t",) if as_printed else ("t", "delText", "instrText")
    blocks: list[WordParagraph | WordTable] = []
    tables: list[WordTable] = []
    runs: list[str] = []
    line = 0
    is_text = False

    def start(tag: str, attributes: dict[str, str]) -> None:
        nonlocal is_text
        is_text = tag in text_tags
        if tag == "tbl":
            tables.append(WordTable())
        elif tag == "tr" and tables:
            tables[-1].rows.append([])
        elif tag in ("tab", "br", "cr"):
            runs.append("\n" if as_printed and tag != "tab" else " ")

    def end(tag: str) -> None:
        nonlocal is_text, line
        is_text = False
        if tag == "p":
            text = "".join(runs).strip()
            runs.clear()
            line += 1
            if tables:
                tables[-1].open_cell.append(text)
            elif text:
                blocks.append(WordParagraph(text, line))
        elif tag == "tc" and tables and tables[-1].rows:
            cell = tables[-1].open_cell
            tables[-1].rows[-1].append(
                " ".join(filter(None, cell)) if as_printed else "\n".join(cell).strip()
            )
            cell.clear()
        elif tag == "tbl" and tables:
            table = tables.pop()
            if as_printed and tables:
                tables[-1].open_cell += [text for row in table.rows for text in row]
            else:
                blocks.append(table)

    def collect(text: str) -> None:
        if is_text:
            runs.append(text)

    parse_xml(content, start, end, collect)
    return blocks
