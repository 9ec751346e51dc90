"""Says whether an English word is more often a name or an ordinary word.

The frequency lists of zxcvbn have each word once, in the list where it ranks highest.
"""

from __future__ import annotations

from collections.abc import Mapping
from enum import Enum, auto
from functools import cache


class Usage(Enum):
    """How a word is mostly used."""

    GIVEN_NAME = auto()
    SURNAME = auto()
    ORDINARY = auto()
    # A common password or a rare word, which may be a name or an ordinary word.
    EITHER = auto()
    UNKNOWN = auto()


_LISTS = {
    "male_names": Usage.GIVEN_NAME,
    "female_names": Usage.GIVEN_NAME,
    "surnames": Usage.SURNAME,
    "english_wikipedia": Usage.ORDINARY,
    "us_tv_and_film": Usage.ORDINARY,
    "passwords": Usage.EITHER,
}
_ENDINGS = ("s", "es", "ed", "ing", "er", "ers", "ly")
_INFLECTIONS = ("ed", "ing", "ly")
# Shorter stems occur by chance in names such as "Ahmed" and "Liping".
_SHORTEST_STEM = 4
_ABSTRACT_ENDINGS = ("tion", "sion", "ment", "ness", "ship", "ity", "able", "ive")
_WORD_ENDINGS = (*_ABSTRACT_ENDINGS, "ed", "ing", "al", "ic", "ous")
# Beyond this rank, many of an encyclopaedia's words are surnames.
_COMMON_WORDS = 8_000


def usage_of(word: str) -> Usage:
    """Return how a word in lower case is mostly used."""
    usages = _usages()
    if word in usages:
        return usages[word]
    stems = (word.removesuffix(ending) for ending in _ENDINGS)
    if any(usages.get(stem) is Usage.ORDINARY for stem in stems):
        return Usage.ORDINARY
    return Usage.ORDINARY if word.removesuffix("s").endswith(_ABSTRACT_ENDINGS) else Usage.UNKNOWN


def is_inflected(word: str) -> bool:
    """Return whether a word in lower case is an ordinary word's participle or adverb, such as "unmarked"."""
    stems = [word.removesuffix(ending) for ending in _INFLECTIONS if word.endswith(ending)]
    if not stems or usage_of(word) is not Usage.ORDINARY:
        return False
    stem = stems[0]
    # An ending may drop an "e" or double a consonant.
    spellings = (stem, stem.removeprefix("un"), f"{stem}e", stem[:-1] if stem[-2:-1] == stem[-1:] else stem)
    return any(len(spelling) >= _SHORTEST_STEM and spelling in _usages() for spelling in spellings)


@cache
def _usages() -> Mapping[str, Usage]:
    # The lists are slow to import, and few texts need them.
    from zxcvbn.frequency_lists import FREQUENCY_LISTS

    usages: dict[str, Usage] = {}
    for name, usage in _LISTS.items():
        usages.update(dict.fromkeys(FREQUENCY_LISTS[name], usage))
    for word in FREQUENCY_LISTS["english_wikipedia"][_COMMON_WORDS:]:
        if not word.removesuffix("s").endswith(_WORD_ENDINGS):
            usages[word] = Usage.EITHER
    return usages
