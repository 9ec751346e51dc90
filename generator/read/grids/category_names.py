"""Finds the people in a category that is not an account of the statutory chart."""

from __future__ import annotations

from collections.abc import Collection
from functools import lru_cache

from generator.core.config.catalogue.chart import resembles_account
from generator.core.names.find_names import Span, find_names
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.surnames import SURNAMES

# Money that is owed or held, which villages record by debtor or creditor. This classifies nothing.
_DEBT = lazy_regex(
    "(?:押金|保证金|备用金|往来|[借贷欠还垫]款|借[入出支]|垫[付资]|暂[收付存借]|[应预][收付])款?"
)
_FIRST_WORD = lazy_regex(r"[^\W\d_]+")
_LOOSE_MARKS = lazy_regex(r"^[\W_]+|[\W_]+$")
_NAME_LENGTHS = (4, 3, 2)
_SHORTEST_CATEGORY = 2


def is_debt(word: str) -> bool:
    """Return whether a category is money owed or held. The last noun decides, so 借款利息 is not."""
    return any(match.end() == len(word) for match in _DEBT.finditer(word))


@lru_cache(maxsize=1024)
def has_name(word: str) -> bool:
    """Return whether one level of a category seems to name a person."""
    return bool(find_names(word))


def split_names(text: str, categories: Collection[str]) -> tuple[str, ...]:
    """Return a category without the people in it, followed by their names.

    Many crops and places look like names. So a name counts only in a cell about a debt, or directly after
    an account or one of the standard ``categories``.
    """
    spans = _debtors(text) or _joined_name(text, categories)
    if not spans:
        return (text,)
    rest = text
    for start, end in reversed(spans):
        rest = rest[:start].removesuffix("、") + rest[end:]
    return _LOOSE_MARKS.sub("", rest), *(text[start:end] for start, end in spans)


def _debtors(text: str) -> list[Span]:
    debts = [match.span() for match in _DEBT.finditer(text)]
    return find_names(text, debts) if debts else []


def _joined_name(text: str, categories: Collection[str]) -> list[Span]:
    match = _FIRST_WORD.search(text)
    if match is None or match[0] in categories:
        return []
    for length in _NAME_LENGTHS:
        account = match[0][:-length]
        name = match[0][-length:]
        if len(account) < _SHORTEST_CATEGORY or name[0] not in SURNAMES:
            continue
        if find_names(name) == [(0, length)] and (account in categories or resembles_account(account)):
            return [(match.end() - length, match.end())]
    return []
