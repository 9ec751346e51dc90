"""Names the columns and choices in a finding as an English file spells them.

Checks use the schema's Chinese names. A reworded finding keeps those in ``place.column`` and in its Chinese
text, and so equals the original: only its ``place.heading`` and its translations differ.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import replace
from typing import Any

from generator.core.language.translate import (
    FormattedMessage,
    JoinedMessage,
    LazyText,
    SubstitutedMessage,
)
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.english_names import english_columns, english_names, offered_choice
from generator.core.values.finding import Finding
from generator.core.values.item import Field, TableSchema
from generator.read.formats.cells.normalise_label import listed_word

_PLAIN_WORDS = lazy_regex(r"[A-Za-z_ .'/#-]{1,40}")
# The placeholders that already quote the file, and those for a type ("a date") and for changed balances.
_NOT_NAMES = ("value", "text", "typed", "expected", "change")


class FileWords:
    """The spellings that one file has for the names of a ``schema`` and of a document's ``parts``."""

    def __init__(self, schema: TableSchema, parts: Mapping[str, TableSchema]) -> None:
        self._standard = _english_words(schema, parts)
        # A document's keys are matched whether their words are joined by spaces or by underscores.
        self._accepts_spaces = bool(parts)
        self._written: dict[str, str] = {}
        self._has_chinese_heading = False

    def add_heading(self, name: str, heading: str) -> None:
        """Note a heading or key that was matched to the column or list ``name``."""
        if all(letter.isascii() for letter in heading if letter.isalpha()):
            self._add(name, heading)
        else:
            self._has_chinese_heading = True

    def add_cells(self, field: Field, cells: Iterable[str]) -> None:
        """Note how ``cells`` spell the choices of their column."""
        if "enum" in field.constraints:
            for cell in dict.fromkeys(filter(str.isascii, cells)):
                self._add(listed_word(cell, field), cell)

    def _add(self, name: str, spelling: str) -> None:
        # Matching may ignore what is in brackets, so that part can be anything, even personal data.
        matched = spelling.partition("(")[0].strip()
        if name and _PLAIN_WORDS.fullmatch(matched):
            self._written.setdefault(name, matched)

    @property
    def is_empty(self) -> bool:
        """Return whether no English spelling has been noted."""
        return not self._written

    def reword(self, finding: Finding) -> Finding:
        """Return ``finding`` in the file's words. What an English file lacks gets its English name."""
        words = self._written if self._has_chinese_heading else self._unwritten() | self._written
        return replace(
            finding,
            place=replace(finding.place, heading=self._written.get(finding.place.column or "", "")),
            message=self._text(finding.message, words),
            hint=self._text(finding.hint, words),
            facts=self._facts(finding.facts, words),
        )

    def _unwritten(self) -> dict[str, str]:
        """Return the standard names, with underscores only if the file needs or uses them."""
        if not self._accepts_spaces or any("_" in word for word in self._written.values()):
            return self._standard
        return {name: word.replace("_", " ") for name, word in self._standard.items()}

    def _text(self, text: Any, words: Mapping[str, str]) -> Any:
        if not isinstance(text, str) or isinstance(text, SubstitutedMessage):
            return text
        if isinstance(text, FormattedMessage):
            if "--" in text.message:
                # A command's options take the standard names, whatever the file calls its columns.
                words = {name: self._standard.get(name, name) for name in words}
            return FormattedMessage(text.message, self._facts(text.facts, words), str(text))
        if isinstance(text, JoinedMessage):
            return JoinedMessage(text.mark, [self._text(part, words) for part in text.parts], str(text))
        names = [text] if text in words else re.split("[、，,]", text)
        if not all(name in words for name in names):
            return text
        separator = ", " if "、" in text else ","
        return SubstitutedMessage("", [separator.join(words[name] for name in names)], str(text))

    def _facts(self, facts: Mapping[str, object], words: Mapping[str, str]) -> dict[str, object]:
        reworded = {
            name: fact if name in _NOT_NAMES else self._text(fact, words) for name, fact in facts.items()
        }
        clause = facts.get("example")
        if isinstance(clause, FormattedMessage) and not self._has_chinese_heading:
            example = self._text(clause.facts.get("example", ""), words)
            # The schema's Chinese example of a name or a description does not help with an English file.
            if not isinstance(example, LazyText) and not str(example).isascii():
                reworded["example"] = SubstitutedMessage("", [""], str(clause))
        return reworded


def _english_words(schema: TableSchema, parts: Mapping[str, TableSchema]) -> dict[str, str]:
    """Return the standard English name of each choice, list and column that has one."""
    schemas = (*parts.values(), schema)
    fields = (field for part_schema in schemas for field in part_schema.fields)
    choices = (str(word) for field in fields for word in (*field.constraints.get("enum", ()), *field.words))
    words = {word: offered_choice(word) for word in choices} | english_names(parts)
    for part_schema in schemas:
        words |= english_columns(part_schema)
    return {word: english for word, english in words.items() if english != word}
