"""Reads traditional characters as simplified ones, so that names can be compared."""

from __future__ import annotations

from functools import cache
from pathlib import Path


@cache
def _table() -> dict[int, int]:
    # Drawn from OpenCC (Apache-2.0): traditional characters, and below them their simplified ones.
    old, new = Path(__file__).with_name("traditional.txt").read_text(encoding="utf-8").split()
    return str.maketrans(old, new)


def simplified(text: str) -> str:
    """Return ``text`` in simplified characters; 乾, which is one of them too, stays."""
    return text.translate(_table())


@cache
def forms_of(character: str) -> str:
    """Return a simplified character with the traditional ones that are read as it."""
    return character + "".join(chr(old) for old, new in _table().items() if new == ord(character))
