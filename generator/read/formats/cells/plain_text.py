"""Normalises text, so that cells which were typed differently can be compared."""

from __future__ import annotations

import unicodedata
from functools import lru_cache


@lru_cache(maxsize=8_192)
def plain(text: str) -> str:
    """Normalise ``text`` for comparison: convert full-width characters, fold case and remove whitespace."""
    return "".join(unicodedata.normalize("NFKC", text).split()).casefold()
