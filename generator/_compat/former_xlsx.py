"""How version 0.1 streamed the parts of an .xlsx, and what it returned of a workbook's structure."""

from __future__ import annotations

import zipfile
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field, fields
from io import BytesIO
from typing import IO, Any
from xml.parsers import expat

from generator._internal.formats.cells.grid import (
    CELL_LIMIT,
    XML_LIMIT,
    Cell,
    Grid,
    Kind,
    Merge,
    WorkbookTooLargeError,
    parse_cell_name,
)
from generator._internal.formats.office.xlsx_parts import read_notes
from generator._internal.formats.office.xml_parts import parse_xml
from generator._internal.formats.office.zip_reader import UnpackError, ZipMembers
from generator._internal.formats.sheets import xlsx_details
from generator._internal.formats.sheets.xlsx_package import read_workbook_parts
from generator._internal.formats.text_piece import TOO_LARGE, Limits


class TooLargeError(Exception):
    """The file unfolds to more than is read; ``reason`` is bytes, cells or area."""

    def __init__(self, reason: str, where: str = "") -> None:
        super().__init__(reason)
        self.reason, self.where = reason, where


@dataclass(slots=True)
class SheetStructure:
    """The details of a sheet that calamine does not report."""

    name: str
    is_hidden: bool = False
    merges: list[Merge] = field(default_factory=list)
    hidden_rows: set[int] = field(default_factory=set)
    hidden_columns: set[int] = field(default_factory=set)
    is_filtered: bool = False
    uncounted: set[tuple[int, int]] = field(default_factory=set)
    errors: dict[tuple[int, int], str] = field(default_factory=dict)
    long_numbers: set[tuple[int, int]] = field(default_factory=set)
    percents: set[tuple[int, int]] = field(default_factory=set)
    cells: int = 0


@dataclass(frozen=True, slots=True)
class WorkbookStructure:
    """The details of a workbook that calamine does not report."""

    sheets: tuple[SheetStructure, ...]
    counts_from_1904: bool
    has_macros: bool
    noted_rows: frozenset[int]
    has_pictures: bool


@contextmanager
def _former_errors() -> Iterator[None]:
    try:
        yield
    except WorkbookTooLargeError as error:
        raise TooLargeError("cells" if error.limit == CELL_LIMIT else "area", error.sheet) from error
    except UnpackError as error:
        if error.reason == TOO_LARGE:
            raise TooLargeError("bytes") from error
        raise


def read_old_grids(content: bytes) -> tuple[Grid, ...]:
    from generator._internal.formats.sheets import xls_file

    with _former_errors():
        return xls_file.read_old_grids(content)


def read_structure(content: bytes) -> WorkbookStructure:
    with _former_errors():
        structure = xlsx_details.read_structure(_parts(content))
    names = zipfile.ZipFile(BytesIO(content)).namelist()
    return WorkbookStructure(
        tuple(map(_sheet, structure.sheets)),
        structure.counts_from_1904,
        any(name.endswith("vbaProject.bin") for name in names),
        structure.noted_rows,
        any("/media/" in name for name in names),
    )


def _sheet(sheet: xlsx_details.SheetStructure) -> SheetStructure:
    names = [member.name for member in fields(SheetStructure) if member.name != "percents"]
    percents = {cell for cell, code in sheet.formats.items() if "%" in code}
    return SheetStructure(**{name: getattr(sheet, name) for name in names}, percents=percents)


def read_grids(content: bytes, structure: WorkbookStructure) -> tuple[Grid, ...]:
    """Return the sheets of a workbook, whose ``structure`` is read again for today's further details."""
    from generator._internal.formats.sheets import xlsx_file

    parts = _parts(content)
    return xlsx_file.read_grids(parts, xlsx_details.read_structure(parts))


def _parts(content: bytes) -> Mapping[str, bytes]:
    return read_workbook_parts(ZipMembers(content, Limits(unpacked_bytes=XML_LIMIT)))


def percent_cell(cell: Cell) -> Cell:
    return cell if cell.number is None else Cell(Kind.TEXT, f"{(cell.number * 100).normalize():f}%")


def column_index(letters: str) -> int:
    return (column_index(letters[:-1]) + 1) * 26 + ord(letters[-1]) - ord("A") if letters else -1


def parse(part: IO[bytes], start: Any, end: Any = None, text: Any = None) -> None:
    """Call the handlers; attributes and closing tags are named with their namespaces, as ``uri}name``."""
    content = part.read()
    # Today's parser refuses what is hostile, but knows no namespaces.
    parse_xml(content, lambda name, attributes: None)
    parser = expat.ParserCreate(namespace_separator="}")
    parser.buffer_text = True
    parser.StartElementHandler = lambda name, attributes: start(name.rpartition("}")[2], attributes)
    parser.EndElementHandler, parser.CharacterDataHandler = end, text
    parser.Parse(content, True)


def noted_rows(archive: zipfile.ZipFile) -> Iterator[int]:
    parts = [name for name in archive.namelist() if "comment" in name.lower() and name.endswith(".xml")]
    cells = [parse_cell_name(cell) for name in parts for cell, _text in read_notes(archive.read(name))]
    yield from {cell[0] for cell in cells if cell}


class Book:
    """Gathers the sheets of workbook.xml: name, state, relation."""

    def __init__(self) -> None:
        self.sheets: list[tuple[str, str, str]] = []
        self.counts_from_1904 = False

    def start(self, name: str, attributes: dict[str, str]) -> None:
        if name == "sheet":
            relation = next((value for key, value in attributes.items() if key.endswith("}id")), "")
            self.sheets.append((attributes.get("name", ""), attributes.get("state", ""), relation))
        elif name == "workbookPr":
            self.counts_from_1904 = attributes.get("date1904", "0") in ("1", "true")


class Targets:
    """Gathers which part each relation of the workbook means."""

    def __init__(self) -> None:
        self._paths: dict[str, str] = {}

    def start(self, name: str, attributes: dict[str, str]) -> None:
        if name == "Relationship":
            target = attributes.get("Target", "")
            self._paths[attributes.get("Id", "")] = target[1:] if target.startswith("/") else f"xl/{target}"

    def path_of(self, relation: str) -> str:
        return self._paths.get(relation, "")


@property  # type: ignore[misc]
def of_percents(self: xlsx_details.Styles) -> set[str]:
    return {str(number) for number, style in enumerate(self.cells) if "%" in style.code}
