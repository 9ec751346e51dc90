"""Turns a file's bytes into text, for the reader, the importer and every guard.

UTF-8 is the format. The encoding of any other file is a guess, which charset-normalizer makes.

A new record must have one reading, in an encoding that is not ``is_foreign`` to the county. The library alone
accepts files that mix two encodings, and refuses short lists of Chinese names, so ``_code_page_readings``
corrects both.

A guard searches all of the ``searchable_texts``. Code that rewrites a file calls ``encoded_like``, which
falls back to UTF-8 rather than write bytes with two readings. A new version of the library may guess
differently, so the tests score it on a seeded corpus.

A *reading* is the text that one encoding gives. A *tie* is a file with several equally likely readings.
"""

from __future__ import annotations

import codecs
from contextlib import suppress
from functools import lru_cache
from typing import TYPE_CHECKING, NamedTuple

from generator.core.system.lazy_regex import lazy_regex

if TYPE_CHECKING:
    from generator.core.config.settings import Settings

UTF_8 = "utf-8"
GB18030 = "gb18030"
BIG5 = "cp950"
WINDOWS_1252 = "cp1252"
# What users call the encodings that Python knows by a number.
NAMES = {BIG5: "Big5", WINDOWS_1252: "Windows-1252"}
# The encodings that only a county with this language expects. Every county may get files in GB18030.
_LANGUAGES = {BIG5: "zh-Hant", WINDOWS_1252: "en"}
# Mac Roman is left out, because its files cannot be told from those in Windows-1252.
CODE_PAGES = [GB18030, BIG5, WINDOWS_1252]
_UTF_16 = ["utf-16-le", "utf-16-be"]
_MARKS = {codecs.BOM_UTF8: UTF_8, codecs.BOM_UTF16_LE: "utf-16-le", codecs.BOM_UTF16_BE: "utf-16-be"}
# The library itself counts readings as equally likely if their scores are this close.
_TIE = 0.005
_SAMPLE = 100_000
_COMMON_SHARE = 0.8
# Fewer common Chinese characters than this may be the bytes of another encoding, by chance.
_FEWEST_CHINESE = 4
_CHINESE = lazy_regex("[\u4e00-\u9fff]")
_CHINESE_WORD = lazy_regex("[\u4e00-\u9fff]{2}")
_CHINESE_OR_FULL_WIDTH = lazy_regex("[\u3000-\uffee]")
_CONTROL = lazy_regex(r"[\x00-\x08\x0e-\x1a\x1c-\x1f]")
_CONTROL_SAMPLE = 512
_CONTROL_SHARE = 0.02
_EMPTY_ROW = '\r\n\t ,;"\xa0\u3000'
_LINE_END = lazy_regex(r"\r\n?|\n")
# In characters. Some of the tail is kept, so that the file is not taken for one in the canonical form.
_LONG_TAIL = 100_000
_KEPT_TAIL = 1_000


class Decoded(NamedTuple):
    """One reading of a file. The text has no byte order mark."""

    encoding: str
    text: str


def readings(content: bytes) -> tuple[Decoded, ...]:
    """Return the one reading of a file; none if it is damaged or binary, and several for a tie."""
    return tuple(Decoded(encoding, _without_long_tail(text)) for encoding, text in _whole_readings(content))


def _without_long_tail(text: str) -> str:
    """Return ``text`` without most of the empty rows at its end, of which Excel may save a million."""
    filled = len(text.rstrip(_EMPTY_ROW))
    if len(text) - filled <= _LONG_TAIL:
        return text
    line_end = _LINE_END.search(text, filled + _KEPT_TAIL)
    return text[: line_end.end()] if line_end else text


def _whole_readings(content: bytes) -> tuple[Decoded, ...]:
    for mark, encoding in _MARKS.items():
        if content.startswith(mark):
            return _read_as(encoding, content.removeprefix(mark))
    utf8 = _read_as(UTF_8, content)
    if b"\0" not in content:
        return utf8 or _code_page_readings(content)
    # English in UTF-16 is valid UTF-8 too, with a null character after each letter.
    if utf8 and not _is_binary(utf8[0].text):
        return utf8
    return _guess(content, _UTF_16, content)


def decode(content: bytes) -> Decoded | None:
    """Return the reading of a stored file, or None if it has none.

    A tie in which GB18030 gives common characters has that reading, because such files have been published.
    Code that accepts a new file must therefore refuse a tie itself, or judge all of its ``readings``.
    """
    possible = readings(content)
    if len(possible) == 1:
        return possible[0]
    return next(filter(_is_common_gb18030, possible), None)


