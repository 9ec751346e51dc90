"""Finds the clauses of a title or a note that may say what a record is, or whose it is."""

from __future__ import annotations

from collections.abc import Iterator

from generator.core.values.record_text import RecordText, TextRole
from generator.read.formats.cells.date_parser import MONTHS
from generator.read.formats.cells.meanings.matcher import MeaningWords, clauses_of
from generator.read.formats.cells.title_dates import without_times

WHOLE_TABLE = MeaningWords("whole_table")
_MENTION = MeaningWords("mention")
# The length of a name, such as "Seniors'" or 竹园, before the word for a body or a village.
_MOST_NAME_WORDS = 2
_MOST_NAME_CHARACTERS = 3


def title_clauses(text: RecordText) -> list[str]:
    """Return the clauses of a text that names its record.

    A note has none. Nor has a further line with a label, such as who prepared the table, or with a figure.
    """
    if text.role is TextRole.NOTE:
        return []
    if text.role is TextRole.SUBTITLE and (has_figure(text.text) or ":" in text.text):
        return []
    return clauses_of(text.text.replace("_", " "))


def has_figure(text: str) -> bool:
    """Return whether a text has digits that are not part of a date."""
    has_date = any(word in MONTHS for word in text.lower().split())
    return not has_date and any(map(str.isdigit, without_times(text)))


def standing_clauses(text: RecordText) -> list[str]:
    """Return the clauses that speak of the record even if they do not name it, as "Draft" does."""
    words = without_times(text.text)
    if text.role in (TextRole.TITLE, TextRole.NAME):
        return clauses_of(words)
    label, _colon, value = words.rpartition(":")
    if text.role is TextRole.SUBTITLE and label:
        return [] if _MENTION.find(label) else clauses_of(value)
    # A figure or an earlier clause says which rows are meant: "3 rejected", "Road repair, cancelled".
    if WHOLE_TABLE.without_start(label) or any(map(str.isdigit, value)):
        return []
    return [clause for clause in clauses_of(value) if WHOLE_TABLE.without_start(clause)][:1]


def is_named_in(clause: str, words: MeaningWords) -> bool:
    """Return whether a clause has the words, and does not just mention them, as "under budget" does."""
    before, matched, _after = words.partition(clause)
    # The whole clause is searched, because a mention such as "as planned" includes the words.
    before_mention, mention, _rest = _MENTION.partition(clause)
    is_mentioned = bool(mention) and len(before_mention) < len(before)
    return bool(matched) and not is_mentioned


def mentions_what_follows(words: str) -> bool:
    """Return whether a clause only mentions what follows these ``words``, as after "compared with"."""
    return bool(_MENTION.find(words))


def note_clauses(note: RecordText, kind: MeaningWords) -> Iterator[str]:
    """Yield the name of a ``kind`` of owner, if a note says it of the whole table, or says nothing else.

    "This is the ledger of Willow Village" and a signature count. "The canal serves Willow Village" does not.
    """
    for clause in clauses_of(without_times(note.text)):
        named = WHOLE_TABLE.without_start(clause)
        if not named:
            continue
        name, words, rest = kind.partition(named)
        ends_clause = rest.startswith(" of ") or not WHOLE_TABLE.without_start(rest)
        if words and ends_clause and (_is_one_name(name) or WHOLE_TABLE.find_at_start(clause)):
            yield named
        # A later clause speaks of this one, as in "Paid to: Willow Village".
        return


def _is_one_name(text: str) -> bool:
    if text.isascii():
        return len(text.split()) <= _MOST_NAME_WORDS
    return len(text) <= _MOST_NAME_CHARACTERS
