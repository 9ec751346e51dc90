"""Explains why the encoding of a file is refused, without quoting its text.

A *reading* is the text that one encoding gives; see ``decode_text``.
"""

from __future__ import annotations

import codecs
from typing import NamedTuple

from generator.core.language import _, join_texts
from generator.read.formats.decode_text import readings
from generator.read.formats.text_encodings import GB18030, NAMES, UTF_8


class EncodingDoubt(NamedTuple):
    """The line, from 1, that shows the problem, and the words for the ``why`` of its finding."""

    line: int
    why: str


def encoding_doubt(content: bytes) -> EncodingDoubt:
    """Return what is wrong with a file that has no reading, several, or one that the county does not use."""
    names = [NAMES.get(encoding, encoding.upper()) for encoding, _text in readings(content)]
    if len(names) == 1:
        why = _("it looks like {encoding}, which none of the county's languages uses")
        return EncodingDoubt(_first_invalid_line(content, "ascii"), why.format(encoding=names[0]))
    if names:
        why = _("it may be {encodings}").format(encodings=join_texts(_(" or "), names))
        return EncodingDoubt(_first_invalid_line(content, "ascii"), why)
    why = _("the file is damaged, mixes several encodings, or has one that is not supported")
    is_utf16 = content.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE))
    encodings = ("utf-16",) if is_utf16 else (UTF_8, GB18030)
    return EncodingDoubt(max(_first_invalid_line(content, encoding) for encoding in encodings), why)


def _first_invalid_line(content: bytes, encoding: str) -> int:
    try:
        content.decode(encoding)
    except UnicodeDecodeError as error:
        return content[: error.start].decode(encoding, "ignore").count("\n") + 1
    return 1
