"""Finds and replaces a leaked value in every spelling and encoding that a file may use.

For example, the value 12345678 also matches "1234 5678", "1234-5678" and the same digits in full width.
"""

from __future__ import annotations

import codecs
import re
import unicodedata
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import cache, cached_property
from itertools import takewhile

from generator.core.values.erased_marks import ERASED, erased_mark
from generator.read.formats.decode_text import encoded_like, possible_readings
from generator.read.formats.text_encodings import UTF_8

REMOVED = ERASED
# What people put between the digits of a number or the characters of a name.
_SPACES = " \t\r\n\x85\xa0\u2028\u2029\u202f\u205f\u3000" + "".join(map(chr, range(0x2000, 0x200B)))
_INVISIBLE = "\xad\u200b\u200c\u200d\u200e\u200f\u2060\u3164\ufe00\ufe0e\ufe0f\ufeff"
_SEPARATORS = f"{_SPACES}{_INVISIBLE}-‐‑‒–—―−－_＿.．·・•‧"
_WITHOUT_SEPARATORS = dict.fromkeys(map(ord, _SEPARATORS))
# Separators that a file may contain but a page does not show: YAML's escapes, Markdown's emphasis, entities.
_ESCAPES = (
    *(f"\\{letter}" for letter in "\r\n tnr_LP"),
    *(f"\\u{ord(character):04x}" for character in _SPACES + _INVISIBLE),
    *("\\x20", "\\xa0", "&nbsp;", "&ensp;", "&emsp;", "**", "`"),
)
# Room for a line's end and the next line's indentation.
_MOST_SEPARATORS = 40
# A name of two characters may end one record and begin the next by chance; a long number may not.
_LONG_ENOUGH_TO_WRAP = 8
# The start of a line that is a YAML list entry, a YAML key or a CSV row.
_NEXT_RECORD = re.compile(r'\n(?: *- | *[^\s:]+:\s|[^\s,;"]*[,;\t])')
# The fewest characters that a value may have; see ValueTooShortError.
_SHORTEST = 5
_SHORTEST_CHINESE = 2
_INVISIBLE_CATEGORIES = ("Cc", "Cf", "Mn", "Zs")
_NO_TEXT = re.compile(r"[\x00-\x08\ufffd]")
_BOMS = {"utf-16-le": b"\xff\xfe", "utf-16-be": b"\xfe\xff"}
# The signatures of archives, documents and images. A small or uncompressed one may contain no zero byte.
_BINARY_SIGNATURES = (
    b"PK\x03\x04",
    b"PK\x05\x06",
    b"\xd0\xcf\x11\xe0",
    b"\x1f\x8b",
    b"7z\xbc\xaf",
    b"Rar!",
    b"\xff\xd8\xff",
    b"\x89PNG",
    b"GIF8",
)
_PDF = b"%PDF-"
_PDF_WINDOW = 1_024


class ValueTooShortError(ValueError):
    """A value is so short that it occurs by chance: removing it would destroy records."""


