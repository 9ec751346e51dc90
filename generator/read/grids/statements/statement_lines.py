"""The amounts in a financial statement, and the functions that classify them by their labels."""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from decimal import Decimal

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import TableSchema
from generator.read.formats.cells.grid import text_cell
from generator.read.formats.cells.header_names import side_in
from generator.read.formats.cells.normalise_label import listed_word, without_brackets
from generator.read.formats.cells.row_words import (
    Role,
    names_only_a_balance,
    names_only_a_sum,
    proposed_role,
)
from generator.read.grids.heading.row_kinds import caption_side

KINDS = OPENING, INCOME, EXPENSE, CLOSING = "opening", "income", "expense", "closing"
SIDES = (INCOME, EXPENSE)
ACCOUNT = lazy_regex("现金|银行|存款|信用社")
# The numbering before a label, such as 一、 or (2), and a leading 加: (plus) or 减: (less).
OUTLINE = lazy_regex(r"^(?:[(（]?[一二三四五六七八九十\d]+(?:\.\d+)*[、.．)）\s]+)?(?:[加减][:：])?")
_THIS_PERIOD = lazy_regex("^(?:[本当全]|第?[一二三四])?[月期季年]度?")


@dataclass(eq=False)
class StatementLine:
    """One amount in a financial statement.

    ``kind`` is one of KINDS, or "" while it is unknown. Rows with the same ``rank`` have the same style of
    numbering and indentation, and so are at the same level. A line that ``is_part`` breaks down the line
    above it, and is not added to the total.
    """

    row: int
    column: int
    block: int
    kind: str
    label: str
    amount: Decimal
    is_sum: bool
    rank: str = ""
    entity: str = ""
    notes: dict[str, str] = field(default_factory=dict)
    is_part: bool = False


def kind_named(text: str, schema: TableSchema, month: int | None = None) -> str | None:
    """Return the kind, such as "income" or "closing", if a label names only that.

    Return "" for a plain "total", "balance" for a balance that may be the opening or the closing one, "other"
    for a cumulative sum, and None for an ordinary category.
    """
    words = without_brackets(text)[0]
    kinds = schema.field_named(schema.name_of("kind") or "")
    if listed := listed_word(words, kinds) or listed_word(_THIS_PERIOD.sub("", words), kinds):
        return dict(zip(schema.rows.statement, KINDS, strict=True)).get(listed)
    if not words or names_only_a_sum(words) or caption_side([text_cell(words)]):
        role = proposed_role(words, month)
        return str(role) if role is Role.OTHER else side_in(words)
    balance = words.removesuffix("合计").replace("度", "")
    return str(proposed_role(balance, month)) if names_only_a_balance(balance) else None


def side_named(text: str, schema: TableSchema) -> str:
    """Return "income" or "expense" if a text mentions just one of them, as "Rental income" does, else ""."""
    words = dict(zip(SIDES, schema.rows.statement[1:3], strict=True))
    named = {side for side, word in words.items() if word in text}
    named |= {kind_named(word, schema) or "" for word in re.findall("[A-Za-z]+", text)} & words.keys()
    return named.pop() if len(named) == 1 else ""


def rank_of(numeral: str) -> str:
    """Return a row's numbering style, by replacing each number with one: "(3)" and "(12)" give "(1)"."""
    return re.sub(r"\d+", "1", re.sub("[一二三四五六七八九十]+", "一", numeral.rstrip("加减:：")))
