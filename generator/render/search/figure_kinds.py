"""Which kinds of figure an answer gives, so that search does not answer a question with another kind."""

from __future__ import annotations

from collections.abc import Iterator
from enum import StrEnum

from generator.check.arithmetic.number_rules import Budget
from generator.core.values.answer_rule import AnswerRule, Sentence, pieces_of
from generator.core.values.item import DisclosureItem
from generator.read.formats.cells.units import money_factor
from generator.render.answers.answer import Answer
from generator.render.answers.project_funding import FUNDING
from generator.subjects.subsidies.batch import LISTS, TOTALS


class FigureKind(StrEnum):
    """What an amount of money is. figure_kinds.js compares these values with what a question asks for."""

    INCOME = "income"
    SPENDING = "spending"
    BALANCE = "balance"
    # Money that was given to the village for a purpose, and so was not earned.
    RECEIVED = "received"
    # What is paid for each mu, month, share or household.
    RATE = "rate"
    # What a subsidy paid to all of its recipients.
    GRANTED = "granted"
    # The four amounts of a project.
    BUDGET = "budget"
    CONTRACT_PRICE = "contract"
    FINAL_PRICE = "final"
    PAID = "paid"
    # The schema does not say what the amount is.
    OTHER = "other"


# Where an answer has a figure: one of these, or the index of one of its details.
Place = str | int
_MAIN_FIGURE = "figure"
_SENTENCE = "sentence"
_ANYWHERE = "any"

_OF_LEDGER = {
    FigureKind.INCOME: ("month", "year", "part_of_year", "income", "income_of", "entity_income"),
    FigureKind.SPENDING: (
        *("month", "year", "part_of_year", "spending", "spending_on", "entity_spending"),
        *("largest", "year_largest", "large"),
    ),
    FigureKind.BALANCE: ("balance", "entity_balance", "account_balance"),
}
_BY_ROLE = {
    "standard": FigureKind.RATE,
    "income": FigureKind.RECEIVED,
    "expense": FigureKind.SPENDING,
    "opening": FigureKind.BALANCE,
    "closing": FigureKind.BALANCE,
}


def figures_given(item: DisclosureItem, answer: Answer, rule_name: str) -> dict[FigureKind, Place]:
    """Return the place of each kind of figure in ``answer``; nothing if it has none of a known kind."""
    declared = (rule for rule in item.answers if rule.name == rule_name and rule.sentences)
    rule = next(declared, None)
    if rule is not None:
        places: dict[FigureKind, Place] = {}
        for kind, place in _declared_figures(item, answer, rule):
            places.setdefault(kind, place)
        return {} if set(places) == {FigureKind.OTHER} else places
    if rule_name == FUNDING:
        return {FigureKind.RECEIVED: _ANYWHERE}
    if item.is_ledger:
        return {kind: _ANYWHERE for kind, names in _OF_LEDGER.items() if rule_name in names}
    if item.name in (LISTS, TOTALS):
        return {FigureKind.GRANTED: _ANYWHERE}
    return {}


def _declared_figures(
    item: DisclosureItem, answer: Answer, rule: AnswerRule
) -> Iterator[tuple[FigureKind, Place]]:
    """Yield the figures of the sentences that could be filled in, the most prominent first."""
    first = rule.sentences[0]
    if answer.value is not None:
        for kind in _kinds_in(item, first._replace(say=rule.figure)):
            yield kind, _MAIN_FIGURE
    for kind in _kinds_in(item, first):
        yield kind, _SENTENCE
    for text, sentence in answer.declared:
        place = answer.details.index(text) if text in answer.details else _SENTENCE
        for kind in _kinds_in(item, sentence):
            yield kind, place


def _kinds_in(item: DisclosureItem, sentence: Sentence) -> Iterator[FigureKind]:
    """Yield the kind of each column of money that a sentence names."""
    schema = item.parts[sentence.rows.part] if sentence.rows.part else item.schema
    names = [name for _words, name, _operation in pieces_of(sentence.say)]
    for column in schema.fields:
        if column.name in names and column.unit and money_factor(column.unit):
            yield _kind_of(item, column.name, column.role)


def _kind_of(item: DisclosureItem, column: str, role: str) -> FigureKind:
    if item.entitlement is not None and column == item.entitlement.rate:
        return FigureKind.RATE
    if role == "amount" and item.name in (LISTS, TOTALS):
        return FigureKind.GRANTED
    if role in _BY_ROLE:
        return _BY_ROLE[role]
    return _project_columns(item).get(column, FigureKind.OTHER)


def _project_columns(item: DisclosureItem) -> dict[str, FigureKind]:
    """Return the kinds of a project's columns. A project is a thing whose price is settled at its end."""
    things = item.things
    if things is None or not things.final:
        return {}
    columns = {
        things.of: FigureKind.CONTRACT_PRICE,
        things.final: FigureKind.FINAL_PRICE,
        things.done: FigureKind.PAID,
        item.schema.name_of("off_books") or things.done: FigureKind.PAID,
    }
    for check in item.rules(Budget):
        if check.actual == things.of:
            columns[check.plan] = FigureKind.BUDGET
    return columns
