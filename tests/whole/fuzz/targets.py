"""What is fuzzed: each target gives an input to the readers that meet it, and raises only for a fault.

The input of an archive is its members unpacked (see ``joined``), or the zip file itself.
"""

from __future__ import annotations

import io
import zipfile
from collections.abc import Callable, Mapping
from contextlib import suppress
from datetime import date
from decimal import Decimal
from functools import partial

from generator.importer.documents.reading.text_source import SourceError, grid_blocks, read_source
from generator.importer.workbooks.open_file import open_workbook
from generator.importer.workbooks.sheets.xlsx_package import packed
from generator.privacy.extractors.extract import read_file
from generator.read.formats.cells.grid import (
    day_cell,
    formatted_cell,
    number_cell,
    shown_cell,
    text_cell,
)
from generator.read.formats.cells.number_format import plain_places, shown_in, shows_red

ZIP = b"PK\x03\x04"
_NUMBERS = (0.0, 234.5, -0.0005, 999999999999999.0, 5e-324)


def members_of(archive: bytes) -> dict[str, bytes]:
    with zipfile.ZipFile(io.BytesIO(archive)) as opened:
        return {name: opened.read(name) for name in opened.namelist()}


def joined(members: Mapping[str, bytes]) -> bytes:
    """Return names and contents in turn, with NUL between them, which no XML holds."""
    return b"\0".join(piece for name, content in members.items() for piece in (name.encode(), content))


def parted(data: bytes) -> dict[str, bytes]:
    pieces = data.split(b"\0")
    return {
        name.decode(errors="replace")[:200]: content
        for name, content in zip(pieces[::2], pieces[1::2], strict=False)
    }


def archive_of(data: bytes) -> bytes:
    return data if data.startswith(ZIP) else packed(parted(data))


def read_archive(name: str, data: bytes) -> None:
    """Read a file as a table, as a document and as the privacy scan does."""
    content = archive_of(data)
    workbook, findings = open_workbook(content, name)
    assert workbook.grids or findings, "neither a result nor a refusal"
    for grid in workbook.grids:
        assert all(len(row) == grid.width for row in grid.rows), "rows of several lengths"
        list(grid_blocks(grid))
    if name.endswith(".docx"):
        with suppress(SourceError):
            read_source(name, content)
    list(read_file(name, content))


def apply_format(data: bytes) -> None:
    """Use a text as a number format, and as what an .ods says that a number looks like."""
    code = data.decode(errors="ignore")
    plain_places(code)
    formatted_cell(text_cell("修渠"), code)
    formatted_cell(day_cell(date(2026, 3, 5)), code)
    for value in _NUMBERS:
        cell = number_cell(value)
        assert cell.number is not None
        formatted_cell(cell, code)
        shows_red(Decimal(value), code)
        shown_cell(cell.number, shown_in(code, cell.number))


TARGETS: dict[str, Callable[[bytes], None]] = {
    **{kind: partial(read_archive, f"表.{kind}") for kind in ("xlsx", "ods", "docx")},
    "formats": apply_format,
}
