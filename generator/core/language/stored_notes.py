"""Finds the message behind a stored note, so that the note can be shown in the reader's language.

Commits and question logs store only Chinese text. Nothing is decided from the message that is found here.

A "fact" is the value of a message's placeholder; see ``translate``. A "reading" is one way to match a text.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping

from generator.core.language.languages import EXTRA_FACTS, Language
from generator.core.language.translate import (
    FormattedMessage,
    JoinedMessage,
    LazyMessage,
    current_language,
    lazy_term,
    user_language,
)

_PLACEHOLDER = re.compile(r"\{(\w+)\}")
_CHINESE = re.compile(r"[\u3001-\u9fff\uff01-\uff5e]")
_LIST_MARK = "、"
# The marks that join the parts of a note, the widest first.
_MARKS = ("。", "；", "，", _LIST_MARK, " ")


def translatable_note(note: str, cells: Mapping[str, str] | None = None) -> str:
    """Return the same text as a lazy message, or as it is unless every part of it is recognised.

    The translation shows ``cells`` where the note has a column's name in braces. Cells are never translated.
    """
    language = current_language() or user_language()
    if language is None:
        return note
    return _NoteReader(note, language, cells or {}).read(note) or note


class _NoteReader:
    """Matches the parts of one note with the messages whose words all appear in that note."""

    def __init__(self, note: str, language: Language, cells: Mapping[str, str]) -> None:
        self._language = language
        self._known: dict[str, str | None] = {f"{{{name}}}": cell for name, cell in cells.items()}
        messages = (message for message in language.messages if "{" in message and message not in EXTRA_FACTS)
        likely = [message for message in messages if all(words in note for words in _fixed_words(message))]
        # A list would otherwise be read as a numbered heading, which has the same mark in Chinese.
        likely = [message for message in likely if _fixed_words(message) != ["", _LIST_MARK, ""]]
        self._messages = sorted(likely, key=lambda message: len("".join(_fixed_words(message))), reverse=True)

    def read(self, text: str) -> str | None:
        """Return a part of the note as a lazy message, or None if it is not recognised."""
        if text not in self._known:
            # A message may have the whole text as its one fact, which must not be read again.
            self._known[text] = None
            self._known[text] = next(self._readings(text), None)
        return self._known[text]

    def _readings(self, text: str) -> Iterator[str]:
        if not _CHINESE.search(text):
            yield text
        if text in self._language.terms:
            yield lazy_term(text)
        if text in self._language.messages:
            yield LazyMessage(text)
        for message in self._messages:
            if facts := self._facts(message, text):
                template = LazyMessage(message)
                count = str(facts.get("count", ""))
                template.number = int(count) if count.isdecimal() else None
                yield FormattedMessage(template, facts, text)
        for mark in filter(text.__contains__, _MARKS):
            parts = [self.read(part) for part in text.split(mark)]
            if None not in parts:
                yield JoinedMessage(mark, [part or "" for part in parts], text)

    def _facts(self, message: str, text: str) -> dict[str, object]:
        words = _fixed_words(message)
        # Two placeholders side by side could be divided anywhere.
        if not all(words[1:-1]):
            return {}
        match = re.fullmatch("(.*?)".join(map(re.escape, words)), text)
        if match is None:
            return {}
        values = [self.read(value) for value in match.groups()]
        return {} if None in values else dict(zip(_PLACEHOLDER.findall(message), values, strict=True))


def _fixed_words(message: str) -> list[str]:
    return _PLACEHOLDER.split(message)[::2]
