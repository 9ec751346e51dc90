"""Limits the markup of a text, because the parser's time and memory depend on it more than on bytes."""

from __future__ import annotations

from itertools import islice

from generator.core.system.lazy_regex import lazy_regex

# A line break, a sign of inline markup, or the marker of a quotation or a list item.
_MARK = lazy_regex(r"\r\n?|[\n\v\f\x1c-\x1e\x85\u2028\u2029*_`\[\]<>&\\]|(?:[-+]|\d[.)])[ \t]")


def has_more_marks(text: str, limit: int) -> bool:
    """Return whether ``text`` has more than ``limit`` line breaks and signs of markup together."""
    return len(text) > limit and any(islice(_MARK.finditer(text), limit, None))
