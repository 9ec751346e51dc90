"""Separates the keys that publishers add to a Table Schema from mistakes in cunwu's keys.

The standard allows any further key on a schema or a field, so an unknown key is not in itself a mistake.
"""

from __future__ import annotations

import re
from collections.abc import Collection

from generator.core.config.config_reader import Section

# The descriptive properties of the Data Package standard that resemble a key of ours, and variants of the
# descriptive keys that we read, such as "examples" or "title_fr".
_DESCRIPTIVE = re.compile(r"rdfType|keywords|categoriesOrdered|examples|(?:name|title|description)[-_:@].+")
_SIMILARITY = 0.75
_SHORTEST_ABBREVIATION = 3


def close_leniently(section: Section, inner_keys: Collection[str]) -> None:
    """Report the unread keys that look like ours, and ignore the others.

    ``inner_keys`` belong one level further down. Ignoring a misplaced ``private`` would publish names.
    """
    if section.known_keys >= set(section.names()):
        return
    ours = {key.lower() for key in (*section.known_keys, *inner_keys)}
    for key in section.names():
        if key not in section.known_keys and not _is_mistake(key, ours):
            section.plain(key)
    section.close()


def _is_mistake(key: str, ours: Collection[str]) -> bool:
    # The shipped schemas have no unknown keys, so most runs do not need this module.
    from difflib import get_close_matches

    if _DESCRIPTIVE.fullmatch(key):
        return False
    # Such a key is a translation of one of ours, or the rest of a text after an unquoted comma.
    if not key.isascii() or " " in key:
        return True
    word = key.lower()
    is_start = any(known_key.startswith(word) and "_" not in known_key for known_key in ours)
    if is_start and len(word) >= _SHORTEST_ABBREVIATION:
        return True
    return bool(get_close_matches(word, ours, cutoff=_SIMILARITY))
