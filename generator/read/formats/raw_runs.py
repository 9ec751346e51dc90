"""Finds stretches of plain text in bytes that cannot be read as a whole."""

from __future__ import annotations

import re
from collections.abc import Iterator

from generator.read.formats.text_piece import Piece

# Runs of printable ASCII in any ASCII-compatible encoding; a shorter run identifies no person.
_ASCII_RUN = re.compile(rb"[\x20-\x7e]{6,}")
_UTF16_RUN = re.compile(rb"(?:[\x20-\x7e]\x00){6,}|(?:\x00[\x20-\x7e]){6,}")
_SIX_DIGITS = re.compile(rb"[0-9](?:[^\n]{0,3}[0-9]){5}")


def raw_runs(content: bytes) -> Iterator[Piece]:
    """Yield the stretches of plain letters and digits in bytes of any format."""
    for match in _ASCII_RUN.finditer(content):
        if _SIX_DIGITS.search(match[0]):
            yield Piece(match[0].decode("ascii"), where="raw", is_raw=True)
    for match in _UTF16_RUN.finditer(content):
        text = match[0].replace(b"\0", b"")
        if _SIX_DIGITS.search(text):
            yield Piece(text.decode("ascii"), where="raw", is_raw=True)
