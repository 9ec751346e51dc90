"""Parses very long lines of the publication log in chunks, to limit memory use.

A "table" is one of a line's large JSON objects (``changes``, ``shown``, ``by``). A "piece" is a chunk of its
items, of about ``PIECE`` bytes.
"""

from __future__ import annotations

import hashlib
import json
from bisect import bisect_right
from collections.abc import ItemsView, Iterator, Mapping
from dataclasses import dataclass, fields, replace
from functools import lru_cache
from typing import Any

from generator.core.values.publication_log import LogEntry, read_line

PIECE = 1 << 15
# For each table, in line order: its opening bytes, the separator of its items, and its possible endings.
# A quotation mark in a text is escaped, so these rarely occur anywhere else.
_TABLES = {
    "changes": (b',"changes":{', b',"', (b'},"record":"', b'},"shown":{', b'},"by":{', b'},"reason":"')),
    "shown": (b',"shown":{', b'},"', (b'},"by":{', b'},"reason":"')),
    "by": (b',"by":{', b',"', (b'},"reason":"',)),
}
# Where some items of a table begin and end in the log.
_Span = tuple[int, int]


class _Table(Mapping[str, Any]):
    """A sorted table that stays in the log's ``content``; one of its ``chunks`` is parsed at a time."""

    def __init__(self, content: bytes, chunks: list[_Span], firsts: list[str], count: int) -> None:
        self._chunk_spans = chunks
        self._firsts = firsts
        self._count = count
        self._parsed = lru_cache(maxsize=1)(lambda start, end: json.loads(b"{%b}" % content[start:end]))

    def __len__(self) -> int:
        return self._count

    def __iter__(self) -> Iterator[str]:
        return (key for key, _value in self.pairs())

    def __getitem__(self, key: str) -> Any:
        return self._parsed(*self._chunk_spans[max(0, bisect_right(self._firsts, key) - 1)])[key]

    def items(self) -> ItemsView[str, Any]:
        return _Items(self)

    def pairs(self) -> Iterator[tuple[str, Any]]:
        for chunk in self._chunk_spans:
            yield from self._parsed(*chunk).items()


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
    """Return the same as ``read_line``, but with tables that take no memory besides ``content``.

    The line is valid if the keys ascend, and if it is valid with each piece of a table in place of the whole
    table. If that cannot be shown, ``read_line`` parses the whole line.
    """
    entry = _read_in_chunks(content, start, end, piece) if end - start > piece else None
    return entry or read_line(content, start, end)


def _read_in_chunks(content: bytes, start: int, end: int, size: int) -> LogEntry | None:
    chunks = dict(_chunk_spans(content, start, end, size))

    def read(chosen: Mapping[str, _Span]) -> LogEntry | None:
        line = b""
        position = start
        for name, spans in chunks.items():
            line += content[position : spans[0][0]] + content[slice(*chosen[name])]
            position = spans[-1][1]
        line += content[position:end]
        return read_line(line, 0, len(line))

    firsts = {name: spans[0] for name, spans in chunks.items()}
    skeleton = read(firsts)
    if skeleton is None:
        return None
    tables: dict[str, Any] = {}
    for name, spans in chunks.items():
        keys: list[str] = []
        last = None
        count = 0
        for span in spans:
            entry = read(firsts | {name: span})
            table = getattr(entry, name, None)
            if not table or _items_json(table) != content[slice(*span)]:
                return None
            if replace(entry or skeleton, **{name: getattr(skeleton, name)}) != skeleton:
                return None
            names = list(table)
            if names != sorted(names) or (last is not None and last >= names[0]):
                return None
            keys.append(names[0])
            last = names[-1]
            count = count + len(names)
        tables[name] = _Table(content, spans, keys, count)
    values = {field.name: getattr(skeleton, field.name) for field in fields(skeleton)}
    return _LongEntry(**values | tables, written=memoryview(content)[start:end])


def _items_json(table: Mapping[str, Any]) -> bytes:
    text = json.dumps(table, ensure_ascii=False, separators=(",", ":"))
    return text[1:-1].encode("utf-8", "backslashreplace")


def _chunk_spans(content: bytes, start: int, end: int, size: int) -> Iterator[tuple[str, list[_Span]]]:
    """Yield each table of a line in chunks of about ``size``, cut at commas that seem to separate items."""
    for name, (opening, comma, closings) in _TABLES.items():
        position = content.find(opening, start, end)
        if position < 0:
            continue
        first = position + len(opening)
        indexes = (content.find(closing, first, end) for closing in closings)
        start = min((index for index in indexes if index >= 0), default=end - 2)
        # The first piece is a single item: it stands in while the other tables are read.
        spans = []
        step = 0
        while (cut := content.find(comma, first + step, start)) >= 0:
            spans.append((first, cut + comma.index(b",")))
            first = spans[-1][1] + 1
            step = size
        if spans:
            yield name, [*spans, (first, start)]
