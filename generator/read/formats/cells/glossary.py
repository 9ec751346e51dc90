"""Turns English headings and labels into the Chinese words that the reader knows, by a schema's glossary."""

from __future__ import annotations

from collections.abc import Container, Iterable
from functools import lru_cache

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.date_parser import MONTH_NAME
from generator.read.formats.cells.normalise_label import folded, normalise_label
from generator.read.formats.cells.row_words import (
    balance_role,
    names_only_a_balance,
    names_only_a_sum,
    proposed_role,
    usual_balance_label,
)
from generator.read.formats.cells.simplified import simplified
from generator.read.formats.cells.units import MEASURES, money_factor, split_scale

_LONGEST = 80
# What says only when and where: Total for October 2026, Opening balance (bank).
_CIRCUMSTANCE = lazy_regex(
    rf"\b(?:(?:[0-9]{{1,2}}[a-z]{{0,2}} )?(?:{MONTH_NAME})(?:,? [0-9]{{1,4}}[a-z]{{0,2}})*"
    r"|20[0-9]{2}[0-9-]*|funds|(?<!balance )from (?:the )?(?:last|previous|prior)"
    r"|q[1-4]|as|at|of|on|for|from|to|the|this|next|month(?:ly)?|quarter(?:ly)?|period|cash|bank|account)\b"
    r"|'s\b|[(),:–—]| - "
)
# A heading and its possible unit, as in "Area (ha)", "Amount in yuan" or "amount_yuan".
_LAST_WORD = lazy_regex(r"(.+?)(?:\s*[(\[（](.+)[)\]）]|(?:[ _]in)?[ _/]([A-Za-z]+))")


def _simplified_label(text: str) -> str:
    """Return the label of a sum or a balance in simplified characters, and any other text as it is."""
    if text.isascii() or len(text) > _LONGEST or (word := simplified(text)) == text:
        return text
    label = normalise_label(word)
    return word if names_only_a_sum(label) or names_only_a_balance(label) else text


class Glossary:
    """Looks up whole cells. ``pairs`` are an English phrase and its Chinese word."""

    def __init__(self, pairs: Iterable[tuple[str, str]]) -> None:
        self._words = {folded(phrase): word for phrase, word in pairs}

    def heading(self, text: str, kept: Container[str] = ()) -> str:
        """Return a heading with its word and its unit in Chinese, where known: amount_yuan is 金额(元).

        A word among ``kept`` stays before its unit.
        """
        if not self._may_know(text) or folded(text) in self._words:
            return self._word(text)
        word, unit = self._split_unit(text)
        return f"{word if folded(word) in kept else self._word(word)}({unit})" if unit else text

    def with_unit(self, text: str) -> str:
        """Return a heading with only its unit in Chinese: Plot (ha) is Plot(公顷)."""
        word, unit = self._split_unit(text) if self._may_know(text) else (text, "")
        return f"{word}({unit})" if unit else text

    def _split_unit(self, text: str) -> tuple[str, str]:
        word, scale = split_scale(text)
        parts = _LAST_WORD.fullmatch(text.strip())
        if scale or not parts:
            return word, scale
        unit = self._word(parts[2] or parts[3])
        is_measure = unit in MEASURES and not folded(parts[1]).endswith("per")
        return (parts[1], unit) if is_measure or money_factor(unit.partition("/")[0]) else (text, "")

    def label(self, text: str) -> str:
        """Return the Chinese for a cell that only names a side, a sum or a balance; any other as it is."""
        if not self._may_know(text):
            return _simplified_label(text)
        if word := self._words.get(folded(text)):
            return word
        name, colon, figure = text.partition(":")
        if not any(map(str.isdigit, figure)):
            name = text
            colon = ""
            figure = ""
        phrase = _CIRCUMSTANCE.sub(" ", name.lower())
        key = folded(phrase)
        word = self._words.get(key) or self._known_balance(phrase) or self._first_of(key)
        # "Bank payment" is an entry, though "payment" alone is a side.
        return word + colon + figure if proposed_role(word) and word not in ("收入", "支出") else text

    def _first_of(self, phrase: str) -> str:
        """Return the word for the first of two balances, as in: opening balance, carried over."""
        pairs = ((phrase[:at], phrase[at:]) for at in range(len(phrase)) if phrase[:at] in self._words)
        firsts = (first for first, second in pairs if balance_role(self._word(second)))
        return next(filter(balance_role, map(self._word, firsts)), "")

    def _known_balance(self, phrase: str) -> str:
        """Return the word for a balance in other words than the glossary's, if the table has balances."""
        word = usual_balance_label(phrase)
        return word if word in self._words.values() else ""

    def _word(self, text: str) -> str:
        return self._words.get(folded(text), text)

    def _may_know(self, text: str) -> bool:
        # Only a text with letters that have a case can be English.
        return bool(self._words) and len(text) <= _LONGEST and text.lower() != text.upper()


@lru_cache(maxsize=32)
def glossary_of(pairs: tuple[tuple[str, str], ...]) -> Glossary:
    """Return the glossary of a schema's ``pairs``, which all its readers share."""
    return Glossary(pairs)
