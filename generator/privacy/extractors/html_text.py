"""Extracts the visible text of HTML, XML and SVG, joined across inline tags, and the hidden text too."""

from __future__ import annotations

import re
from bisect import bisect_right
from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import lru_cache
from html import unescape
from operator import itemgetter
from typing import NamedTuple

from generator.core.system.lazy_regex import lazy_regex
from generator.privacy.detectors.masking import may_need_mask
from generator.read.formats.text_piece import Extracted, Piece, PieceRow

# Tags inside a line of text. A number may continue across them.
_INLINE_NAMES = (
    "a abbr b bdi bdo big code data del dfn em font i ins kbd mark q s samp small span strong sub sup time"
    " tspan tt u var wbr"
)
_INLINE = frozenset(_INLINE_NAMES.split())
_NAME = lazy_regex(r"[^\s/>]+")
# Possessive, and anchored at the start of a name, so that a malformed tag takes linear time.
_ATTRIBUTE = lazy_regex(r"""(?<![^\s=<>"'/])([^\s=<>"'/]++)\s*+=\s*+(?:"([^"]*)"|'([^']*)'|([^\s"'>]++))""")
_TABLE_TAGS = ("table", "tr", "td", "th")
_SHORT_TAG = 200
_RAW_TEXT_TAGS = ("script", "style")
_DIGIT_OR_MARK = lazy_regex(r"[\d&*]")
_DIGITS = lazy_regex(r"\d[\d -]{5}")
_WITHIN_LINE = rf"(?:/?(?:{'|'.join(_INLINE_NAMES.split())})\b[^<>]*>|!--[^<>]*-->)"
# Digits on both sides of such tags; a pattern that begins with a fixed character is found much faster.
_SPLIT = lazy_regex(rf"<(?<=\d<){_WITHIN_LINE}(?:<{_WITHIN_LINE})*[\s-]?\d")
# A character reference for an ASCII or full-width digit, such as &#49; or &#xff11;.
_DIGIT_REFERENCE = lazy_regex(r"&#0*(?:x0*3\d|4[89]|5[0-7]|x0*ff1\d|6530[0-5]|6529[6-9])", re.IGNORECASE)


def hides_numbers(text: str) -> bool:
    """Return whether tags or character references may hide a number in ``text``."""
    return _SPLIT.search(text) is not None or has_digit_references(text)


def has_digit_references(text: str) -> bool:
    """Return whether a digit in ``text`` is written as a character reference."""
    return "&" in text and _DIGIT_REFERENCE.search(text) is not None


def read_markup(text: str) -> Iterator[Extracted]:
    """Yield visible text, attributes, comments and the rows of tables, in document order."""
    yield from _MarkupReader(text).read()


class _Tag(NamedTuple):
    """A tag's name without its prefix, and the texts in it that may be personal: text, offset and place.

    ``open_quote`` is a quotation mark that the tag leaves open; ``raw_text`` names the script or style
    element that it begins.
    """

    name: str
    is_end: bool
    open_quote: str
    raw_text: str
    texts: tuple[tuple[str, int, str], ...]


def _read_tag(inside: str) -> _Tag:
    named = _NAME.match(inside.lstrip("/"))
    name = named[0].lower() if named else ""
    texts = []
    rest = inside
    if "=" in inside:
        for match in _ATTRIBUTE.finditer(inside):
            value = match[2] or match[3] or match[4]
            # ASCII without digits is mostly a class or a file name, not personal data.
            if value and (not value.isascii() or _DIGIT_OR_MARK.search(value) or may_need_mask(value)):
                texts.append((unescape(value), match.start(), f"attribute:{match[1]}"))
        rest = _ATTRIBUTE.sub(" ", inside)
    if _DIGITS.search(rest):
        texts.append((rest, 0, "tag"))
    open_quote = next((quote for quote in "\"'" if inside.count(quote) % 2), "")
    raw_text = next(filter(inside.lower().startswith, _RAW_TEXT_TAGS), "")
    return _Tag(name.rpartition(":")[2], inside.startswith("/"), open_quote, raw_text, tuple(texts))


# Pages repeat the same few hundred tags.
_read_short_tag = lru_cache(maxsize=2_048)(_read_tag)


@dataclass(slots=True)
class _HtmlTable:
    """The table being read: its headings, and the cells of the row so far."""

    headings: list[str] = field(default_factory=list)
    cells: list[Piece] = field(default_factory=list)
    column: int = -1
    is_heading: bool = False
    has_rows: bool = False


