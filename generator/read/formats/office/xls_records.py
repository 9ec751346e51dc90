"""Walks the records of a sheet in a binary workbook (.xls), for the kinds that xlrd skips or misreads."""

from __future__ import annotations

import struct
from collections.abc import Container, Iterator

RULE = 0x01B1
_SHEET = 0x0085
_SOURCE = 0x01AE
_REFERENCES = 0x0017
_BEGIN = 0x0809
_END = 0x000A
_UNKNOWN = 0xFFFF
# Marks the source of references that is the workbook itself.
_OWN_SOURCE = b"\x01\x04"


def sheet_records(stream: bytes, start: int, kinds: Container[int]) -> Iterator[tuple[int, bytes]]:
    """Yield the kind and the content of each record of ``kinds`` in the sheet at ``start``."""
    for position, kind, length in _headers(stream, start):
        if kind in kinds:
            yield kind, stream[position + 4 : position + 4 + length]


def sheet_starts(stream: bytes) -> dict[int, int]:
    """Return where each worksheet starts, by its position among all sheets, which include charts."""
    sheets = enumerate(content for _kind, content in sheet_records(stream, 0, (_SHEET,)))
    # The sixth byte is the type of the sheet, which is zero for a worksheet.
    return {position: int.from_bytes(sheet[:4], "little") for position, sheet in sheets if not sheet[5]}


def referenced_sheets(stream: bytes) -> Iterator[int | None]:
    """Yield the position of each sheet that formulas can name; None for several sheets or another file."""
    is_own = []
    for kind, content in sheet_records(stream, 0, (_SOURCE, _REFERENCES)):
        if kind == _SOURCE:
            is_own.append(content[2:4] == _OWN_SOURCE)
            continue
        for offset in range(2, len(content) - 5, 6):
            source, first, last = struct.unpack_from("<3H", content, offset)
            yield first if first == last and source < len(is_own) and is_own[source] else None


def without_rules(stream: bytes) -> bytes:
    """Return ``stream`` with the conditional formats of its sheets marked as unknown."""
    edited = bytearray(stream)
    for start in sheet_starts(stream).values():
        for position, kind, _length in _headers(stream, start):
            if kind == RULE:
                struct.pack_into("<H", edited, position, _UNKNOWN)
    return bytes(edited)


def _headers(stream: bytes, position: int) -> Iterator[tuple[int, int, int]]:
    """Yield the position, kind and length of each record of a sheet."""
    depth = 0
    while position + 4 <= len(stream):
        kind, length = struct.unpack_from("<2H", stream, position)
        # A chart is a part within its sheet.
        depth += (kind == _BEGIN) - (kind == _END)
        if not depth:
            return
        yield position, kind, length
        position += 4 + length
