"""Finds the words of one meaning in a text, whatever its language, letter case and spacing."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from functools import cached_property, lru_cache
from pathlib import Path
from typing import cast

from generator.core.config.strict_yaml.yaml_reader import read_any
from generator.read.formats.cells.damaged_text import without_unseen
from generator.read.formats.cells.normalise_label import folded, readable_label
from generator.read.formats.cells.simplified import simplified

FOLDER = Path(__file__).parent
_LETTER = "[a-z]"
# Punctuation ends a clause, except an apostrophe, and a hyphen inside a word.
_CLAUSE_END = re.compile(rf"[^\w\s'-]|(?<!{_LETTER})-|-(?!{_LETTER})", re.IGNORECASE)
_NOT_INSIDE_A_WORD = f"(?!(?<={_LETTER}){_LETTER})"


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
        return next(filter(None, map(self._only_words, clauses_of(text))), "")

    def find_at_edge(self, text: str) -> str:
        """Return the first words with this meaning that begin or end a clause, as in "Roof repair void"."""
        for clause in clauses_of(text):
            for match in self._matches(clause):
                sides = (clause[: match.start()], clause[match.end() :])
                if not all(any(map(str.isalpha, side)) for side in sides):
                    return match[0]
        return ""

    def partition(self, text: str) -> tuple[str, str, str]:
        """Return the text before the first words with this meaning, those words, and the text after them."""
        comparable = _comparable(text)
        match = next(self._matches(comparable), None)
        if match is None:
            return comparable, "", ""
        return comparable[: match.start()], match[0], comparable[match.end() :]

    def without_start(self, text: str) -> str:
        """Return ``text`` from its first letter that is neither in these words nor in a filler."""
        comparable = _comparable(text)
        matches = (*self._matches(comparable), *self._fillers.finditer(comparable))
        known = {position for match in matches for position in range(*match.span())}
        others = (n for n, letter in enumerate(comparable) if letter.isalpha() and n not in known)
        return comparable[next(others, len(comparable)) :]

    def is_all_of(self, text: str) -> bool:
        """Return whether ``text`` has this meaning, and no other words than fillers."""
        return bool(self._only_words(_comparable(text)))

    def candidates(self, texts: Collection[str]) -> set[str]:
        """Return those of ``texts`` in which the other methods may find something.

        This is much faster than they are, and is meant for whole columns.
        """
        column = _squeezed("\n".join(texts))
        by_initial = self._squeezed_phrases
        initials = filter(column.__contains__, by_initial)
        phrases = [phrase for initial in initials for phrase in by_initial[initial] if phrase in column]
        if not phrases:
            return set()
        return {text for text in texts if any(map(_squeezed(text).__contains__, phrases))}

    def removed_from(self, text: str) -> str:
        """Return ``text`` with a space in place of the words with this meaning."""
        return self._words.sub(lambda match: match["exception"] or " ", _comparable(text))

    def split(self, text: str) -> Iterator[tuple[str, str, str]]:
        """Yield each occurrence of the words, between the text before it and the text after it."""
        for match in self._matches(_comparable(text)):
            yield match.string[: match.start()], match[0], match.string[match.end() :]

    def without_exceptions(self, text: str) -> str:
        """Return ``text`` with a space in place of each phrase that only looks as if it had this meaning."""
        return self._words.sub(lambda match: " " if match["exception"] else match[0], _comparable(text))

    def without_fillers(self, text: str) -> str:
        """Return ``text`` with a space in place of each filler."""
        return self._fillers.sub(" ", _comparable(text))

    def has_only_fillers(self, text: str) -> bool:
        """Return whether ``text`` has no other words than fillers."""
        return not self._has_other_words(_comparable(text))

    def value_of(self, words: str) -> str | None:
        """Return the value of ``words`` in a file that gives each phrase one; None if they are not listed."""
        return self._values.get(folded(_comparable(words)).replace("-", ""))

    @cached_property
    def _values(self) -> dict[str, str]:
        lists = (cast("Mapping[str, str]", section["words"]) for section in self.sections.values())
        return {folded(phrase): value for words in lists for phrase, value in words.items()}

    @cached_property
    def sections(self) -> Mapping[str, Mapping[str, Sequence[str]]]:
        """Return the file's lists, by language and by the list's name."""
        text = (FOLDER / f"{self.name}.yaml").read_text(encoding="utf-8")
        return cast("Mapping[str, Mapping[str, Sequence[str]]]", read_any(text).value)

    def _matches(self, comparable: str) -> Iterator[re.Match[str]]:
        return (match for match in self._words.finditer(comparable) if not match["exception"])

    def _only_words(self, comparable: str) -> str:
        """Return the first words with this meaning in a text that has only such words and fillers."""
        matches = (match for match in self._words_or_alone.finditer(comparable) if not match["exception"])
        first = next(matches, None)
        if first is None:
            return ""
        rest = self._words_or_alone.sub(lambda match: match["exception"] or " ", comparable)
        return "" if self._has_other_words(rest) else first[0]

    def _has_other_words(self, text: str) -> bool:
        """Return whether ``text`` has a letter outside the fillers. Figures and punctuation do not count."""
        return any(map(str.isalpha, self._fillers.sub("", text)))

    @cached_property
    def _words(self) -> re.Pattern[str]:
        return self._pattern(self._listed("words"))

    @cached_property
    def _words_or_alone(self) -> re.Pattern[str]:
        return self._pattern(self._listed("words") + self._listed("alone"))

    @cached_property
    def _squeezed_phrases(self) -> dict[str, list[str]]:
        """Return the phrases as ``candidates`` compares them, by their first character."""
        by_initial: dict[str, list[str]] = {}
        for phrase in map(_squeezed, self._listed("words") + self._listed("alone")):
            by_initial.setdefault(phrase[0], []).append(phrase)
        return by_initial

    def _pattern(self, phrases: Iterable[str]) -> re.Pattern[str]:
        # An exception comes first, so that it uses up the word that it contains.
        exceptions = _any_of(self._listed("except"))
        return re.compile(f"(?P<exception>{exceptions})|{_any_of(phrases)}", re.IGNORECASE)

    @cached_property
    def _fillers(self) -> re.Pattern[str]:
        return re.compile(_any_of(self._listed("fillers")), re.IGNORECASE)

    def _listed(self, key: str) -> list[str]:
        return [phrase for section in self.sections.values() for phrase in section.get(key, ())]


def clauses_of(text: str) -> list[str]:
    """Return the parts of ``text`` between its punctuation marks, in the form in which words are returned."""
    return _CLAUSE_END.split(_comparable(text))


@lru_cache(maxsize=1)
def _squeezed(text: str) -> str:
    """Return a text in lower case, with its words joined up. Meanings ask about one column in turn."""
    letters = unicodedata.normalize("NFKC", without_unseen(text)).lower()
    for joiner in " _-":
        letters = letters.replace(joiner, "")
    return simplified(letters).replace("’", "'")


@lru_cache(maxsize=8192)
def _comparable(text: str) -> str:
    return simplified(readable_label(text)).replace("’", "'")


def _any_of(phrases: Iterable[str]) -> str:
    """Return a pattern for any of ``phrases``, which prefers the longest. Without any, it never matches.

    A phrase may be joined up, but is not part of a longer English word.
    """
    longest_first = sorted(map(_comparable, phrases), key=len, reverse=True)
    if not longest_first:
        return "(?!)"
    patterns = ["[ _-]?".join(map(re.escape, phrase.split())) for phrase in longest_first]
    return f"{_NOT_INSIDE_A_WORD}(?:{'|'.join(patterns)}){_NOT_INSIDE_A_WORD}"
