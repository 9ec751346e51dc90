"""Parses very long lines of the publication log in chunks, to limit memory use."""

from __future__ import annotations

import hashlib
import json
from bisect import bisect_right
from collections.abc import ItemsView, Iterator, Mapping
from dataclasses import dataclass, fields, replace
from functools import lru_cache
from typing import Any

from generator._internal.model.publication_log import LogEntry, read_line

PIECE = 1 << 15
# Of each table of a line, in their order: what begins it, what parts two of its items, and what ends it.
# A quotation mark in a text is escaped, so these hardly stand anywhere else.
_TABLES = {
    "changes": (b',"changes":{', b',"', (b'},"record":"', b'},"shown":{', b'},"by":{', b'},"reason":"')),
    "shown": (b',"shown":{', b'},"', (b'},"by":{', b'},"reason":"')),
    "by": (b',"by":{', b',"', (b'},"reason":"',)),
}
# Where some items of a table begin and end in the log.
_Span = tuple[int, int]


class _Table(Mapping[str, Any]):
    """A sorted table that stays in the log's ``content``; one of its ``pieces`` is parsed at a time."""

    def __init__(self, content: bytes, pieces: list[_Span], firsts: list[str], count: int) -> None:
        self._pieces, self._firsts, self._count = pieces, firsts, count
        self._parsed = lru_cache(maxsize=1)(lambda start, end: json.loads(b"{%b}" % content[start:end]))

    def __len__(self) -> int:
        return self._count

    def __iter__(self) -> Iterator[str]:
        return (key for key, _value in self.pairs())

    def __getitem__(self, key: str) -> Any:
        return self._parsed(*self._pieces[max(0, bisect_right(self._firsts, key) - 1)])[key]

    def items(self) -> ItemsView[str, Any]:
        return _Items(self)

    def pairs(self) -> Iterator[tuple[str, Any]]:
        for piece in self._pieces:
            yield from self._parsed(*piece).items()


class _Items(ItemsView[str, Any]):
    _mapping: _Table

    def __iter__(self) -> Iterator[tuple[str, Any]]:
        return self._mapping.pairs()


@dataclass(frozen=True, slots=True)
class _LongEntry(LogEntry):
    written: memoryview | bytes = b""

    def line(self) -> bytes:
        return bytes(self.written)

    @property
    def digest(self) -> str:
        return hashlib.sha256(self.written).hexdigest()


def read_long_line(content: bytes, start: int, end: int, piece: int = PIECE) -> LogEntry | None:
    """Return what ``read_line`` does, with tables that take no memory beside ``content``.

    The line is valid if it is so with each piece of a table in place of the whole, and the keys ascend.
    Wherever that cannot be shown, ``read_line`` decides on the whole line.
    """
    entry = _read_in_pieces(content, start, end, piece) if end - start > piece else None
    return entry or read_line(content, start, end)


def _read_in_pieces(content: bytes, start: int, end: int, size: int) -> LogEntry | None:
    pieces = dict(_pieces(content, start, end, size))

    def read(chosen: Mapping[str, _Span]) -> LogEntry | None:
        line, position = b"", start
        for name, spans in pieces.items():
            line += content[position : spans[0][0]] + content[slice(*chosen[name])]
            position = spans[-1][1]
        line += content[position:end]
        return read_line(line, 0, len(line))

    firsts = {name: spans[0] for name, spans in pieces.items()}
    frame = read(firsts)
    if frame is None:
        return None
    tables: dict[str, Any] = {}
    for name, spans in pieces.items():
        keys: list[str] = []
        last, count = None, 0
        for span in spans:
            entry = read(firsts | {name: span})
            table = getattr(entry, name, None)
            if not table or _as_written(table) != content[slice(*span)]:
                return None
            if replace(entry or frame, **{name: getattr(frame, name)}) != frame:
                return None
            names = list(table)
            if names != sorted(names) or (last is not None and last >= names[0]):
                return None
            keys.append(names[0])
            last, count = names[-1], count + len(names)
        tables[name] = _Table(content, spans, keys, count)
    values = {field.name: getattr(frame, field.name) for field in fields(frame)}
    return _LongEntry(**values | tables, written=memoryview(content)[start:end])


def _as_written(table: Mapping[str, Any]) -> bytes:
    return json.dumps(table, ensure_ascii=False, separators=(",", ":")).encode("utf-8", "backslashreplace")[
        1:-1
    ]


def _pieces(content: bytes, start: int, end: int, size: int) -> Iterator[tuple[str, list[_Span]]]:
    """Yield each table of a line in pieces of about ``size``, cut at commas that seem to part its items."""
    for name, (opening, comma, closings) in _TABLES.items():
        found = content.find(opening, start, end)
        if found < 0:
            continue
        first = found + len(opening)
        indexes = (content.find(closing, first, end) for closing in closings)
        start = min((index for index in indexes if index >= 0), default=end - 2)
        # The first piece is a single item: it stands in while the other tables are read.
        spans, step = [], 0
        while (cut := content.find(comma, first + step, start)) >= 0:
            spans.append((first, cut + comma.index(b",")))
            first, step = spans[-1][1] + 1, size
        if spans:
            yield name, [*spans, (first, start)]
