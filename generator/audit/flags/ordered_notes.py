"""Puts one village's notes on what was not compared into the order and the words in which they are read."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from generator.check.figures import money
from generator.core.language import N_, _, join_texts, translate_message, translate_term
from generator.core.language.translate import in_current_language
from generator.core.values.flag import Flag, NotCompared


def ordered_notes(
    notes: Sequence[NotCompared], worded: Callable[[str], str] = in_current_language
) -> dict[str, list[str]]:
    """Return each sentence with the names of its red flags, most money first; all that lacks is one.

    ``worded`` puts a note's reason into the reader's language.
    """
    by_rule: dict[str, dict[str, None]] = {}
    for note in sorted(
        (skipped for skipped in notes if not skipped.lacks), key=lambda skipped: -(skipped.amount or 0)
    ):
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
    """Return the line that stands for a village's gaps. Two may be about the same money, so it has no sum."""
    sentence = _("{count} to be completed").format(count=len(gaps))
    largest = max(filter(None, (gap.amount for gap in gaps)), default=None)
    return sentence + _(", the largest ¥{amount}").format(amount=money(largest)) if largest else sentence
