"""Normalises the width, spaces and brackets of labels, so that they can be compared."""

from __future__ import annotations

import re
import unicodedata
from functools import lru_cache

from generator._internal.formats.cells.damaged_text import without_unseen
from generator._internal.model.english_names import choice_in_english, unit_in_english
from generator._internal.model.item import Field
from generator._internal.system.lazy_regex import lazy_regex

_SPACES = re.compile(r"\s+")
_SPACE_IN_CHINESE = lazy_regex(r"(?<=[\u4e00-\u9fff]) | (?=[\u4e00-\u9fff])")
_JOINER = re.compile("(?<=[a-z])[_.-]+")
_BRACKET = re.compile(r"\(([^()]*)\)")
_ROUND = str.maketrans("[]【】〔〕〈〉<>", "()()()()()")
# What forms put before or behind a heading: a star where something must be filled in, a colon.
_MARKS = "*★☆※●▲△#:、。.·_-"


@lru_cache(maxsize=8192)
def normalise_label(text: str) -> str:
    """Return ``text`` in half width, without spaces and invisible characters."""
    return _SPACES.sub("", unicodedata.normalize("NFKC", without_unseen(text)))


def readable_label(text: str) -> str:
    """Return ``text`` normalised for display: spaces are kept, except next to a Chinese character."""
    words = unicodedata.normalize("NFKC", without_unseen(text)).split()
    return _SPACE_IN_CHINESE.sub("", " ".join(words))


@lru_cache(maxsize=8192)
def folded(text: str) -> str:
    """Return a heading, key or word as it is looked up: Voucher No, voucher_no and VOUCHER-NO are one."""
    return _JOINER.sub("", normalise_label(text).lower())


@lru_cache(maxsize=8192)
def plain_heading(text: str) -> str:
    """Return a heading as it is compared: with round brackets, without stars and colons at its ends."""
    words = normalise_label(text).translate(_ROUND).strip(_MARKS)
    whole = _BRACKET.fullmatch(words)
    return whole[1] if whole else words


@lru_cache(maxsize=8192)
def without_brackets(text: str) -> tuple[str, tuple[str, ...]]:
    """Return a normalised heading without its notes in brackets, and those notes."""
    text = plain_heading(text)
    return _BRACKET.sub("", text), tuple(_BRACKET.findall(text))


def listed_word(text: str, field: Field) -> str:
    """Return the word of a field's list that ``text`` is, or is another spelling of; else ""."""
    allowed = field.constraints.get("enum", ())
    if text in allowed:
        return text
    label = normalise_label(text)
    own = (word for word in allowed if normalise_label(word) == label)
    respelt = (word for spelling, word in field.spellings if folded(spelling) == folded(text))
    # In an open list, an English word stays as it was written, because words.csv may map it.
    closed_choices = () if field.words else allowed
    in_english = unit_in_english if field.role == "measure" else choice_in_english
    return next(own, "") or next(respelt, "") or in_english(text, closed_choices)
