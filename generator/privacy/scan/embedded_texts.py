"""Extracts all text from workbooks, documents, images and archives, to search it for a known value."""

from __future__ import annotations

from collections.abc import Iterator

from generator.privacy.extractors.extract import read_file
from generator.privacy.leaks import UNREADABLE
from generator.read.formats.office.zip_reader import UnpackError, ZipMembers, gunzipped
from generator.read.formats.text_piece import Notice, Piece, ReadingLimits

_ZIP = b"PK"
_GZIP = b"\x1f\x8b"


def embedded_texts(name: str, content: bytes) -> Iterator[str | None]:
    """Yield the texts packed into a file, and None for each part that cannot be read."""
    limits = ReadingLimits()
    for extracted in read_file(name, content, limits):
        if isinstance(extracted, Notice):
            if extracted.kind == UNREADABLE:
                yield None
        elif isinstance(extracted, Piece):
            yield extracted.text
        else:
            yield from (piece.text for piece in extracted.pieces)
    # The extractors skip text without identifiers, but the value may also be a name.
    try:
        if content.startswith(_ZIP):
            for member, inside in ZipMembers(content, limits).members():
                yield member
                if isinstance(inside, bytes):
                    yield inside.decode("utf-8", "surrogateescape")
        elif content.startswith(_GZIP):
            yield gunzipped(content, limits).decode("utf-8", "surrogateescape")
    except UnpackError:
        yield None
