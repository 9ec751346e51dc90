"""Finds the words of one meaning in a text, whatever its language, letter case and spacing."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cached_property, lru_cache
from pathlib import Path
from typing import cast

from generator.core.config.strict_yaml.yaml_reader import read_any
from generator.read.formats.cells.normalise_label import readable_label
from generator.read.formats.cells.simplified import simplified

FOLDER = Path(__file__).parent
_LETTER = "[a-z]"
# Punctuation ends a clause, except an apostrophe, and a hyphen inside a word.
_CLAUSE_END = re.compile(rf"[^\w\s'-]|(?<!{_LETTER})-|-(?!{_LETTER})", re.IGNORECASE)


class MeaningWords:
    """The words in the file ``name``.yaml, which is read at the first use.

    Pass a text with its spaces, because an English word matches only whole. Each method that returns words
    returns them as the text has them, or "" if there are none.
    """

    def __init__(self, name: str) -> None:
        self.name = name

    def find(self, text: str) -> str:
        """Return the first words with this meaning, wherever they are in ``text``."""
        return next((match[0] for match in self._matches(_comparable(text))), "")

    def find_at_start(self, text: str) -> str:
        """Return the words with this meaning with which ``text`` begins, after any fillers."""
        comparable = _comparable(text)
        match = next(self._matches(comparable), None)
        if match is None or self._has_other_words(comparable[: match.start()]):
            return ""
        return match[0]

    def find_clause(self, text: str) -> str:
        """Return the words of the first clause that says nothing else, as in "Roof repair (void)"."""
        if not self.find(text):
            return ""
        clauses = _CLAUSE_END.split(_comparable(text))
        return next((self.find(clause) for clause in clauses if self.is_all_of(clause)), "")

    def is_all_of(self, text: str) -> bool:
        """Return whether ``text`` has this meaning, and no other words than fillers."""
        return bool(self.find(text)) and not self._has_other_words(self.removed_from(text))

    def removed_from(self, text: str) -> str:
        """Return ``text`` with a space in place of the words with this meaning."""
        return self._words.sub(lambda match: match["exception"] or " ", _comparable(text))

    @cached_property
    def sections(self) -> Mapping[str, Mapping[str, Sequence[str]]]:
        """Return the file's lists, by language and by the list's name."""
        text = (FOLDER / f"{self.name}.yaml").read_text(encoding="utf-8")
        return cast("Mapping[str, Mapping[str, Sequence[str]]]", read_any(text).value)

    def _matches(self, comparable: str) -> Iterator[re.Match[str]]:
        return (match for match in self._words.finditer(comparable) if not match["exception"])

    def _has_other_words(self, text: str) -> bool:
        """Return whether ``text`` has a letter outside the fillers. Figures and punctuation do not count."""
        return any(map(str.isalpha, self._fillers.sub("", text)))

    @cached_property
    def _words(self) -> re.Pattern[str]:
        # An exception comes first, so that it uses up the word that it contains.
        exceptions = _any_of(self._listed("except"))
        words = _any_of(self._listed("words"))
        return re.compile(f"(?P<exception>{exceptions})|{words}", re.IGNORECASE)

    @cached_property
    def _fillers(self) -> re.Pattern[str]:
        return re.compile(_any_of(self._listed("fillers")), re.IGNORECASE)

    def _listed(self, key: str) -> list[str]:
        return [phrase for section in self.sections.values() for phrase in section.get(key, ())]


@lru_cache(maxsize=8192)
def _comparable(text: str) -> str:
    return simplified(readable_label(text)).replace("’", "'")


def _any_of(phrases: Iterable[str]) -> str:
    """Return a pattern for any of ``phrases``, which prefers the longest. Without any, it never matches."""
    longest_first = sorted(map(_comparable, phrases), key=len, reverse=True)
    return "|".join(map(_pattern_of, longest_first)) or "(?!)"


def _pattern_of(phrase: str) -> str:
    """Return a pattern for a phrase, which may be joined up, but is not part of a longer English word."""
    pattern = "[ _-]?".join(map(re.escape, phrase.split()))
    if _is_latin_letter(phrase[0]):
        pattern = f"(?<!{_LETTER}){pattern}"
    if _is_latin_letter(phrase[-1]):
        pattern = f"{pattern}(?!{_LETTER})"
    return pattern


def _is_latin_letter(character: str) -> bool:
    return character.isascii() and character.isalpha()
