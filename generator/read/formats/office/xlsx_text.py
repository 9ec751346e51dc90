"""Extracts every sheet, note, name and property of an .xlsx, shown or hidden.

A "part" is a file inside the workbook's zip file. A ``Piece`` is an extracted text with its position.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from decimal import Decimal, InvalidOperation

from generator.read.formats.csv_text import heading_row
from generator.read.formats.office.xlsx_parts import MAIN, read_notes, read_relations, read_sheet_list
from generator.read.formats.office.xml_parts import parse_xml
from generator.read.formats.office.zip_reader import ZipMembers
from generator.read.formats.text_piece import Extracted, Piece, PieceRow

_ROW_OF = re.compile(r"\d{1,7}$")
_LONGEST_NUMBER = 40
_HEADER_PARTS = frozenset(
    f"{kind}{part}" for kind in ("odd", "even", "first") for part in ("Header", "Footer")
)
# Tags at which a new text begins; runs of one text (t) belong together.
_TEXT_START_TAGS = _HEADER_PARTS | {"c", "v", "f", "is", "formula1", "formula2"}


@dataclass(slots=True)
class XlsxSheet:
    """One sheet as its file holds it: cells by row, headers and footers, formulas."""

    name: str
    rows: dict[int, list[tuple[str, str]]] = field(default_factory=dict)
    margins: list[str] = field(default_factory=list)
    others: list[tuple[str, str]] = field(default_factory=list)


def read_workbook(package: ZipMembers, done: set[str]) -> Iterator[Extracted]:
    """Yield the pieces of a workbook; the parts that were read are added to ``done``."""
    strings = _shared_strings(package, done)
    used: set[int] = set()
    for sheet in read_sheet_list(package, MAIN):
        content = package.get(sheet.part)
        if content is None:
            continue
        done.add(sheet.part)
        yield Piece(sheet.name, sheet=sheet.name, where="sheet-name")
        yield from sheet_pieces(_read_sheet(content, sheet.name, strings, used))
        yield from _notes(package, sheet.part, sheet.name, done)
    for number, text in enumerate(strings):
        if number not in used:
            # Excel forgets to remove what was deleted from the cells.
            yield Piece(text, where="deleted-text")


def sheet_pieces(sheet: XlsxSheet) -> Iterator[Extracted]:
    """Yield the rows of a sheet, each cell under its heading, then its formulas, headers and footers."""
    first = sorted(sheet.rows)[:8]
    position = heading_row([[text for _cell, text in sheet.rows[number]] for number in first])
    heading_line = first[position] if 0 <= position < len(first) else 0
    headings = {_column(cell): text for cell, text in sheet.rows.get(heading_line, ())}
    for line in sorted(sheet.rows):
        names = headings if line > heading_line else {}
        yield PieceRow(
            tuple(
                Piece(text, line, names.get(_column(cell)) or None, cell, sheet.name)
                for cell, text in sheet.rows[line]
            )
        )
    for cell, text in sheet.others:
        yield Piece(text, row_of_address(cell), headings.get(_column(cell)), cell, sheet.name, "formula")
    for text in sheet.margins:
        yield Piece(text, sheet=sheet.name, where="header-footer")


def row_of_address(cell: str) -> int | None:
    """Return the row number in a cell's address."""
    match = _ROW_OF.search(cell)
    return int(match[0]) if match else None


def number_text(written: str) -> str:
    """Return a number as a spreadsheet shows it, without the exponent in which long ones are stored."""
    if "E" not in written.upper():
        return written.removesuffix(".0")
    try:
        number = Decimal(written)
    except InvalidOperation:
        return written
    if not number.is_finite() or abs(number.adjusted()) > _LONGEST_NUMBER:
        return written
    return format(number, "f").removesuffix(".0")


def _column(cell: str) -> str:
    return _ROW_OF.sub("", cell)


def _shared_strings(package: ZipMembers, done: set[str]) -> list[str]:
    content = package.get("xl/sharedStrings.xml")
    if content is None:
        return []
    done.add("xl/sharedStrings.xml")
    strings: list[str] = []
    chunks: list[str] = []

    def end(name: str) -> None:
        if name == "si":
            strings.append("".join(chunks))
            chunks.clear()

    parse_xml(content, lambda _name, _attributes: None, end, chunks.append)
    return strings


def _read_sheet(content: bytes, name: str, strings: list[str], used: set[int]) -> XlsxSheet:
    sheet = XlsxSheet(name)
    address = kind = ""
    chunks: list[str] = []
    line = 0

    def start(tag: str, attributes: dict[str, str]) -> None:
        nonlocal address, kind, line
        if tag == "row":
            line = int(attributes["r"]) if attributes.get("r", "").isdecimal() else line + 1
        elif tag == "c":
            address = attributes.get("r", f"?{line}")
            kind = attributes.get("t", "n")
        elif tag in ("dataValidation", "hyperlink"):
            cell = attributes.get("sqref", attributes.get("ref", "")).split(":")[0].split(" ")[0]
            sheet.others.extend((cell, value) for value in attributes.values() if len(value) > 1)
        if tag in _TEXT_START_TAGS:
            chunks.clear()

    def end(tag: str) -> None:
        # The chunks are joined only where a text ends, or many other tags would take quadratic time.
        if not chunks:
            return
        if tag in ("v", "is"):
            cell_text = _cell_text("".join(chunks), kind, strings, used)
            if cell_text:
                sheet.rows.setdefault(row_of_address(address) or line, []).append((address, cell_text))
        elif tag in ("f", "formula1", "formula2"):
            sheet.others.append((address, "".join(chunks)))
        elif tag in _HEADER_PARTS:
            sheet.margins.append("".join(chunks))
        else:
            return
        chunks.clear()

    parse_xml(content, start, end, chunks.append)
    return sheet


def _cell_text(text: str, kind: str, strings: list[str], used: set[int]) -> str:
    # A cell of type "s" holds an index into the shared strings, and one of type "n" holds a number.
    if kind == "s":
        number = int(text) if text.isdecimal() else -1
        if not 0 <= number < len(strings):
            return ""
        used.add(number)
        return strings[number]
    return number_text(text) if kind == "n" else text


def _notes(package: ZipMembers, part: str, sheet: str, done: set[str]) -> Iterator[Extracted]:
    """Yield the notes and conversations on the cells of a sheet."""
    for kind, path in read_relations(package, part).values():
        if kind in ("comments", "threadedComment") and path in package:
            done.add(path)
            for cell, text in read_notes(package.read(path)):
                yield Piece(text, row_of_address(cell), cell=cell or None, sheet=sheet, where="comment")
