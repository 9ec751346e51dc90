"""A ledger's own words for income and expense, whose meaning only an answer or the balances can give."""

from __future__ import annotations

from collections.abc import Mapping
from decimal import Decimal

from generator.read.formats.cells.header_names import Vocabulary
from generator.read.formats.cells.normalise_label import normalise_label

# The clerk's answers about values, by heading and spelling.
ValueAnswers = Mapping[tuple[str, str], str]


def answered_sides(
    heading: str, texts: Mapping[int, str], answers: ValueAnswers, vocabulary: Vocabulary
) -> dict[int, str]:
    """Return "income" or "expense" for each row of a column whose word the clerk has explained."""
    sides = {
        _word_key(word, vocabulary): side
        for (_heading, word), side in answers_below(heading, answers, vocabulary).items()
    }
    if not sides:
        return {}
    keys = {row: _word_key(text, vocabulary) for row, text in texts.items()}
    return {row: sides[key] for row, key in keys.items() if key in sides}


def answers_below(heading: str, answers: ValueAnswers, vocabulary: Vocabulary) -> dict[tuple[str, str], str]:
    """Return the answers that give a word below ``heading`` a side, as a saved mapping holds them."""
    sides = {}
    for (name, word), answer in answers.items():
        if _heading_key(name, vocabulary) != _heading_key(heading, vocabulary):
            continue
        field = vocabulary.field_called(answer)
        if field is not None and field.role in vocabulary.sides:
            sides[heading, word] = str(field.role)
    return sides


def proved_sides(texts: Mapping[int, str], changes: Mapping[int, Decimal]) -> dict[int, str]:
    """Return each row's side if all rises of the balance share one word, and all falls another."""
    rising = {texts.get(row, "") for row, change in changes.items() if change > 0}
    falling = {texts.get(row, "") for row, change in changes.items() if change < 0}
    if len(rising) != 1 or len(falling) != 1 or rising == falling:
        return {}
    sides = {rising.pop(): "income", falling.pop(): "expense"}
    return {row: sides[text] for row, text in texts.items() if text in sides}


def _heading_key(heading: str, vocabulary: Vocabulary) -> str:
    return normalise_label(vocabulary.in_chinese(heading))


def _word_key(word: str, vocabulary: Vocabulary) -> str:
    return normalise_label(vocabulary.glossary.label(word)).casefold()
