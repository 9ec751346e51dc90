"""Weighs what the descriptions of a ledger's entries say about the money."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping

from generator.core.values.item import TableSchema
from generator.read.formats.cells.row_words import side_by_verb, sounds_like_payment

_LONGEST_CHINESE_NAME = 4


def is_bare_label(text: str, schema: TableSchema) -> bool:
    """Return whether a text could be a mere name, of a person or of a balance, rather than a phrase."""
    if sounds_like_payment(text) or any(word in text for word, _side in schema.rows.keywords):
        return False
    uncased = sum(letter.isalpha() and letter.lower() == letter.upper() for letter in text)
    return uncased <= _LONGEST_CHINESE_NAME and not any(word[0].islower() for word in text.split()[1:])


def likely_side(texts: Iterable[str], schema: TableSchema, earlier: Mapping[str, Collection[str]]) -> str:
    """Return "income" or "expense" if descriptions clearly suggest that side, and otherwise "".

    ``earlier`` has the descriptions that the village has used on each side.
    """
    sides = [_side_of(text, schema, earlier) for text in texts if text]
    for side, other in (("income", "expense"), ("expense", "income")):
        if sides.count(side) > 2 * sides.count(other):
            return side
    return ""


def _side_of(text: str, schema: TableSchema, earlier: Mapping[str, Collection[str]]) -> str:
    sides = {side for side, texts in earlier.items() if text in texts}
    if not sides and (side := side_by_verb(text)):
        return side
    sides = sides or {side for word, side in schema.rows.keywords if word in text}
    return sides.pop() if len(sides) == 1 else ""
