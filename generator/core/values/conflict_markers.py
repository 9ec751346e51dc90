"""Finds the lines that git writes into a file when a merge has a conflict."""

from __future__ import annotations

import re

MARKERS = ("<<<<<<<", "=======", ">>>>>>>", "|||||||")
_MARKER = re.compile(r"(?m)^(?:[ \t]*(?:<{7}|>{7})(?![<>])|(?:={7}|\|{7})(?![^\s,])).*")
_REVISION = re.compile(r"[\w./-]*(?: \(.*\))?[,\s]*", re.ASCII)


def marker_line(text: str) -> int | None:
    """Return the number of the first line that is a conflict marker, or None."""
    # Searching for plain text is much faster than the pattern, and nearly every file has no marker.
    if not any(marker in text for marker in MARKERS):
        return None
    marker = _MARKER.search(text)
    return text.count("\n", 0, marker.start()) + 1 if marker else None


def without_markers(text: str) -> str:
    """Return ``text`` without its conflict markers. All lines keep their numbers."""
    lines = text.splitlines()
    return "\n".join(_after_marker(line) if _MARKER.match(line) else line for line in lines)


def _after_marker(line: str) -> str:
    """Return the text after a marker, unless it is only git's name for a branch or a commit."""
    rest = line.lstrip("<=>| \t")
    return "" if _REVISION.fullmatch(rest) else rest