@dataclass(frozen=True)
class ValuePatterns:
    """The normalised values to remove; they stay in memory and are never shown. ``mark`` replaces them."""

    values: tuple[str, ...]
    mark: str = REMOVED

    @classmethod
    def of(cls, texts: Iterable[str]) -> ValuePatterns:
        """Return the patterns for the values in ``texts``; raises ValueTooShortError."""
        values = []
        for text in texts:
            value = _normalise(text)
            if not value:
                continue
            shortest = _SHORTEST if value.isascii() else _SHORTEST_CHINESE
            if len(value) < shortest:
                raise ValueTooShortError
            values.append(value)
        return cls(tuple(sorted(set(values))))

    def for_county(self, language: str) -> ValuePatterns:
        """Return the patterns with the mark of a county's ``language``, unless that mark contains a value."""
        mark = erased_mark(language)
        return self if self.occur_in_text(mark) else ValuePatterns(self.values, mark)

    def occur_in(self, content: bytes) -> bool:
        """Return whether a value occurs in ``content``, in any spelling and any encoding."""
        for encoding in _ENCODINGS:
            if next(self._matches(content, encoding), None) is not None:
                return True
        return any(map(self.occur_in_text, _code_page_texts(content)))

    def occur_in_text(self, text: str) -> bool:
        """Return whether a value occurs in ``text``, in any spelling."""
        return bool(self.values) and self.occur_in(text.encode("utf-8", "surrogateescape"))

    def are_shown_in(self, text: str) -> bool:
        """Return whether a reader sees a value in one cell or paragraph, ignoring invisible characters."""
        plain = _normalise(text)
        invisible = {
            ord(char): None for char in set(plain) if unicodedata.category(char) in _INVISIBLE_CATEGORIES
        }
        plain = plain.translate(invisible)
        return any(value in plain for value in self.values)

    def removed_from(self, content: bytes) -> bytes:
        """Return ``content``, which must be a text, with every value replaced.

        The text keeps its encoding, unless that cannot hold the replacement.
        """
        if text := next(filter(self.occur_in_text, _code_page_texts(content)), None):
            content = encoded_like(self.removed_from_text(text), content)
        for encoding in _encodings_of(content):
            chunks = []
            end = 0
            for match in self._matches(content, encoding):
                chunks += [content[end : match.start()], _replacement(match, encoding, self.mark)]
                end = match.end()
            if end:
                content = b"".join([*chunks, content[end:]])
        return content

    def removed_from_text(self, text: str) -> str:
        """Return ``text`` with every value replaced."""
        content = text.encode("utf-8", "surrogateescape")
        return self.removed_from(content).decode("utf-8", "surrogateescape")

    def _matches(self, content: bytes, encoding: str) -> Iterator[re.Match[bytes]]:
        if not self.values:
            return
        if encoding.startswith("utf-16") and b"\0" not in content:
            return
        if encoding not in self._patterns:
            self._patterns[encoding] = re.compile(_pattern(self.values, encoding), re.IGNORECASE)
        position = 0
        while match := self._patterns[encoding].search(content, position):
            # Ignore a match that begins inside a character, or that two records make up.
            if _is_inside_character(match, encoding) or _joins_records(match, encoding):
                position = match.start() + 1
                continue
            yield match
            position = match.end()

    @cached_property
    def _patterns(self) -> dict[str, re.Pattern[bytes]]:
        """Return the patterns compiled so far, by encoding; few files need those of UTF-16."""
        return {}


_ENCODINGS = ("utf-8", "gb18030", "utf-16-le", "utf-16-be")


def is_text(content: bytes) -> bool:
    """Return whether words can be replaced in ``content`` without breaking it: no archive, image or PDF."""
    if content.startswith(tuple(_BOMS.values())):
        return True
    if b"\0" in content and not _unmarked_utf16(content):
        return False
    return not content.startswith(_BINARY_SIGNATURES) and _PDF not in content[:_PDF_WINDOW]


def _code_page_texts(content: bytes) -> list[str]:
    """Return the readings of a text that is neither UTF-8 nor UTF-16, such as one in Big5."""
    if b"\0" in content:
        return []
    return [text for encoding, text in possible_readings(content) if encoding not in (UTF_8, *_BOMS)]


def _unmarked_utf16(content: bytes) -> str | None:
    """Return the encoding of lines of text in UTF-16 that lack a byte-order mark."""
    if b"\0" in content:
        for encoding in _BOMS:
            text = content.decode(encoding, "replace")
            if "\n" in text and not _NO_TEXT.search(text):
                return encoding
    return None


def _encodings_of(content: bytes) -> tuple[str, ...]:
    for encoding, bom in _BOMS.items():
        if content.startswith(bom):
            return (encoding,)
    if wide := _unmarked_utf16(content):
        return (wide,)
    try:
        content.decode("utf-8")
    except UnicodeDecodeError:
        # Clerks' programs save both, and paste one into the other.
        return ("gb18030", "utf-8")
    return ("utf-8",)


def _replacement(match: re.Match[bytes], encoding: str, mark: str) -> bytes:
    """Return the replacement of a value. Tabs within one line stay, since they may separate cells."""
    matched_text = match[0].decode(encoding, "replace")
    tabs = 0 if "\n" in matched_text else matched_text.count("\t")
    return (mark + "\t" * tabs).encode(encoding)


