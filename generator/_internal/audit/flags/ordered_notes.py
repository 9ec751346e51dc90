"""Puts one village's notes on what was not compared into the order and the words in which they are read."""

from __future__ import annotations

from collections.abc import Iterable

from generator._internal.checks.figures import money
from generator._internal.messages import _
from generator._internal.model.flag import NotCompared


def ordered_notes(notes: Iterable[NotCompared]) -> dict[str, list[str]]:
    """Return each sentence with the names of its red flags, most money first; none that quotes minutes."""
    found: dict[str, dict[str, None]] = {}
    for note in sorted(notes, key=lambda one: (-(one.amount or 0), not one.names_rows)):
        if not note.quotes_minutes:
            form = _("涉及 {amount} 元：{reason}") if note.amount else "{reason}"
            sentence = form.format(amount=note.amount and money(note.amount), reason=note.reason)
            found.setdefault(sentence, {})[note.name] = None
    return {sentence: list(names) for sentence, names in found.items()}
