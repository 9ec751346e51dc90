"""Reads the fee or tax that a summary ends in. The last noun says what the money is: 分红大会会务费."""

from __future__ import annotations

from functools import lru_cache
from typing import NamedTuple

from generator._internal.checks.books.wording import plain
from generator._internal.system.lazy_regex import lazy_regex

_ASIDE = lazy_regex(r"\([^()]*\)|[共计]*\d[\d.,]*万?[元笔次]")
_BETWEEN = lazy_regex("[及和与含、,;。+]|抵|转[为作]|扣")
_FEE = lazy_regex(r"(.+?)(经费|费用?|税[款金费]?|(?<![信休本])息)(?:等|支出|收入)?")


class Fee(NamedTuple):
    """A clause that ends in a word for a fee, its ``ending``, after the words ``before``."""

    before: str
    ending: str

    @property
    def name(self) -> str:
        """Return the last noun: 担保费."""
        return self.before[-2:] + self.ending


@lru_cache(maxsize=8_192)
def fees_in(summary: str) -> tuple[tuple[Fee, ...], tuple[str, ...]]:
    """Return the clauses of ``summary`` that end in a fee, and the others."""
    clauses = {one: _FEE.fullmatch(one) for one in _BETWEEN.split(_ASIDE.sub("", plain(summary)))}
    fees = tuple(Fee(match[1], match[2]) for match in clauses.values() if match)
    return fees, tuple(one for one, match in clauses.items() if not match)