def _is_inside_character(match: re.Match[bytes], encoding: str) -> bool:
    if encoding != "gb18030":
        return encoding != "utf-8" and match.start() % 2 == 1
    # The second half of one character and the first of the next may spell a third.
    content = match.string
    start = match.start()
    before = content[content.rfind(b"\n", 0, start) + 1 : start]
    decoder = codecs.getincrementaldecoder(encoding)()
    try:
        decoder.decode(before)
        is_inside = bool(decoder.getstate()[0])
        decoder.decode(content[start:].partition(b"\n")[0], final=True)
    except UnicodeDecodeError:  # a mixture of encodings
        return False
    return is_inside and not match[0].isascii()


def _joins_records(match: re.Match[bytes], encoding: str) -> bool:
    """Return whether a short value runs over a line's end into the next row or key, outside any quotes."""
    matched_text = match[0].decode(encoding, "replace")
    if "\n" not in matched_text or len(_normalise(matched_text)) >= _LONG_ENOUGH_TO_WRAP:
        return False
    before = match.string[: match.start()].decode(encoding, "replace")
    rest = match.string[match.start() : match.end() + 200].decode(encoding, "replace")
    return not before.count('"') % 2 and _NEXT_RECORD.match(rest, matched_text.rindex("\n")) is not None


def _normalise(text: str) -> str:
    """Return a value as it is compared: half-width, capital, nothing between its characters."""
    upper = unicodedata.normalize("NFKC", text).upper()
    return upper.translate(_WITHOUT_SEPARATORS)


def _pattern(values: Iterable[str], encoding: str) -> bytes:
    """Return the pattern of all spellings of ``values``; a thousand of them cost little more than one."""
    between = _either(_encoded(gap, encoding) for gap in (*_SEPARATORS, *_ESCAPES))
    return _trie(values, between + b"{0,%d}" % _MOST_SEPARATORS, encoding)


def _trie(values: Iterable[str], gaps: bytes, encoding: str) -> bytes:
    """Return a pattern in which values that begin alike share their beginning."""
    by_first: dict[str, list[str]] = {}
    for value in values:
        by_first.setdefault(value[0], []).append(value)
    branches = []
    for alike in by_first.values():
        start = _shared_start(alike)
        ends = [value[len(start) :] for value in alike]
        branch = gaps.join(_either(_forms(character, encoding)) for character in start)
        longer = [end for end in ends if end]
        if longer:
            more = gaps + _trie(longer, gaps, encoding)
            branch += more if len(longer) == len(ends) else b"(?:%b)?" % more
        branches.append(branch)
    return _either(branches)


def _shared_start(values: list[str]) -> str:
    # The common prefix of all values is that of the first and the last in sorted order.
    pairs = zip(min(values), max(values), strict=False)
    return "".join(character for character, _other in takewhile(lambda pair: pair[0] == pair[1], pairs))


def _forms(character: str, encoding: str) -> Iterator[bytes]:
    """Yield how one character may be written: half or full width, small or capital, escaped."""
    for form in dict.fromkeys((character, character.lower())):
        yield _encoded(form, encoding)
        if "!" <= form <= "~":
            # The full-width form of an ASCII character.
            yield _encoded(chr(ord(form) + 0xFEE0), encoding)
    if not character.isascii():
        number = ord(character)
        percent = "".join(f"%{byte:02x}" for byte in character.encode())
        units = character.encode("utf-16-be").hex(" ", 2).split()
        escapes = ("".join(f"\\u{unit}" for unit in units), f"\\U{number:08x}")
        for form in (
            *escapes,
            f"&#{number};",
            f"&#x{number:x};",
            percent,
            *_look_alikes().get(character, ""),
        ):
            yield _encoded(form, encoding)


@cache
def _look_alikes() -> dict[str, str]:
    """Return the radicals and compatibility forms of each character, as text copied from a PDF has them."""
    alike: dict[str, str] = {}
    for character in map(chr, (*range(0x2E80, 0x2FE0), *range(0xF900, 0xFB00))):
        plain = unicodedata.normalize("NFKC", character)
        alike[plain] = alike.get(plain, "") + character
    return alike


def _encoded(text: str, encoding: str) -> bytes:
    try:
        return re.escape(text.encode(encoding))
    except UnicodeEncodeError:
        return b"(?!)"  # a pattern that never matches


def _either(forms: Iterable[bytes]) -> bytes:
    return b"(?:" + b"|".join(dict.fromkeys(forms)) + b")"
