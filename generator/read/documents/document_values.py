"""Normalises the dates, numbers and choices that a person typed into a document."""

from __future__ import annotations

from generator.core.values.item import Field
from generator.read.formats.cells.amounts import is_nothing, is_plain_decimal
from generator.read.formats.cells.article_numbers import article_number
from generator.read.formats.cells.date_parser import read_stored_day
from generator.read.formats.cells.meanings.matcher import MeaningWords
from generator.read.formats.cells.normalise_label import listed_word
from generator.read.formats.cells.simplified import simplified
from generator.read.formats.cells.units import COUNTERS
from generator.read.tables.posts import elected_post

_VOTE_UNIT = MeaningWords("vote_unit")


def canonical_value(text: str, field: Field) -> str:
    """Return ``text`` in its canonical spelling, or unchanged if it is unreadable or ambiguous."""
    if field.type == "date":
        try:
            return read_stored_day(simplified(text)).isoformat()
        except ValueError:
            return text
    if field.is_numeric:
        is_plain = is_plain_decimal(text) and not (field.type == "integer" and "." in text)
        return text if is_plain else _number(simplified(text), field) or text
    if field.role == "outcome" and elected_post(simplified(text)):
        # The result also names a post, which ``election_rows`` moves to its own field.
        return text if elected_post(text) else simplified(text)
    if "enum" not in field.constraints:
        return text
    # An open list publishes any other word as it was written.
    respelt = text if field.words else simplified(text)
    return listed_word(text, field) or listed_word(respelt, field) or text


def without_vote_unit(text: str) -> str:
    """Return the number in a text such as "686 votes", and any other text unchanged."""
    unit = _VOTE_UNIT.find(text)
    return text.removesuffix(unit).rstrip() if unit and text[0].isdigit() else text


def _number(text: str, field: Field) -> str:
    # The parsers of spreadsheet cells are slow to load, and plain numbers do not need them.
    from generator.read.formats.cells.cell_parser import ParseOptions, read_cell
    from generator.read.formats.cells.grid import text_cell

    if field.role == "number":
        return article_number(text)
    if text.endswith(COUNTERS.get(field.unit, ())):
        text = text[:-1]
    elif field.unit in COUNTERS and text.isascii():
        text = without_vote_unit(text)
    # Do not guess: a dash may mean zero or unknown, and "42 1" may be two numbers.
    if is_nothing(text) or sum(word[0].isdigit() for word in text.split()) > 1:
        return ""
    answer = read_cell(text_cell(text), field, ParseOptions(keeps_plain=field.type != "integer"))
    return answer if isinstance(answer, str) else ""
