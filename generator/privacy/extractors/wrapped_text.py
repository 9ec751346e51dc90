"""Extracts plain text line by line, and again by paragraph where a sentence goes on in the next line."""

from __future__ import annotations

from collections.abc import Iterator

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.text_piece import Piece, lines_of

# A heading, a row of a table, an item of a list, an article, or a line such as "Reviewed-by: …".
_OWN_LINE = lazy_regex(
    r"(?:[#|]|[-*+] |[(（]?[0-9一二三四五六七八九十]{1,3}[.、)）]|第.{1,5}[条章]|[\w-]{1,30}[:：])"
)
_INTRODUCTION = (":", "：")
_SHORTEST_WRAPPED = 12


def read_wrapped(text: str, where: str | None = None) -> Iterator[Piece]:
    """Yield the lines of a text, and then its paragraphs of several lines."""
    yield from lines_of(text, where)
    yield from wrapped_paragraphs(text, where)


def wrapped_paragraphs(text: str, where: str | None = None) -> Iterator[Piece]:
    """Yield each paragraph of several lines as one text. A list belongs to the line that introduces it."""
    lines: list[tuple[int, str]] = []
    for number, written in enumerate([*text.split("\n"), ""], start=1):
        line = written.strip().removeprefix(">").strip()
        is_listing = bool(lines) and lines[0][1].endswith(_INTRODUCTION)
        if is_listing and not line and len(lines) == 1:
            continue
        starts_paragraph = not is_listing and _OWN_LINE.match(line)
        follows_heading_or_row = lines and lines[0][1][0] in "#|"
        if not line or starts_paragraph or follows_heading_or_row:
            if len(lines) > 1:
                yield _paragraph(lines, where)
            lines = []
        if line:
            lines.append((number, line))


def _paragraph(lines: list[tuple[int, str]], where: str | None) -> Piece:
    parts: list[str] = []
    starts = []
    length = 0
    for number, line in lines:
        joint = _joint(parts[-1], line) if parts else ""
        starts.append((length + len(joint), number))
        parts.append(joint + line)
        length += len(parts[-1])
    return Piece("".join(parts), lines[0][0], where=where, starts=tuple(starts), is_prose=True)


def _joint(before: str, line: str) -> str:
    """Return what joins two lines. Chinese is wrapped anywhere, but a short line is one entry of a list."""
    if _OWN_LINE.match(line) or (len(before) < _SHORTEST_WRAPPED and not before.isascii()):
        return "\n"
    return " " if before[-1].isascii() or line[0].isascii() else ""