class _MarkupReader:
    """Goes through a text once, from one angle bracket to the next; malformed markup is read as text."""

    def __init__(self, text: str) -> None:
        self._text = text
        self._breaks = [match.start() for match in re.finditer("\n", text)]
        self._text_chunks: list[str] = []
        self._starts: list[tuple[int, int]] = []
        self._length = 0
        self._tables: list[_HtmlTable] = []

    def read(self) -> Iterator[Extracted]:
        text = self._text
        position = 0
        end = len(self._text)
        while position < end:
            opening = text.find("<", position)
            if opening < 0:
                opening = end
            if opening > position:
                self._add(text[position:opening], position)
            if opening == end:
                break
            first = text[opening + 1 : opening + 2]
            if first == "!" and text.startswith("<!--", opening):
                position = self._end_of("-->", opening + 4)
                yield self._piece(text[opening + 4 : position].removesuffix("-->"), opening + 4, "comment")
            elif first == "!" and text.startswith("<![CDATA[", opening):
                position = self._end_of("]]>", opening + 9)
                self._add(text[opening + 9 : position].removesuffix("]]>"), opening + 9, is_plain=True)
            elif first in "/!?" or first.isalpha():
                tag, position = self._tag_at(opening)
                yield from self._enter(tag, opening)
                if tag.raw_text:
                    position = self._after_raw_text(tag.raw_text, position)
            else:
                self._add("<", opening)
                position = opening + 1
        yield from self._flush()
        yield from self._close_row()

    def _tag_at(self, opening: int) -> tuple[_Tag, int]:
        """Return a tag and its end: the first closing bracket that is not inside quotation marks."""
        closing = self._end_of(">", opening)
        inside = self._text[opening + 1 : closing].removesuffix(">")
        tag = _read_short_tag(inside) if len(inside) <= _SHORT_TAG else _read_tag(inside)
        if tag.open_quote:
            closing = self._end_of(">", self._end_of(tag.open_quote, closing))
            tag = _read_tag(self._text[opening + 1 : closing].removesuffix(">"))
        return tag, closing

    def _after_raw_text(self, name: str, position: int) -> int:
        """Add the content of a script or style element as plain text; return where markup resumes."""
        closing = self._end_of(f"</{name}", position)
        self._add(self._text[position:closing].removesuffix(f"</{name}"), position, is_plain=True)
        return closing if closing == len(self._text) else closing - len(name) - 2

    def _end_of(self, terminator: str, position: int) -> int:
        """Return the offset after the next ``terminator``. Without one the reading ends, so it is linear."""
        start = self._text.find(terminator, position)
        return len(self._text) if start < 0 else start + len(terminator)

    def _enter(self, tag: _Tag, opening: int) -> Iterator[Extracted]:
        if tag.name == "small" and self._text_chunks:
            # A <small> note follows a title. Its first digits must not be joined to the title's last number.
            self._add(" ", opening)
        elif tag.name not in _INLINE:
            if self._text_chunks:
                yield from self._flush()
            if tag.name in _TABLE_TAGS:
                yield from self._structure(tag.name, tag.is_end)
        for text, offset, where in tag.texts:
            yield self._piece(text, opening + 1 + offset, where)

    def _structure(self, name: str, is_end: bool) -> Iterator[Extracted]:
        if name == "table":
            yield from self._close_row()
            if is_end and self._tables:
                self._tables.pop()
            elif not is_end:
                self._tables.append(_HtmlTable())
        elif not self._tables:
            return
        elif name == "tr":
            yield from self._close_row()
        elif name in ("td", "th") and not is_end:
            self._tables[-1].column += 1
            self._tables[-1].is_heading = name == "th" and not self._tables[-1].has_rows

    def _close_row(self) -> Iterator[PieceRow]:
        if not self._tables:
            return
        table = self._tables[-1]
        if table.cells:
            yield PieceRow(tuple(table.cells))
            table.cells = []
        table.has_rows = table.has_rows or table.column >= 0
        table.column = -1

    def _add(self, text: str, offset: int, *, is_plain: bool = False) -> None:
        if not self._text_chunks and text.isspace():
            return
        for number, line in enumerate(text.split("\n"), self._line(offset)):
            self._starts.append((self._length, number))
            decoded = (line if is_plain or "&" not in line else unescape(line)) + "\n"
            self._text_chunks.append(decoded)
            self._length += len(decoded)
        # The last line continues after the next tag.
        self._text_chunks[-1] = self._text_chunks[-1][:-1]
        self._length -= 1

    def _flush(self) -> Iterator[Extracted]:
        if not self._text_chunks:
            return
        text = "".join(self._text_chunks)
        starts = self._starts
        self._text_chunks = []
        self._starts = []
        self._length = 0
        if not text or text.isspace():
            return
        if indent := len(text) - len(text.lstrip()):
            starts = [(max(0, offset - indent), line) for offset, line in starts]
        first = starts[bisect_right(starts, 0, key=itemgetter(0)) - 1][1]
        table = self._tables[-1] if self._tables else None
        column = None
        if table is not None and table.column >= 0:
            if table.is_heading:
                table.headings.extend([""] * (table.column + 1 - len(table.headings)))
                table.headings[table.column] = text.strip()
            elif table.column < len(table.headings):
                column = table.headings[table.column] or None
            table.cells.append(Piece(text.strip(), first, column, starts=tuple(starts)))
            return
        yield Piece(text.strip(), first, starts=tuple(starts))

    def _piece(self, text: str, offset: int, where: str) -> Piece:
        line = self._line(offset)
        if "\n" not in text:
            return Piece(text, line, where=where)
        breaks = [(match.end(), line + number) for number, match in enumerate(re.finditer("\n", text), 1)]
        return Piece(text, line, where=where, starts=tuple(breaks))

    def _line(self, offset: int) -> int:
        return bisect_right(self._breaks, offset - 1) + 1
