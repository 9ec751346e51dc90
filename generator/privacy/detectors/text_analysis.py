"""What a text says about named people, in a form that all languages share."""

from __future__ import annotations

from collections.abc import Container
from typing import NamedTuple

from generator.privacy.leaks import NAMED_KINDS, Match

Span = tuple[int, int]


class TextAnalysis(NamedTuple):
    """The keywords in a text, and the span of each name with the kind of fact linked to it, or "".

    People who only act in office are not among the ``names``. A ``doubtful`` name may be ordinary words.
    """

    facts: tuple[Match, ...] = ()
    names: tuple[tuple[Span, str], ...] = ()
    doubtful: frozenset[Span] = frozenset()


def most_sensitive(kinds: Container[str]) -> str:
    """Return the kind under which several facts about one person are reported; "" for none."""
    return next((kind for kind in NAMED_KINDS if kind in kinds), "")
