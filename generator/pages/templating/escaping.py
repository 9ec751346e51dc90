"""Escaping: text made safe for HTML, and kept together on one line where it must not be parted."""

from __future__ import annotations

import re
from datetime import date
from functools import lru_cache

from markupsafe import Markup, escape

# What these are written as never holds one.
_UNMARKED = (int, date)
# A figure with its unit (12.3 万元), a date or a part of one (2026 年 3 月 5 日).
_UNIT = "[万亿]*元|[万亿]+|年|个月|[月日天户人票张笔次条处]"
_WHOLE = re.compile(rf"(?<![\w.,-])-?\d[\d,.]*(?: (?:{_UNIT}))?(?: \d+ 月)?(?: \d+ 日)?")
_ASIDE = re.compile(r"（[^（）]*）$")


def escape_html(value: object) -> str:
    """Return ``value`` as HTML: what ``escape`` returns, but text without a mark as it is and not wrapped.

    Only for text that is joined to other HTML: the result does not say of itself that it is safe.
    """
    # Nothing but text itself: a text that remembers what it was made of is told by ``escape``.
    if type(value) is str:
        return escape(value) if needs_escaping(value) else value
    if type(value) is Markup:
        return value
    return str(value) if type(value) in _UNMARKED else escape(value)


def needs_escaping(text: str) -> bool:
    """Return whether ``text`` holds a mark that HTML knows, so that it cannot stand in a page as it is."""
    # Five plain searches are faster than one regular expression.
    return "&" in text or "<" in text or ">" in text or "'" in text or '"' in text


# Who signed and when is much the same in all villages. What is HTML already is no text that reads the same.
@lru_cache(maxsize=4_096, typed=True)
def no_break(text: str) -> Markup:
    """Return ``text`` as HTML in which no line ends within a figure, its unit or a date."""
    # What is kept together has a blank in it; a line without any is most of all lines.
    kept = _WHOLE.sub(_kept, escape_html(text)) if " " in text else escape_html(text)
    return Markup(kept)  # noqa: S704 (escaped first)


def small_suffix(text: str) -> Markup:
    """Return ``text`` as HTML with the remark in brackets at its end set small and in one piece."""
    small = _ASIDE.sub(lambda found: f"<small>{found.group()}</small>", escape_html(text))
    return Markup(small)  # noqa: S704 (escaped first)


def _kept(found: re.Match[str]) -> str:
    # A lone figure holds nothing that a line could be broken at.
    return f'<span class="whole">{found.group()}</span>' if " " in found.group() else found.group()
