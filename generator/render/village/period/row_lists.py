"""Divides a table into the lists that its answers distinguish, such as debts and money that is owed to us."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from generator.core.language import _, translate_term
from generator.core.values.answer_rule import AnswerRule, RowChoice, pieces_of
from generator.core.values.item import DisclosureItem
from generator.core.values.resource import Resource
from generator.core.values.table import Table
from generator.render.answers.answer import Answer
from generator.render.answers.figures import Rows
from generator.render.answers.village_answers import resource_answers
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import YUAN


class RowList(NamedTuple):
    """The indexes of the rows under one heading."""

    title: str
    rows: Sequence[int]


def list_rules(item: DisclosureItem) -> list[AnswerRule]:
    """Return the answers that each list one side of a statement; [] unless it has several sides.

    Such answers choose their rows by the same column, and no word of that column belongs to two of them.
    """
    if item.layout != "statement":
        return []
    rules = [rule for rule in item.answers if _lists_some_rows(rule)]
    conditions = [rule.sentences[0].rows.where for rule in rules]
    columns = {column for where in conditions for column in where}
    words = [word for where in conditions for values in where.values() for word in values]
    return rules if rules[1:] and len(columns) == 1 and len(words) == len(set(words)) else []


def _lists_some_rows(rule: AnswerRule) -> bool:
    if rule.lines is None or rule.each or not rule.heading or not rule.sentences[0].rows.where:
        return False
    return not any(placeholder for _words, placeholder, _form in pieces_of(rule.heading))


def row_lists(resource: Resource, table: Table) -> list[RowList]:
    """Return the lists that have rows; [] if the table is not divided. No row is left out."""
    rules = list_rules(resource.item)
    if not rules:
        return []
    all_rows = Rows(table.schema, [(table, index) for index in range(len(table))])
    lists = []
    for rule in rules:
        # A settled debt is not in the answer's sum, but stays on its side.
        side = all_rows.chosen(RowChoice(where=rule.sentences[0].rows.where), resource.period.end.year)
        lists.append(RowList(translate_term(rule.heading), [index for _table, index in side.rows]))
    listed = {index for row_list in lists for index in row_list.rows}
    lists.append(RowList(_("Other rows"), [index for index in range(len(table)) if index not in listed]))
    return [row_list for row_list in lists if row_list.rows]


def list_totals(village_data: VillageData, resource: Resource) -> tuple[Answer, ...]:
    """Return the answer on each list of a divided table; () unless each has an amount in 元."""
    names = [rule.name for rule in list_rules(resource.item)]
    if not names:
        return ()
    answers = {
        answer.name: answer for answer in resource_answers(village_data, resource) if answer.unit == YUAN
    }
    return tuple(answers[name] for name in names) if answers.keys() >= set(names) else ()


def repeated_totals(item: DisclosureItem, totals: Sequence[Answer]) -> tuple[str, ...]:
    """Return the details of the first of ``totals`` that only give the total of another list."""
    others = [rule.sentences[0].rows for rule in list_rules(item)[1:]]
    return tuple(text for first in totals[:1] for text, sentence in first.declared if sentence.rows in others)
