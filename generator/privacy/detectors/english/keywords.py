"""Finds the English words for an illness, for poverty relief and for being a child.

``listed("groups")`` and the like are sections of ``words.txt``.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from typing import NamedTuple

from generator.privacy.detectors.english.words import Word, distinct_words, is_listed, listed
from generator.privacy.leaks import NAMED_KINDS

# The section of phrases that contain a keyword but are not sensitive. The longest matching phrase wins.
_HARMLESS = "harmless"
# In a listed phrase, this stands for any age below 18.
_AGE = "<age>"
_ADULT = 18
# A noun this many words after a keyword may still be the noun that the keyword describes.
_NOUN_DISTANCE = 2
_PREPOSITIONS = frozenset(("with", "in", "on", "of", "about", "and"))


class Keyword(NamedTuple):
    """A phrase of ``kind``, from the word at ``first`` up to the word at ``stop``, which is not part of it.

    ``is_of_group`` means that it describes several people, as in "disabled residents".
    """

    kind: str
    first: int
    stop: int
    is_of_group: bool = False


class _Phrase(NamedTuple):
    kind: str
    words: tuple[str, ...]


def may_have_keyword(text: str) -> bool:
    """Return whether a text, even a whole file, has all the words of some keyword."""
    words = distinct_words(text)
    if not words:
        return False
    required = _required_words()
    for word in required.keys() & words:
        if any(others <= words for others in required[word]):
            return True
    return _ending_pattern().search(" ".join(words)) is not None


def keywords_in(words: Sequence[Word]) -> Iterator[Keyword]:
    """Yield every keyword, whatever it describes."""
    index = 0
    while index < len(words):
        phrase = _phrase_at(words, index)
        if phrase is None:
            index += 1
            continue
        stop = index + len(phrase.words)
        if phrase.kind != _HARMLESS:
            yield Keyword(phrase.kind, index, stop)
        index = stop


def personal_keywords(words: Sequence[Word], keywords: Sequence[Keyword]) -> Iterator[Keyword]:
    """Yield those of the ``keywords`` that may describe people, and not a ramp, a lecture or a pig."""
    for keyword in keywords:
        nouns = list(_nouns_after(words, keyword.stop))
        subject = _subject_before(words, keyword.first)
        if any(is_listed(noun, "programmes") for noun in nouns):
            continue
        if any(is_listed(noun, "other subjects") for noun in (subject, *nouns[:1])):
            continue
        described = (subject, words[keyword.stop - 1].text, *nouns)
        yield keyword._replace(is_of_group=not listed("groups").isdisjoint(described))


def _nouns_after(words: Sequence[Word], stop: int) -> Iterator[str]:
    """Yield the words that continue the noun phrase of a keyword."""
    for word in words[stop : stop + _NOUN_DISTANCE]:
        if not word.is_joined or word.text in listed("fillers") or word.text in listed("links"):
            return
        yield word.text


def _subject_before(words: Sequence[Word], first: int) -> str:
    """Return the word before a keyword, or before its preposition: "people" in "people with cancer"."""
    if not words[first].is_joined:
        return ""
    before = words[first - 1]
    if before.text in _PREPOSITIONS and before.is_joined:
        return words[first - 2].text
    return before.text


def _phrase_at(words: Sequence[Word], index: int) -> _Phrase | None:
    """Return the longest phrase that begins at a word."""
    text = words[index].text
    phrases = _phrases()
    candidates = [*phrases.get(text, ()), *phrases.get(text.removesuffix("s"), ())]
    if _is_age(words, index):
        candidates += phrases[_AGE]
    matching = [phrase for phrase in candidates if _matches(phrase, words, index)]
    if matching:
        return max(matching, key=lambda phrase: len(phrase.words))
    for ending, kind in _endings().items():
        if text.endswith(ending):
            return _Phrase(kind, (text,))
    return None


def _matches(phrase: _Phrase, words: Sequence[Word], first: int) -> bool:
    last = first + len(phrase.words) - 1
    if last >= len(words):
        return False
    for index, wanted in enumerate(phrase.words, first):
        word = words[index]
        if index > first and not word.is_joined:
            return False
        if wanted == _AGE:
            is_same = _is_age(words, index)
        else:
            is_same = word.text == wanted or (index == last and word.text == f"{wanted}s")
        if not is_same:
            return False
    return True


def _is_age(words: Sequence[Word], index: int) -> bool:
    """Return whether a word is a child's age, and not the end of "sixty-five"."""
    word = words[index]
    if word.text.isdigit():
        return len(word.text) <= 2 and int(word.text) < _ADULT
    is_ending = word.is_joined and words[index - 1].text.endswith("ty")
    return word.text in listed("numbers") and not is_ending


def _entries() -> Iterator[_Phrase]:
    for kind in (_HARMLESS, *NAMED_KINDS):
        for entry in sorted(listed(kind)):
            yield _Phrase(kind, tuple(entry.split()))


@cache
def _phrases() -> Mapping[str, Sequence[_Phrase]]:
    """Return the phrases by their first word."""
    phrases: dict[str, list[_Phrase]] = {}
    for phrase in _entries():
        phrases.setdefault(phrase.words[0], []).append(phrase)
    return phrases


@cache
def _endings() -> Mapping[str, str]:
    """Return the kind of each ending that makes any word a keyword."""
    return {entry[1:]: kind for kind in NAMED_KINDS for entry in sorted(listed(kind)) if entry[0] == "*"}


@cache
def _ending_pattern() -> re.Pattern[str]:
    return re.compile(rf"(?:{'|'.join(_endings())})\b")


@cache
def _required_words() -> Mapping[str, Sequence[frozenset[str]]]:
    """Return the other words of each keyword, under its last word and under the plural of that."""
    required: dict[str, list[frozenset[str]]] = {}
    for kind in NAMED_KINDS:
        for entry in listed(kind):
            words = list(filter(str.isalpha, entry.split()))
            for last in words[-1:]:
                others = frozenset(words[:-1])
                required.setdefault(last, []).append(others)
                required.setdefault(f"{last}s", []).append(others)
    return required
