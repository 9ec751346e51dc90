"""How version 0.8 read a file that is neither UTF-8 nor UTF-16. Do not change it: published files rely on it.

That version corrected the library's guess, and gave the library only the lines outside ASCII.
"""

from __future__ import annotations

from functools import lru_cache

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.text_encodings import (
    BIG5,
    CODE_PAGES,
    GB18030,
    UTF_8,
    WINDOWS_1252,
    Decoded,
    has_common_characters,
    likeliest_encodings,
    read_as,
)

# Fewer common Chinese characters than this may be the bytes of another encoding, by chance.
_FEWEST_CHINESE = 4
_CHINESE = lazy_regex("[\u4e00-\u9fff]")
_CHINESE_WORD = lazy_regex("[\u4e00-\u9fff]{2}")
_CHINESE_OR_FULL_WIDTH = lazy_regex("[\u3000-\uffee]")


def published_reading(content: bytes) -> Decoded | None:
    """Return the reading with which a file may have been published; None if no release accepted the file."""
    possible = earlier_readings(content)
    if len(possible) == 1:
        return possible[0]
    return next(filter(_is_common_gb18030, possible), None)


# The reader, the privacy scan and the masking each decode the same file.
@lru_cache(maxsize=4)
def earlier_readings(content: bytes) -> tuple[Decoded, ...]:
    """Return the equally likely readings of a file; none if it is damaged or mixes encodings."""
    lines = [line for line in content.splitlines(keepends=True) if not line.isascii()]
    if any(map(_is_chinese_in_utf8, lines)):
        return ()
    common = tuple(filter(_is_common_gb18030, read_as(content, GB18030)))
    if common and len(_CHINESE.findall(common[0].text)) >= _FEWEST_CHINESE:
        return common
    encodings = likeliest_encodings(b"".join(lines), CODE_PAGES)
    guessed = read_as(content, *encodings)
    # Nearly all bytes are valid Windows-1252, including those of a damaged UTF-8 file and of Big5.
    if encodings == (WINDOWS_1252,):
        if not common and not content.decode(UTF_8, "ignore").isascii():
            return ()
        guessed += tuple(big5 for big5 in read_as(content, BIG5) if _CHINESE_WORD.search(big5.text))
    return tuple(dict.fromkeys((*common, *guessed)))


def _is_common_gb18030(reading: Decoded) -> bool:
    return reading.encoding == GB18030 and has_common_characters(reading.text)


def _is_chinese_in_utf8(line: bytes) -> bool:
    return any(_CHINESE_OR_FULL_WIDTH.search(reading.text) for reading in read_as(line, UTF_8))