def decode_or_none(content: bytes) -> str | None:
    """Return the text that ``decode`` gives; None if there is none, or if the file is binary."""
    decoded = decode(content)
    if decoded is None or _is_binary(decoded.text):
        return None
    return decoded.text


def is_foreign(encoding: str, settings: Settings) -> bool:
    """Return whether none of a county's languages uses ``encoding``, which is then probably a wrong guess."""
    language = _LANGUAGES.get(encoding)
    used = (settings.language, *settings.languages)
    return language is not None and not any(tag.startswith(language) for tag in used)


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


def searchable_texts(content: bytes) -> list[str]:
    """Return every text that a file may hold, for a search for personal data; none if it is binary.

    These are its readings, or else what each encoding makes of the bytes that it can read.
    """
    texts = [reading.text for reading in readings(content)]
    if not texts and not _is_binary(content[:_CONTROL_SAMPLE].decode("latin-1")):
        texts = [content.decode(encoding, "replace") for encoding in (UTF_8, *CODE_PAGES)]
    return [text for text in texts if not _is_binary(text)]


def has_common_characters(text: str) -> bool:
    """Return whether most characters outside ASCII are in GB 2312, the set for everyday Chinese."""
    sample = text[:_SAMPLE]
    plain = len(sample.encode("ascii", "ignore"))
    # GB 2312 has two bytes for each character.
    common = (len(sample.encode("gb2312", "ignore")) - plain) // 2
    return common >= _COMMON_SHARE * (len(sample) - plain)


# The reader, the privacy scan and the masking each decode the same file.
@lru_cache(maxsize=4)
def _code_page_readings(content: bytes) -> tuple[Decoded, ...]:
    # The library samples a long file, and could miss the few lines on which the encodings differ.
    lines = [line for line in content.splitlines(keepends=True) if not line.isascii()]
    if any(map(_is_chinese_in_utf8, lines)):
        return ()
    # The library takes some short lists of Chinese names for Big5, and rules with many symbols for binary
    # data. Such files have been published, so common characters in GB18030 are always among the readings.
    common = tuple(filter(_is_common_gb18030, _read_as(GB18030, content)))
    if common and len(_CHINESE.findall(common[0].text)) >= _FEWEST_CHINESE:
        return common
    guessed = _guess(content, CODE_PAGES, b"".join(lines))
    # Nearly all bytes are valid Windows-1252, including those of a damaged UTF-8 file and of Big5.
    if [reading.encoding for reading in guessed] == [WINDOWS_1252]:
        if not common and _has_utf8_character(content):
            return ()
        guessed += tuple(big5 for big5 in _read_as(BIG5, content) if _CHINESE_WORD.search(big5.text))
    return tuple(dict.fromkeys((*common, *guessed)))


def _guess(content: bytes, encodings: list[str], sample: bytes) -> tuple[Decoded, ...]:
    """Return the readings of ``content`` that the library finds most likely, judging by ``sample``."""
    # Imported late, because most files are UTF-8.
    from charset_normalizer import from_bytes

    matches = from_bytes(sample, cp_isolation=encodings, preemptive_behaviour=False, enable_fallback=False)
    least_chaos = min((match.chaos for match in matches), default=0)
    best = [codecs.lookup(match.encoding).name for match in matches if match.chaos - least_chaos < _TIE]
    return tuple(Decoded(name, content.decode(name)) for name in encodings if name in best)


def _read_as(encoding: str, content: bytes) -> tuple[Decoded, ...]:
    try:
        return (Decoded(encoding, content.decode(encoding)),)
    except UnicodeDecodeError:
        return ()


def _is_binary(text: str) -> bool:
    sample = text[:_CONTROL_SAMPLE]
    return len(_CONTROL.findall(sample)) > _CONTROL_SHARE * len(sample)


def _is_common_gb18030(reading: Decoded) -> bool:
    return reading.encoding == GB18030 and has_common_characters(reading.text)


def _is_chinese_in_utf8(line: bytes) -> bool:
    """Return whether a line was pasted in from a UTF-8 file. Such a line is often valid GB18030 too."""
    return any(_CHINESE_OR_FULL_WIDTH.search(reading.text) for reading in _read_as(UTF_8, line))


def _has_utf8_character(content: bytes) -> bool:
    return not content.decode(UTF_8, "ignore").isascii()
