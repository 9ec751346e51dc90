"""Words a sentence about single rows so that each can be told from the others."""

from __future__ import annotations

from collections import Counter
from datetime import date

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
    """Return whether a sentence is said of every row: by its rule, or lest the latest pass for the only."""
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
    """Return a row's sentence with its day, unless that is ``known``; of a vote, with a lacking majority."""
    when, ayes, present = (
        row.cells(name)[0] if (name := row.schema.name_of(role)) else None
        for role in ("date", "yes", "present")
    )
    if ayes is not None and present is not None and 2 * ayes <= present:
        text = _("{text} (no majority in favour).").format(text=text.rstrip("。."))
    return _("{span}: {text}").format(span=day(when), text=text) if when and when != known else text


def told_apart(rows: Rows, column: str, things: ThingRule) -> str | None:
    """Return the names of things, each with its number if its table has another of that name."""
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
    """Return a column's different numbers, each with its rows' names; None if those tell nothing."""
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
