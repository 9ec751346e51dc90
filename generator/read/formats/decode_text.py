"""Turns a file's bytes into text, for the reader, the importer and every guard.

UTF-8 is the format. The encoding of any other file is a guess, which charset-normalizer makes. A *reading* is
the text that one encoding gives, and a *tie* is a file with several equally likely readings.

A new file must have one of ``readings``, in an encoding that is not ``is_foreign`` to the county. If that
reading garbles some cells, ``cells.damaged_text`` finds them. A stored file is read by ``decode``. A guard
searches all of the ``searchable_texts``, and code that rewrites a file calls ``encoded_like``.
"""

from __future__ import annotations

import codecs
from contextlib import suppress

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.legacy_readings import earlier_readings, published_reading
from generator.read.formats.text_encodings import (
    CODE_PAGES,
    UTF_8,
    UTF_16,
    Decoded,
    likeliest_encodings,
    read_as,
)

_MARKS = {codecs.BOM_UTF8: UTF_8, codecs.BOM_UTF16_LE: "utf-16-le", codecs.BOM_UTF16_BE: "utf-16-be"}
_CONTROL = lazy_regex(r"[\x00-\x08\x0e-\x1a\x1c-\x1f]")
_CONTROL_SAMPLE = 512
_CONTROL_SHARE = 0.02
_EMPTY_ROW = '\r\n\t ,;"\xa0\u3000'
_LINE_END = lazy_regex(r"\r\n?|\n")
# In characters. Some of the tail is kept, so that the file is not taken for one in the canonical form.
_LONG_TAIL = 100_000
_KEPT_TAIL = 1_000


def readings(content: bytes) -> tuple[Decoded, ...]:
    """Return the one reading of a new file; none if it is damaged or binary, and several for a tie."""
    possible = _unicode_readings(content)
    if possible is None:
        possible = _guess(content, CODE_PAGES)
        # Once the file is stored, ``decode`` cannot tell it from a published one, so the two must agree.
        # The library alone also takes some English tables in Big5 for GB18030, which every county accepts.
        if len(possible) == 1 and published_reading(content) not in (None, *possible):
            possible += earlier_readings(content)
    return tuple(map(_without_long_tail, dict.fromkeys(possible)))


def decode(content: bytes) -> Decoded | None:
    """Return the reading of a stored file, or None if it has none.

    A published file keeps its reading, even if it is a tie. Code that accepts a new file must therefore
    judge its ``readings``.
    """
    possible = _unicode_readings(content)
    if possible is None:
        published = published_reading(content)
        possible = (published,) if published else _guess(content, CODE_PAGES)
    return _without_long_tail(possible[0]) if len(possible) == 1 else None


def decode_or_none(content: bytes) -> str | None:
    """Return the text that ``decode`` gives; None if there is none, or if the file is binary."""
    decoded = decode(content)
    if decoded is None or _is_binary(decoded.text):
        return None
    return decoded.text


def encoded_like(text: str, content: bytes) -> bytes:
    """Return ``text`` with the encoding and the byte order mark of the text file ``content``.

    If that encoding lacks a character, or would give a tie, the result is what Excel saves as "CSV UTF-8".
    """
    mark = next(filter(content.startswith, _MARKS), b"")
    if decoded := decode(content):
        with suppress(UnicodeEncodeError):
            encoded = mark + text.encode(decoded.encoding)
            if [reading.text for reading in readings(encoded)] == [text]:
                return encoded
    return text.encode("utf-8-sig")


def possible_readings(content: bytes) -> tuple[Decoded, ...]:
    """Return the readings that any release may give a file, for a guard; none if it may mix encodings."""
    possible = _unicode_readings(content)
    if possible is None:
        possible = earlier_readings(content)
        if len(possible) > 1 and (decoded := decode(content)):
            possible += (decoded,)
    possible = tuple(map(_without_long_tail, possible))
    # Looking for repeats hashes each whole text.
    return tuple(dict.fromkeys(possible)) if len(possible) > 1 else possible


def searchable_texts(content: bytes, possible: tuple[Decoded, ...] = ()) -> list[str]:
    """Return every text that a file may hold, for a search for personal data; none if it is binary.

    These are its ``possible_readings``, which a caller may have already, or else what each encoding makes of
    the bytes that it can read.
    """
    texts = [reading.text for reading in possible or possible_readings(content)]
    if not texts and not _is_binary(content[:_CONTROL_SAMPLE].decode("latin-1")):
        texts = [content.decode(encoding, "replace") for encoding in (UTF_8, *CODE_PAGES)]
    return [text for text in texts if not _is_binary(text)]


def _unicode_readings(content: bytes) -> tuple[Decoded, ...] | None:
    """Return the readings in UTF-8 or UTF-16; None for a file that can only be in one of ``CODE_PAGES``."""
    for mark, encoding in _MARKS.items():
        if content.startswith(mark):
            return read_as(content.removeprefix(mark), encoding)
    utf8 = read_as(content, UTF_8)
    if b"\0" not in content:
        return utf8 or None
    # English in UTF-16 is valid UTF-8 too, with a null character after each letter.
    if utf8 and not _is_binary(utf8[0].text):
        return utf8
    return _guess(content, UTF_16)


def _guess(content: bytes, encodings: tuple[str, ...]) -> tuple[Decoded, ...]:
    return read_as(content, *likeliest_encodings(content, encodings))


def filled_length(text: str, separator: str = "") -> int:
    """Return the length of a table's text without the empty rows at its end."""
    # Stripping copies a text, so strip one piece at a time.
    for start in reversed(range(0, len(text), _LONG_TAIL)):
        # Stripping plain white space first is many times faster.
        piece = text[start : start + _LONG_TAIL].rstrip()
        if filled := piece.rstrip(_EMPTY_ROW + separator):
            return start + len(filled)
    return 0


def _without_long_tail(reading: Decoded) -> Decoded:
    """Return a reading without most of the empty rows at its end, of which Excel may save a million."""
    text = reading.text
    filled = filled_length(text)
    if len(text) - filled <= _LONG_TAIL:
        return reading
    line_end = _LINE_END.search(text, filled + _KEPT_TAIL)
    return reading._replace(text=text[: line_end.end()]) if line_end else reading


def _is_binary(text: str) -> bool:
    sample = text[:_CONTROL_SAMPLE]
    return len(_CONTROL.findall(sample)) > _CONTROL_SHARE * len(sample)
