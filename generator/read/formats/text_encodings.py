"""The encodings that a file may have, and the one call of charset-normalizer, which guesses among them.

A *reading* is the text that one encoding gives. A new version of the library may guess differently, so the
tests score it on a seeded corpus.
"""

from __future__ import annotations

import codecs
from contextlib import suppress
from typing import TYPE_CHECKING, NamedTuple

if TYPE_CHECKING:
    from generator.core.config.settings import Settings

UTF_8 = "utf-8"
UTF_16 = ("utf-16-le", "utf-16-be")
GB18030 = "gb18030"
BIG5 = "cp950"
WINDOWS_1252 = "cp1252"
# What users call the encodings that Python knows by a number.
NAMES = {BIG5: "Big5", WINDOWS_1252: "Windows-1252"}
# The encodings that only a county with this language expects. Every county may get files in GB18030.
_LANGUAGES = {BIG5: "zh-Hant", WINDOWS_1252: "en"}
# Mac Roman is left out, because its files cannot be told from those in Windows-1252.
CODE_PAGES = (GB18030, BIG5, WINDOWS_1252)
# The library itself counts readings as equally likely if their scores are this close.
_TIE = 0.005
_SAMPLE = 100_000
_COMMON_SHARE = 0.8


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
