"""Tells an amendment from a whole text of rules."""

from __future__ import annotations

from collections.abc import Sequence

from generator.read.documents.amendments.change_marks import KeyRole, has_mark, linked_text
from generator.read.documents.edition_titles import periods_in, says_amendment


def is_amending(title: str, opening: Sequence[str], rows: Sequence[tuple[str, bool]]) -> bool:
    """Return whether a text changes other rules.

    ``opening`` are its paragraphs above the first article. Each of its ``rows`` is a text, and whether that
    text is numbered.
    """
    if linked_text(opening, KeyRole.AMENDS):
        return True
    # A whole text may mark the few articles that a revision added or repealed.
    marked = [has_mark(text) for text, is_numbered in rows if is_numbered or has_mark(text)]
    if marked and all(marked):
        return True
    if periods_in(linked_text(opening, KeyRole.REPLACES)):
        return False
    return says_amendment(title)
