"""Explains why a file has no single reading, without quoting a personal value.

A *reading* is the text that one encoding gives; see ``decode_text``.
"""

from __future__ import annotations

import codecs
import re
from collections.abc import Sequence
from itertools import takewhile
from typing import NamedTuple

from generator.core.language import _, join_texts
from generator.read.formats.decode_text import GB18030, NAMES, UTF_8, Decoded, readings

# A shorter word may be the beginning of a name, as "Ren" is of "René".
_LAST_WORD = re.compile(r"\b[A-Za-z]{4,20}\Z")
_CHARACTER = re.compile(r".(?:s\b)?", re.DOTALL)
_LONGEST_WORD = 21
# Beyond this rank, many of an encyclopaedia's words are surnames.
_COMMON_WORDS = 8_000


class EncodingDoubt(NamedTuple):
    """The line, from 1, that shows the problem, and the words for the ``why`` of its finding."""

    line: int
    why: str


def encoding_doubt(content: bytes) -> EncodingDoubt:
    """Return what is wrong with a file that has no reading, or several."""
    if tied := readings(content):
        return _tie(tied)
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


def _tie(tied: Sequence[Decoded]) -> EncodingDoubt:
    """Quote the first character on which the readings differ, after the word that it ends if that is safe."""
    columns = zip(*(reading.text for reading in tied), strict=False)
    shared = "".join(column[0] for column in takewhile(lambda column: len(set(column)) == 1, columns))
    start = _ordinary_last_word(shared)
    quotations = []
    for reading in tied:
        character = _CHARACTER.match(reading.text, len(shared))
        text = start + (character[0] if character else "")
        encoding = NAMES.get(reading.encoding, reading.encoding.upper())
        quotations.append(_("“{text}” in {encoding}").format(text=text, encoding=encoding))
    why = _("the same bytes read {readings}").format(readings=join_texts(_(", or "), quotations))
    return EncodingDoubt(shared.count("\n") + 1, why)


def _ordinary_last_word(text: str) -> str:
    """Return the word with which ``text`` ends if it is a common English word; "" if it may be a name."""
    word = _LAST_WORD.search(text[-_LONGEST_WORD:])
    if word is None:
        return ""
    # The lists are slow to import. A word that is more often a name is in another list.
    from zxcvbn.frequency_lists import FREQUENCY_LISTS

    return word[0] if word[0].lower() in FREQUENCY_LISTS["english_wikipedia"][:_COMMON_WORDS] else ""
