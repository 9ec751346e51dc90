"""References from table rows to receipts: the images and PDFs that prove a payment."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import NamedTuple

from generator.core.language.languages import ENGLISH

ROLE = "receipts"
# The suffixes of stored receipts: a re-encoded picture, or a cleaned PDF.
KINDS = ("jpg", "pdf")
CAPTION_LIMIT = 40
SHA256 = re.compile("[0-9a-f]{64}")
_DIGEST_PREFIX = " sha256:"
# A caption may contain "; ", so that mark separates two receipts only after a digest.
_SEPARATOR = re.compile("；|(?<=[0-9a-f]{64}); ")
_CAPTION = re.compile(r"[^\s；=+@](?:[^；\t\r\n]{0,38}[^\s；])?")
_JPEG_SIGNATURE = b"\xff\xd8\xff"
# The markers of the JPEG segments that state the picture's size: baseline, extended and progressive.
_FRAME_MARKERS = frozenset({0xC0, 0xC1, 0xC2})
_MARKERS_WITHOUT_LENGTH = frozenset({0x01, *range(0xD0, 0xDA)})


class Receipt(NamedTuple):
    """One receipt of a record: the clerk's caption, and the SHA-256 of the stored file."""

    caption: str
    sha256: str


class Stored(NamedTuple):
    """A receipt's file in the store; ``kind`` is "" if the file is missing.

    ``is_changed`` says that its bytes are not those that the record names. ``width`` and ``height`` are in
    pixels, 0 for a PDF; ``size`` is in bytes.
    """

    sha256: str
    kind: str = ""
    size: int = 0
    width: int = 0
    height: int = 0
    is_changed: bool = False

    @property
    def is_sound(self) -> bool:
        """Return whether the file exists and matches its digest, so that it can be published."""
        return bool(self.kind) and not self.is_changed

    @property
    def name(self) -> str:
        """Return the file's path in the store."""
        return stored_name(self.sha256, self.kind)


def stored_name(sha256: str, kind: str) -> str:
    """Return a receipt's path in a store; two-character folders spread out 100,000 files."""
    return f"{sha256[:2]}/{sha256}.{kind}"


def is_caption(text: str) -> bool:
    """Return whether ``text`` is a valid caption: one short line, no formula, no ；."""
    return _CAPTION.fullmatch(text) is not None and _DIGEST_PREFIX not in f" {text}"


def receipt_entries(text: str) -> list[str]:
    """Return the text of each receipt in a cell, whether or not it is well formed."""
    return _SEPARATOR.split(text)


def read_receipts(text: str) -> tuple[Receipt, ...]:
    """Return the receipts that a cell names; raises ValueError for a malformed cell."""
    if not text:
        return ()
    receipts: list[Receipt] = []
    for entry in receipt_entries(text):
        caption, prefix, digest = entry.rpartition(_DIGEST_PREFIX)
        if not prefix or not is_caption(caption) or SHA256.fullmatch(digest) is None:
            raise ValueError(entry)
        if any(receipt.sha256 == digest for receipt in receipts):
            raise ValueError(entry)
        receipts.append(Receipt(caption, digest))
    return tuple(receipts)


def receipts_in(text: str) -> tuple[Receipt, ...]:
    """Return the receipts that a cell names; a malformed cell names none."""
    try:
        return read_receipts(text)
    except ValueError:
        return ()


def receipts_text(receipts: Iterable[Receipt], language: str = "") -> str:
    """Return the cell that names ``receipts``, with the punctuation of the county's ``language``."""
    separator = "; " if language == ENGLISH else "；"
    return separator.join(f"{receipt.caption}{_DIGEST_PREFIX}{receipt.sha256}" for receipt in receipts)


def digests_in(content: bytes) -> list[str]:
    """Return the SHA-256 of each receipt that a file names, whatever its encoding and however broken."""
    # Without its null bytes, UTF-16 spells these characters as the other encodings do.
    return [digest.decode() for digest in re.findall(rb"sha256:([0-9a-f]{64})", content.replace(b"\0", b""))]


def picture_size(content: bytes) -> tuple[int, int]:
    """Return the width and the height of a JPEG in pixels, (0, 0) for anything else.

    A JPEG is a series of segments. Each starts with 0xFF and a marker byte, and most continue with their
    length in two bytes. A frame segment then has one byte of precision, two of height and two of width.
    """
    if not content.startswith(_JPEG_SIGNATURE):
        return 0, 0
    position = 0
    while position + 9 < len(content) and content[position] == 0xFF:
        marker = content[position + 1]
        if marker in _FRAME_MARKERS:
            height = int.from_bytes(content[position + 5 : position + 7], "big")
            width = int.from_bytes(content[position + 7 : position + 9], "big")
            return width, height
        if marker == 0xFF:
            # Any number of 0xFF fill bytes may come before a marker.
            position += 1
        elif marker in _MARKERS_WITHOUT_LENGTH:
            position += 2
        else:
            position += 2 + int.from_bytes(content[position + 2 : position + 4], "big")
    return 0, 0
