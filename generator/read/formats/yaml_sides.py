"""Recognises the lists of income and of expenses in a YAML ledger, and marks each entry with its side.

A side is either income (收入) or expense (支出). ``yaml_table`` uses these functions to join the two lists
into one table.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from generator.read.formats.cells.amounts import read_amount
from generator.read.formats.cells.meanings.matcher import MeaningWords

# The words for each side, such as "revenue" and 开支. They are listed in side_list.yaml.
_SIDES = MeaningWords("side_list")
_EXPENSE = "支出"


def are_sides(list_keys: Sequence[str]) -> bool:
    """Return whether the keys are those of one list of income and one list of expenses."""
    sides = set(map(_side_of, list_keys))
    return len(list_keys) == len(sides) == 2 and None not in sides


def side_heading(list_key: str) -> str:
    """Return the heading of the column of sides, in the language of a list's key."""
    return "income/expense" if list_key.isascii() else "收支"


def with_side(entry: Mapping[str, str], list_key: str, heading: str) -> dict[str, str]:
    """Return an entry of the list ``list_key`` with its side in the column ``heading``."""
    side = _side_of(list_key) or ""
    if heading.isascii():
        side = "expense" if side == _EXPENSE else "income"
    return {heading: side, **entry}


def is_unclear(entry: Mapping[str, str], list_key: str) -> bool:
    """Return whether an entry may not be on the side of its list.

    A negative expense may be a payment or a refund, and a key or a cell may name the other side.
    """
    side = _side_of(list_key)
    if any(_side_of(text) not in (None, side) for text in (*entry, *entry.values())):
        return True
    if side != _EXPENSE:
        return False
    amounts = map(read_amount, entry.values())
    return any(amount is not None and amount.number < 0 for amount in amounts)


def _side_of(text: str) -> str | None:
    """Return the side if ``text`` names it and nothing else, as "expense_items" does; otherwise None."""
    words = text.replace("_", " ")
    if not _SIDES.is_all_of(words):
        return None
    return _SIDES.value_of(_SIDES.find(words))
