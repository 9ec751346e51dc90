"""Walks the records of a sheet in a binary workbook (.xls), for the kinds that xlrd skips."""

from __future__ import annotations

import struct
from collections.abc import Container, Iterator

_BEGIN = 0x0809
_END = 0x000A


def sheet_records(stream: bytes, position: int, kinds: Container[int]) -> Iterator[tuple[int, bytes]]:
    """Yield the kind and the content of each record of ``kinds`` in the sheet that starts at ``position``."""
    depth = 0
    while position + 4 <= len(stream):
        kind, length = struct.unpack_from("<2H", stream, position)
        # A chart is a part within its sheet.
        depth += (kind == _BEGIN) - (kind == _END)
        if not depth:
            return
        if kind in kinds:
            yield kind, stream[position + 4 : position + 4 + length]
        position += 4 + length
