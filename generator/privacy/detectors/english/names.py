"""Finds people's names in English text, and distinguishes them from places, firms and words in title case.

``listed("given names")`` and the like are sections of ``words.txt``. ``usage_of`` says whether the
dictionary knows a word as an ordinary word, a surname or a given name.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import cache
from typing import NamedTuple

from generator.core.names.english_dictionary import Usage, usage_of
from generator.core.system.lazy_regex import lazy_regex
from generator.privacy.detectors.english.keywords import Keyword
from generator.privacy.detectors.english.words import Word, is_listed, listed

# One or two syllables of pinyin, each an optional initial and a final.
_PINYIN = lazy_regex(
    "(?:(?:[zcs]h|[bpmfdtnlgkhjqxrzcsyw])?"
    "(?:iang|iong|uang|ang|eng|ing|ong|iao|ian|uai|uan|ai|ei|ao|ou|an|en|er|ia|ie|iu|in|ua|uo|ui|un|ue|[aoeiu]))"
    "{1,2}"
)
_NOT_NAMES = (
    *("ordinary", "fillers", "links", "pronouns", "honorifics", "offices", "auxiliaries", "passives"),
    *("organisations", "places", "groups", "programmes", "receiving", "dwellings"),
)
_FAMILY = ("family", "household")
# No firm has more words than this between its founder's name and the word that says what it is.
_ORGANISATION_DISTANCE = 4


class Name(NamedTuple):
    """A name, from the word at ``first`` up to the word at ``stop``, which is not part of it."""

    first: int
    stop: int


def names_in(words: Sequence[Word], keywords: Sequence[Keyword]) -> list[Name]:
    """Return the names of people. A name never overlaps one of the ``keywords``."""
    return list(_NameFinder(words, keywords).names())


class _NameFinder:
    def __init__(self, words: Sequence[Word], keywords: Sequence[Keyword]) -> None:
        self._words = words
        self._in_keywords = {index for keyword in keywords for index in range(keyword.first, keyword.stop)}

    def names(self) -> Iterator[Name]:
        index = 0
        while index < len(self._words):
            stop = self._end_of_name(index)
            if stop > index and not self._is_of_place_or_firm(index, stop):
                yield Name(index, stop)
            index = max(stop, index + 1)

    def _end_of_name(self, first: int) -> int:
        """Return the index after the name that begins at ``first``; ``first`` itself if none does."""
        word = self._words[first]
        if first in self._in_keywords or word.text[0].isdigit():
            return first
        if not word.is_capitalised:
            return self._end_of_uncapitalised_name(first)
        second = self._next_part(first)
        if second is not None and self._is_full_name(first, second):
            return self._end_of_further_parts(second)
        if self._is_name_alone(first):
            return self._end_of_further_parts(first)
        return first

    def _end_of_uncapitalised_name(self, first: int) -> int:
        """Without capitals to go by, a name needs a listed first part, and a second that is not a word."""
        text = self._words[first].text
        is_given = text in listed("given names")
        if not (is_given or text in listed("leading surnames")) or not self._is_continued(first):
            return first
        second = self._words[first + 1].text
        if second in _ordinary_words() or not second.isalpha():
            return first
        if is_given:
            is_name = usage_of(second) in (Usage.SURNAME, Usage.GIVEN_NAME, Usage.UNKNOWN)
        else:
            # The folder of a village is pinyin too, but it has hyphens instead of spaces.
            is_spaced = self._words[first + 1].gap == " "
            is_name = is_spaced and _is_pinyin_name(second) and usage_of(text) is not Usage.ORDINARY
        return first + 2 if is_name else first

    def _is_continued(self, index: int) -> bool:
        """Return whether the next word may belong to the same name."""
        following = index + 1
        if (
            following == len(self._words)
            or following in self._in_keywords
            or self._words[index].is_possessive
        ):
            return False
        word = self._words[following]
        return word.is_joined or (len(self._words[index].text) == 1 and word.gap in (".", ". "))

    def _next_part(self, index: int) -> int | None:
        """Return the index of the next part of a name, which may follow a particle such as "van"."""
        for following in range(index + 1, index + 4):
            if not self._is_continued(following - 1):
                return None
            word = self._words[following]
            if word.is_capitalised:
                return following
            if word.text not in listed("particles"):
                # Some write the surname in capitals.
                is_capitals = word.text.isalpha() and word.is_in_capitals
                return following if is_capitals and self._words[index].text in listed("given names") else None
        return None

    def _is_full_name(self, first: int, second: int) -> bool:
        first_word = self._words[first].text
        second_word = self._words[second].text
        if self._is_initial(second):
            return first_word in listed("given names") or first_word in listed("doubtful given names")
        if first_word in listed("leading surnames") and _is_pinyin_name(second_word):
            return True
        if first_word in listed("given names"):
            return second_word not in _ordinary_words() or second_word in listed("places or surnames")
        if second_word in listed("places or surnames"):
            is_surname = second_word not in listed("streets") and usage_of(second_word) is Usage.SURNAME
            return is_surname and first_word in listed("doubtful given names")
        if second_word in _ordinary_words():
            return False
        if first_word in listed("doubtful given names") or self._is_initial(first):
            return usage_of(second_word) is not Usage.ORDINARY
        if first_word in _ordinary_words() or len(first_word) == 1:
            return False
        if second_word in listed("leading surnames") and _is_pinyin_name(first_word):
            return True
        may_begin = first_word in listed("leading surnames") or usage_of(first_word) in (
            Usage.GIVEN_NAME,
            Usage.UNKNOWN,
        )
        return may_begin and usage_of(second_word) is not Usage.ORDINARY

    def _is_initial(self, index: int) -> bool:
        if len(self._words[index].text) > 1:
            return False
        return index + 1 == len(self._words) or self._words[index + 1].gap.startswith(".")

    def _is_name_alone(self, index: int) -> bool:
        """Return whether one capitalised word is a name: "Mrs Patel", "Emma" or "the Okafor family"."""
        word = self._words[index]
        if word.text in listed("given names") or self._has_honorific(index):
            return True
        if word.text in _ordinary_words():
            return False
        if self._is_family(index + 1):
            is_after_article = self._word_before(index) == "the"
            usage = usage_of(word.text)
            return usage is Usage.SURNAME or (is_after_article and usage is not Usage.ORDINARY)
        return word.is_possessive and usage_of(word.text) in (Usage.SURNAME, Usage.GIVEN_NAME)

    def _end_of_further_parts(self, last: int) -> int:
        while (following := self._next_part(last)) is not None:
            text = self._words[following].text
            if text in _ordinary_words() or text in listed("streets"):
                break
            is_surname_due = len(self._words[last].text) == 1 or self._words[following].gap == "-"
            if not is_surname_due and usage_of(text) is Usage.ORDINARY:
                break
            last = following
        return last + 1

    def _is_of_place_or_firm(self, first: int, stop: int) -> bool:
        if self._has_honorific(first) or self._is_family(stop):
            return False
        last = self._words[stop - 1]
        if self._word_before(first) in listed("before places") and not last.is_possessive:
            return True
        if last.text in listed("streets") and last.text not in listed("places or surnames"):
            return True
        return self._is_before_place_or_firm(stop)

    def _is_before_place_or_firm(self, stop: int) -> bool:
        """Return whether the name goes on, as in "John Baker Road" or "Peter Vance & Sons"."""
        for index, word in enumerate(self._words[stop : stop + _ORGANISATION_DISTANCE], stop):
            if not word.is_joined and word.gap.strip() != "&":
                return False
            is_direct = index == stop and not self._words[stop - 1].is_possessive
            if is_direct and word.text in listed("places"):
                return True
            if word.text == "and" and index == stop:
                continue
            if not word.is_capitalised and not word.is_in_capitals:
                return False
            if word.text in listed("fillers") or word.text in listed("given names"):
                return False
            if is_direct and (word.text in listed("streets") or word.text in listed("places or surnames")):
                return True
            is_numbered = index + 1 < len(self._words) and self._words[index + 1].text.isdigit()
            if word.text in listed("organisations") and index not in self._in_keywords and not is_numbered:
                return True
        return False

    def _has_honorific(self, index: int) -> bool:
        if index == 0 or self._words[index].gap not in (" ", ".", ". ", "_", "-"):
            return False
        return self._words[index - 1].text in listed("honorifics")

    def _is_family(self, index: int) -> bool:
        return (
            index < len(self._words) and self._words[index].is_joined and self._words[index].text in _FAMILY
        )

    def _word_before(self, index: int) -> str:
        word = self._words[index]
        before = self._words[index - 1].text if index else ""
        if word.is_joined:
            return before
        return before if before == "st" and word.gap == ". " else ""


def _is_pinyin_name(text: str) -> bool:
    """Return whether a word is one or two syllables of pinyin, and not an English word such as "manage"."""
    if not _PINYIN.fullmatch(text) or text in _ordinary_words() or is_listed(text, "acts"):
        return False
    # The dictionary has single syllables from names, and takes them for words.
    return len(text) <= 4 or usage_of(text) is not Usage.ORDINARY


@cache
def _ordinary_words() -> frozenset[str]:
    words = frozenset().union(*map(listed, _NOT_NAMES))
    return words - listed("leading surnames")
