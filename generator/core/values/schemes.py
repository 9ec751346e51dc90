"""Schemes that no schema lists: the slug that spells such a name, and whether the name is harmless.

The name is in the path, in Punycode as in a Chinese host name. So history, log and register know it, and it
outlives the list.

A scheme is a particular subsidy. Its name is "harmless" if it reveals nothing about the recipients. A rice
subsidy is harmless, and help for an illness is not.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterable, Mapping
from functools import lru_cache
from typing import NamedTuple

_MARK = "xn--"
# Added to the code of an ASCII sign, this gives its full-width form.
_TO_FULL_WIDTH = 0xFEE0


class OpenSchemes(NamedTuple):
    """The ``headings`` of a column that names the scheme, and the words of which names are made.

    ``general`` words name no scheme; ``harmless`` ones reveal nothing about those who are paid.
    """

    headings: tuple[str, ...]
    general: tuple[str, ...]
    harmless: tuple[str, ...]

    def is_harmless(self, name: str) -> bool:
        """Return whether every word of a name is known to be harmless."""
        return not without_words(name, (*self.general, *self.harmless))


def without_words(name: str, words: Iterable[str]) -> str:
    """Return the letters of ``name`` that belong to none of ``words``."""
    return _pattern_of(tuple(words)).sub("", name)


# An import compares each name of a list with the same hundreds of words.
@lru_cache(maxsize=32)
def _pattern_of(words: tuple[str, ...]) -> re.Pattern[str]:
    """Return a pattern that matches the longest of ``words``, or else a character that is not a letter."""
    known = map(re.escape, sorted(words, key=len, reverse=True))
    return re.compile("|".join((*known, r"[\W\d_]")), re.IGNORECASE)


def slug_of(name: str, listed: Mapping[str, str]) -> str:
    """Return the slug under which ``name`` is ``listed`` in any case, or else the one that spells it."""
    name = unicodedata.normalize("NFKC", name)
    for slug, title in listed.items():
        if unicodedata.normalize("NFKC", title).casefold() == name.casefold():
            return slug
    # Punycode leaves ASCII as it is, and a slug may hold no capitals or punctuation.
    wide = re.sub("(?![a-z0-9])[!-~]", lambda sign: chr(ord(sign[0]) + _TO_FULL_WIDTH), name)
    return _MARK + "-".join(wide.split()).encode("punycode").decode()


def spelt_name(slug: str) -> str:
    """Return the name that ``slug`` spells; "" for any other slug."""
    spelt = slug.partition(_MARK)[2]
    try:
        name = spelt and spelt.encode().decode("punycode").replace("-", " ")
    except UnicodeError:
        return ""
    return unicodedata.normalize("NFKC", name) if name.isprintable() else ""
