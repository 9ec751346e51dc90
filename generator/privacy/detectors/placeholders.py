"""The words that take the place of masked text. They are stored in records, and never translated."""

from __future__ import annotations

# The surname is not kept, as in 李某某: in a village, a surname and an illness identify a person.
NO_NAME = "某某"
NO_FACT = "（不公开）"
NO_ENGLISH_NAME = "(name withheld)"
NO_ENGLISH_FACT = "(withheld)"
# What clerks, and the placeholders above, write in place of a name or a part of it: 钱*乙, 张某, 李××.
MASK_CHARACTERS = "某*＊×Xx○〇●□■"
MASK_WORDS = (NO_FACT, NO_FACT.strip("（）"), NO_ENGLISH_NAME, NO_ENGLISH_FACT)
_FIRST_CHINESE = "\u3400"


def name_placeholder(name: str) -> str:
    """Return what replaces a name, in the name's own script."""
    return NO_NAME if max(name) >= _FIRST_CHINESE else NO_ENGLISH_NAME


def text_placeholder(text: str) -> str:
    """Return what replaces any other part of ``text``, in its language."""
    return NO_FACT if max(text) >= _FIRST_CHINESE else NO_ENGLISH_FACT


def has_masked_name(text: str) -> bool:
    """Return whether a placeholder has replaced a name in ``text``."""
    return NO_NAME in text or NO_ENGLISH_NAME in text
