"""Suggests a category from the whole words of a description in a language that separates its words."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterator, Mapping
from functools import cache, lru_cache
from itertools import pairwise
from pathlib import Path
from typing import Any, NamedTuple, cast

from generator.core.config.strict_yaml.yaml_reader import read_any
from generator.core.values.item import DisclosureItem
from generator.core.values.per_village import per_village

Phrase = tuple[str, ...]
_IDEOGRAPHS = "\u3400-\u9fff"
_IDEOGRAPH = re.compile(f"[{_IDEOGRAPHS}]")
# A word is a run of letters, a run of digits, or a sign that joins two things.
_WORD = re.compile(rf"[^\W\d_{_IDEOGRAPHS}]+|\d+|[&+;]|(?<!\d)/(?!\d)")
# What a doubtful word suggests: it disagrees with every category.
_NO_CATEGORY = ""


class _Keyword(NamedTuple):
    category: str
    # The keyword is from the county's settings or its schema, and not from words.yaml.
    is_custom: bool = False


class _Hit(NamedTuple):
    """A keyword, and the positions of its words in a description."""

    keyword: _Keyword
    positions: frozenset[int]


def has_ideographs(text: str) -> bool:
    """Return whether a text has Chinese characters, between which no space marks the end of a word."""
    return _IDEOGRAPH.search(text) is not None


def has_phrase(text: str, keyword: str) -> bool:
    """Return whether ``text`` has the words of ``keyword`` in a row, and not only as part of longer words."""
    words = _words_of(text)
    phrase = _words_of(keyword)
    return any(words[start : start + len(phrase)] == phrase for start in range(len(words)))


class WholeWords:
    """The keywords for one side of a ledger: those of words.yaml, overridden by the item's own."""

    def __init__(self, item: DisclosureItem, side: str) -> None:
        custom = item.category_rules.suggested.get(side, {})
        self._keywords = dict.fromkeys(_listed("doubtful"), _Keyword(_NO_CATEGORY))
        for category, words in _built_in()[side].items():
            # A category that the schema lacks cannot be suggested, but its words still speak against others.
            keyword = _Keyword(category if category in custom else _NO_CATEGORY)
            self._keywords |= dict.fromkeys(map(_words_of, words), keyword)
        for category, words in custom.items():
            phrases = [_words_of(word) for word in words if not has_ideographs(word)]
            self._keywords |= dict.fromkeys(phrases, _Keyword(category, is_custom=True))
        self._longest = max(map(len, self._keywords))

    def categories_in(self, description: str) -> list[str]:
        """Return the category of each keyword in a description."""
        return [hit.keyword.category for hit in self._hits(_words_of(description))]

    def agreed_category(self, description: str) -> str:
        """Return the category that all keywords in a description suggest; "" if they disagree."""
        words = _words_of(description)
        hits = self._hits(words)
        categories = {hit.keyword.category for hit in hits}
        if len(categories) != 1:
            return ""
        # A county's own word is its rule for the whole entry, and may well be a name with "and" in it.
        is_custom = any(hit.keyword.is_custom for hit in hits)
        if not is_custom and _has_unexplained_part(words, hits):
            return ""
        return categories.pop()

    def _hits(self, words: Phrase) -> list[_Hit]:
        """Return the keywords among ``words``, except those inside a longer keyword."""
        hits = list(self._all_hits(words))
        return [hit for hit in hits if not any(hit.positions < other.positions for other in hits)]

    def _all_hits(self, words: Phrase) -> Iterator[_Hit]:
        for start in range(len(words)):
            for stop in range(start + 1, min(start + self._longest, len(words)) + 1):
                keyword = self._keywords.get(words[start:stop])
                if keyword is None:
                    continue
                is_in_name = words[stop : stop + 1] in _listed("name_endings")
                if keyword.is_custom or keyword.category == _NO_CATEGORY or not is_in_name:
                    yield _Hit(keyword, frozenset(range(start, stop)))


@per_village
def whole_words(item: DisclosureItem, side: str) -> WholeWords:
    """Return the keywords for the side "income" or "expense" of a ledger."""
    return WholeWords(item, side)


def _has_unexplained_part(words: Phrase, hits: list[_Hit]) -> bool:
    """Return whether a description lists several things, one of which has no keyword."""
    explained = {position for hit in hits for position in hit.positions}
    joiners = [
        position
        for position, word in enumerate(words)
        if (word,) in _listed("joiners") and position not in explained
    ]
    bounds = pairwise((-1, *joiners, len(words)))
    return any(explained.isdisjoint(range(before + 1, after)) for before, after in bounds)


@lru_cache(maxsize=4096)
def _words_of(text: str) -> Phrase:
    return tuple(_WORD.findall(unicodedata.normalize("NFKC", text).casefold()))


@cache
def _listed(name: str) -> frozenset[Phrase]:
    return frozenset(map(_words_of, _built_in()[name]))


@cache
def _built_in() -> Mapping[str, Any]:
    text = Path(__file__).with_name("words.yaml").read_text(encoding="utf-8")
    return cast("Mapping[str, Any]", read_any(text).value)
