"""Extracts every string, number and key of JSON, with its line and its key."""

from __future__ import annotations

import json
import re
from collections import Counter
from collections.abc import Callable, Iterator

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.text_piece import Extracted, IsClean, Piece, never_clean

# A string that is never closed reaches to the end, so that no text is read twice.
# The groups are a string, the colon that makes it a key, a number, and any other word.
_TOKEN = lazy_regex(r'"((?:[^"\\]|\\.|\\\Z)*+)(?:"|\Z)(\s*+:)?|(-?\d[\d.eE+-]*)|([^\s"{}\[\],:]+)', re.DOTALL)
_ESCAPE = lazy_regex(r'\\(?:u([0-9a-fA-F]{4})|(["\\/bfnrt]))')
_SHORT_ESCAPES = {"b": "\b", "f": "\f", "n": "\n", "r": "\r", "t": "\t"}
_UNICODE_ESCAPE = lazy_regex(r"\\u[0-9a-fA-F]{4}")
# In valid JSON this is never inside a string, and what follows it does not depend on an earlier key.
_OBJECT_START = lazy_regex(r'\{(?="[A-Za-z]+":)')


def hides_letters(text: str) -> bool:
    """Return whether letters or digits in ``text`` are written as escapes."""
    return "\\" in text and _UNICODE_ESCAPE.search(text) is not None


def unescaped(text: str) -> str:
    """Return the text that a JSON string stands for."""
    return _ESCAPE.sub(_unescape_match, text) if "\\" in text else text


def split_objects(text: str) -> list[str]:
    """Return the parts of JSON that can be judged alone, each without the "{" that precedes it."""
    try:
        json.loads(text)
    except (ValueError, RecursionError):
        return [text]
    return _OBJECT_START.split(text)


def without_repeats(text: str, is_suspicious: Callable[[str], bool]) -> str:
    """Return JSON without the repeats of harmless objects, keeping its line numbers.

    A data package repeats a schema for each of its tables.
    """
    parts = split_objects(text)
    repeated = (part for part, count in Counter(parts).items() if count > 1)
    harmless = {part for part in repeated if not is_suspicious(unescaped(part))}
    seen: set[str] = set()
    kept = []
    for part in parts:
        kept.append("\n" * part.count("\n") if part in seen and part in harmless else part)
        seen.add(part)
    return "{".join(kept)


def read_json(text: str, is_clean: IsClean = never_clean) -> Iterator[Extracted]:
    """Yield each key and value unless it ``is_clean``. Invalid JSON is read too."""
    line = counted = 0
    column: str | None = None
    for match in _TOKEN.finditer(text):
        string, is_key, number, word = match.groups()
        value = unescaped(string if string is not None else number or word)
        if is_key:
            column = value or None
        elif not value:
            continue
        if is_clean(None if is_key else column, value):
            continue
        line += text.count("\n", counted, match.start())
        counted = match.start()
        yield Piece(value, line + 1, where="key") if is_key else Piece(value, line + 1, column)


def _unescape_match(match: re.Match[str]) -> str:
    if match[1]:
        code = int(match[1], 16)
        # A lone surrogate becomes the replacement character, which keeps the text printable.
        return "\ufffd" if 0xD800 <= code <= 0xDFFF else chr(code)
    return _SHORT_ESCAPES.get(match[2], match[2])
