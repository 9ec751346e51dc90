"""Lets the author of a Windows-1252 file check its encoding, which the bytes cannot tell from Mac Roman."""

from __future__ import annotations

from collections.abc import Iterator

from generator.core.language import _
from generator.core.values.resource import Resource
from generator.read.formats.text_encodings import WINDOWS_1252


def encoding_note(resource: Resource, *, quotes_word: bool = True) -> str:
    """Return the sentence for a masked record in Windows-1252; "" for any other encoding.

    Of a list of persons, and without ``quotes_word``, one character is quoted instead of a word.
    """
    if resource.encoding != WINDOWS_1252:
        return ""
    word = next(_words_outside_ascii(resource), "")
    if not word:
        return _("Read as Windows-1252.")
    if resource.item.is_private or not quotes_word:
        word = next(character for character in word if not character.isascii())
    return _("Read as Windows-1252. If “{word}” is not what you wrote, save the file as “CSV UTF-8”.").format(
        word=word
    )


def _words_outside_ascii(resource: Resource) -> Iterator[str]:
    """Yield the words of cells that depend on the encoding. Masks and standard words are Chinese."""
    for table in (resource.table, *resource.parts.values()):
        for cells in table.texts.values():
            for word in " ".join(cells).split():
                if not word.isascii() and _is_western(word):
                    yield word


def _is_western(word: str) -> bool:
    return len(word.encode(WINDOWS_1252, "ignore")) == len(word)
