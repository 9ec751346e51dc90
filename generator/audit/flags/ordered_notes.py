"""Sorts and formats one village's notes on what was not compared."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from generator.check.figures import money
from generator.core.language import N_, _, join_texts, translate_message, translate_term
from generator.core.language.translate import in_current_language
from generator.core.values.flag import Flag, NotCompared


def ordered_notes(
    notes: Sequence[NotCompared], worded: Callable[[str], str] = in_current_language
) -> dict[str, list[str]]:
    """Return each sentence with the names of its red flags, the largest amount first.

    All missing records are listed in one last sentence. ``worded`` translates a note's reason.
    """
    by_rule: dict[str, dict[str, None]] = {}
    with_reason = (note for note in notes if not note.lacks)
    for note in sorted(with_reason, key=lambda note: -(note.amount or 0)):
        form = _("¥{amount} involved: {reason}") if note.amount else "{reason}"
        sentence = form.format(amount=note.amount and money(note.amount), reason=worded(note.reason))
        by_rule.setdefault(sentence, {})[note.name] = None
    if lacking := dict.fromkeys(gap.lacks for gap in notes if gap.lacks):
        by_rule[said_of_lacking(join_texts(N_(", "), map(_name_of_lacking, lacking)))] = {}
    return {sentence: list(names) for sentence, names in by_rule.items()}


def _name_of_lacking(records: str) -> str:
    return translate_term(translate_message(str(in_current_language(records))))


def said_of_lacking(records: str) -> str:
    """Return the sentence that ``records`` are not there."""
    return _("Not compared (missing: {records})").format(records=records)


def said_of_gaps(gaps: Sequence[Flag]) -> str:
    """Return a summary of a village's gaps. It has no total, because two gaps may be about the same money."""
    sentence = _("{count} to be completed").format(count=len(gaps))
    largest = max(filter(None, (gap.amount for gap in gaps)), default=None)
    return sentence + _(", the largest ¥{amount}").format(amount=money(largest)) if largest else sentence
