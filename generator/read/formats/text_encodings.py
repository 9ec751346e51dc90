"""The encodings that a file may have, and the one call of charset-normalizer, which guesses among them.

A *reading* is the text that one encoding gives. A new version of the library may guess differently, so the
tests score it on a seeded corpus.
"""

from __future__ import annotations

import codecs
import re
from contextlib import suppress
from typing import TYPE_CHECKING, NamedTuple

if TYPE_CHECKING:
    from generator.core.config.settings import Settings

UTF_8 = "utf-8"
UTF_16 = ("utf-16-le", "utf-16-be")
GB18030 = "gb18030"
BIG5 = "cp950"
WINDOWS_1252 = "cp1252"
SHIFT_JIS = "cp932"
MAC_ROMAN = "mac_roman"
# What users call the encodings that Python knows by another name.
NAMES = {BIG5: "Big5", WINDOWS_1252: "Windows-1252", SHIFT_JIS: "Shift JIS", MAC_ROMAN: "Mac Roman"}
# The encodings that only a county with this language expects. Every county may get files in GB18030.
_LANGUAGES = {BIG5: "zh-Hant", WINDOWS_1252: "en"}
# Mac Roman is left out, because the library cannot tell its files from those in Windows-1252.
CODE_PAGES = (GB18030, BIG5, WINDOWS_1252)
# The library itself counts readings as equally likely if their scores are this close.
_TIE = 0.005
_SAMPLE = 100_000
_COMMON_SHARE = 0.8
# An accented letter and its neighbour give one such character in Shift JIS, so two may occur by chance.
_WIDE_WORD = "[\u3040-\u9fff]{3}"


class Decoded(NamedTuple):
    """One reading of a file. The text has no byte order mark."""

    encoding: str
    text: str


def likeliest_encodings(content: bytes, encodings: tuple[str, ...]) -> tuple[str, ...]:
    """Return those of ``encodings`` that the library finds most likely for ``content``."""
    # Imported late, because most files are UTF-8.
    from charset_normalizer import from_bytes

    matches = from_bytes(
        content, cp_isolation=list(encodings), preemptive_behaviour=False, enable_fallback=False
    )
    least_chaos = min((match.chaos for match in matches), default=0)
    best = [codecs.lookup(match.encoding).name for match in matches if match.chaos - least_chaos < _TIE]
    return tuple(name for name in encodings if name in best)


def read_as(content: bytes, *encodings: str) -> tuple[Decoded, ...]:
    """Return the reading of ``content`` in each of the ``encodings`` in which it is valid."""
    valid = []
    for encoding in encodings:
        with suppress(UnicodeDecodeError):
            valid.append(Decoded(encoding, content.decode(encoding)))
    return tuple(valid)


def rival_readings(content: bytes, guess: Decoded) -> tuple[Decoded, ...]:
    """Return the readings in unsupported encodings that are as likely as ``guess``."""
    if guess.encoding == GB18030 and not has_common_characters(guess.text):
        return read_as(content, SHIFT_JIS)
    if guess.encoding != WINDOWS_1252:
        return ()
    rivals = [rival for rival in read_as(content, SHIFT_JIS) if re.search(_WIDE_WORD, rival.text)]
    # A line in UTF-8 has stray capitals too, but is reported at its cell.
    if _has_stray_capital(guess.text) and content.decode(UTF_8, "ignore").isascii():
        rivals += (rival for rival in read_as(content, MAC_ROMAN) if not _has_stray_capital(rival.text))
    return tuple(rivals)


def _has_stray_capital(text: str) -> bool:
    """Return whether a word outside ASCII has small letters, and a capital after its first letter: CafŽ."""
    words = (word for word in re.findall(r"[^\W\d_]+", text[:_SAMPLE]) if not word.isascii())
    return any(word != word.upper() and word[1:] != word[1:].lower() for word in words)


def is_foreign(encoding: str, settings: Settings) -> bool:
    """Return whether none of a county's languages uses ``encoding``, which is then probably a wrong guess."""
    language = _LANGUAGES.get(encoding)
    used = (settings.language, *settings.languages)
    return language is not None and not any(tag.startswith(language) for tag in used)


def has_common_characters(text: str) -> bool:
    """Return whether most characters outside ASCII are in GB 2312, the set for everyday Chinese."""
    sample = text[:_SAMPLE]
    plain = len(sample.encode("ascii", "ignore"))
    # GB 2312 has two bytes for each character.
    common = (len(sample.encode("gb2312", "ignore")) - plain) // 2
    return common >= _COMMON_SHARE * (len(sample) - plain)
