"""Words a sentence about single rows so that readers can distinguish the rows."""

from __future__ import annotations

from collections import Counter
from datetime import date
from typing import Any

from generator.core.language import _, translate_term, with_qualifier
from generator.core.values.answer_rule import EACH_ROW, AnswerRule, Sentence, pieces_of
from generator.core.values.item import ThingRule
from generator.render.answers.figures import Rows, figure_of, listed
from generator.render.answers.named_persons import lists_persons
from generator.render.parts.number_text import day, join_words

_MOST_RATES = 6


def _latest_of(sentence: Sentence) -> set[str | None]:
    return {name for _words, name, operation in pieces_of(sentence.say) if operation == "latest"}


def is_of_each_row(rule: AnswerRule, sentence: Sentence, rows: Rows) -> bool:
    """Return whether a sentence is repeated for every row.

    A rule may ask for that. A sentence on the latest row is repeated too if the answer never gives the row's
    date, because readers would take that row for the only one.
    """
    if sentence.rows.number == EACH_ROW:
        return True
    if not (latest := _latest_of(sentence)):
        return False
    fields = [field for field in rows.schema.fields if field.name in latest]
    quoted_columns = {
        name
        for rule_sentence in rule.sentences
        if rule_sentence.rows.part == sentence.rows.part
        for name in _latest_of(rule_sentence)
    }
    return any(field.type != "date" for field in fields) and rows.schema.name_of("date") not in quoted_columns


def of_one_row(text: str, row: Rows, known: date | None) -> str:
    """Return a row's sentence with its date, unless that is ``known``, and with a note if its vote failed."""
    when = _cell_with_role(row, "date")
    ayes = _cell_with_role(row, "yes")
    present = _cell_with_role(row, "present")
    if ayes is not None and present is not None and 2 * ayes <= present:
        text = _("{text} (no majority in favour).").format(text=text.rstrip("。."))
    return _("{span}: {text}").format(span=day(when), text=text) if when and when != known else text


def _cell_with_role(row: Rows, role: str) -> Any:
    name = row.schema.name_of(role)
    return row.cells(name)[0] if name else None


def told_apart(rows: Rows, column: str, things: ThingRule) -> str | None:
    """Return the names of things, each with its number if its table has another of that name.

    "Things" are subjects with a page of their own, such as two projects that are both called "Road repair".
    """
    names = []
    tables = {id(table): table for table, _index in rows.rows}
    counts = Counter(name for table in tables.values() for name in table.texts[column])
    for table, index in rows.rows:
        name = table.texts[column][index]
        if name and counts[name] > 1:
            cited = f"{translate_term(things.cited or things.key)} {table.texts[things.key][index]}"
            name = with_qualifier(name, cited)
        names.append(name or None)
    filled = [name for name in names if name]
    figure = listed(rows, rows.schema.field_named(column), filled, len(names) - len(filled))
    return figure.text if figure else None


def with_their_rows(rows: Rows, column: str) -> str | None:
    """Return a column's distinct numbers, each with the names of its rows; None if names would not help."""
    lead = rows.schema.name_of("lead")
    if not lead or not rows.schema.field_named(column).is_numeric or lists_persons(rows.schema):
        return None
    groups = rows.grouped(column)
    sentences = []
    if not 1 < len(groups) <= _MOST_RATES or len(set(rows.cells(lead))) == 1:
        return None
    for group in groups.values():
        rate, names = (figure_of(group, name, "list") for name in (column, lead))
        if names is None:
            return None
        text = rate.text if rate else _("Not given")
        sentences.append(with_qualifier(text, names.text))
    return join_words(sentences)
