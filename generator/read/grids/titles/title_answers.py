"""The clerk's answer that a title or a note does not mean what it seems to mean."""

from __future__ import annotations

from collections.abc import Iterable

from generator.core.values.resource import WordLine
from generator.read.formats.cells.date_parser import MONTH_NAME
from generator.read.formats.cells.simplified import simplified
from generator.read.formats.cells.title_dates import without_times

# The topic and the answer, as answers.yaml and words.csv store them.
TOPIC = "标题"
ACCEPT = "照收"
_TOPICS = (TOPIC, "title", "title-words")
_ACCEPTS = (ACCEPT, "accept")
_MONTHS = MONTH_NAME.split("|")


def is_acceptance(topic: str, answer: str) -> bool:
    """Return whether a saved answer, in either language, accepts a title."""
    return topic in _TOPICS and answer in _ACCEPTS


def accepted_in(lines: Iterable[WordLine], item: str) -> set[str]:
    """Return the wordings that the lines of a words.csv accept for an item."""
    item_lines = (line for line in lines if line.item == item)
    return {wording_of(line.word) for line in item_lines if is_acceptance(line.column, line.standard)}


def wording_of(text: str) -> str:
    """Return the letters of a text without its dates, so that an answer also serves later periods."""
    words = without_times(simplified(text).lower())
    letters = "".join(character if character.isalpha() else " " for character in words)
    return "".join(word for word in letters.split() if word not in _MONTHS)
