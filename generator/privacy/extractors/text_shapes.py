"""Runs a prefilter once for each shape, which is the UTF-8 of a text with 0 for every digit.

Rows, pages and villages differ mostly in their digits, and the prefilters treat all digits alike.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from typing import NamedTuple

from generator.privacy.extractors.html_text import hides_numbers
from generator.privacy.extractors.json_text import hides_letters

_DIGITS_AS_ZERO = bytes.maketrans(b"123456789", b"000000000")
# Nothing that a prefilter matches runs across an end tag.
_END_TAG = b"</"
# A tag that is not closed, or one that opens a row or a cell.
_UNFINISHED = re.compile(rb"<(?:[^>]*|t[rdh]\b[^>]*>\s*)")
_MAX_HASHES = 200_000
_BATCH_SIZE = 12


class Signs(NamedTuple):
    """What is notable about a text."""

    is_suspicious: bool  # it may hold personal data
    is_heading: bool  # it opens or heads a table
    is_unfinished: bool  # its last tag needs the next line


def shape_of(content: bytes) -> bytes:
    """Return the shape of a text in UTF-8, which has the same length."""
    return content.translate(_DIGITS_AS_ZERO)


def hides_text(text: str) -> bool:
    """Return whether tags or escapes may hide from a prefilter what ``text`` says."""
    return hides_numbers(text) or hides_letters(text)


class ShapeFilter:
    """Remembers what ``prefilter`` says of each shape, by its hash."""

    def __init__(self, prefilter: Callable[[str], bool]) -> None:
        self._prefilter = prefilter
        self._signs: dict[int, Signs] = {}
        self._without_signs: set[int] = set()
        self._harmless_parts: set[int] = set()

    def signs(self, shapes: Sequence[bytes]) -> dict[int, Signs]:
        """Return the signs of the shapes that have any, by their index."""
        caches = (self._signs, self._without_signs, self._harmless_parts)
        if sum(map(len, caches)) > _MAX_HASHES:
            for cache in caches:
                cache.clear()
        known = self._without_signs
        keys = {number: key for number, key in enumerate(map(hash, shapes)) if key not in known}
        new = list({shapes[number]: None for number, key in keys.items() if key not in self._signs})
        for start in range(0, len(new), _BATCH_SIZE):
            self._learn(new[start : start + _BATCH_SIZE])
        return {number: self._signs[key] for number, key in keys.items() if key in self._signs}

    def _learn(self, batch: Sequence[bytes]) -> None:
        """Find the signs of new shapes. They are tested together first, as most are not suspicious."""
        is_any_suspicious = self._is_suspicious(_END_TAG.join(batch))
        for shape in batch:
            is_suspicious = is_any_suspicious and self._is_suspicious(shape)
            is_heading = b"<th" in shape or b"<table" in shape
            is_unfinished = _UNFINISHED.fullmatch(shape, shape.rfind(b"<")) is not None
            if is_suspicious or is_heading or is_unfinished:
                self._signs[hash(shape)] = Signs(is_suspicious, is_heading, is_unfinished)
            else:
                self._without_signs.add(hash(shape))

    def _is_suspicious(self, shape: bytes) -> bool:
        """Return whether a shape may hold personal data. Most of its cells and links are known already."""
        parts = [part for part in shape.split(_END_TAG) if hash(part) not in self._harmless_parts]
        if parts and self._prefilter(_END_TAG.join(parts).decode()):
            return True
        self._harmless_parts.update(map(hash, parts))
        return hides_text(shape.decode())
