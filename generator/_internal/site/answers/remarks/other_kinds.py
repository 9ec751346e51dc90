"""Names the rows that an answer leaves out by their kind, since a clerk may have classed one otherwise."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace

from generator._internal.checks.arithmetic.stray_totals import declared_total
from generator._internal.messages import _, translate_term
from generator._internal.model.answer_rule import AnswerRule, pieces_of
from generator._internal.model.item import DisclosureItem
from generator._internal.model.resource import Resource
from generator._internal.site.answers.figures import Rows, figure_of, listed
from generator._internal.site.answers.named_persons import lists_persons, names_somebody
from generator._internal.site.answers.time_spans import DEBTS

_LENT = re.compile("借给(?!本?村(?!民)|集体|我|居委|社区)|^(?:借出|出借)")
_OWED_KINDS = {"借款", "应付款", "其他债务"}


def other_kinds(resource: Resource, rule: AnswerRule, table: Rows, *, has_rows: bool) -> Iterator[str]:
    """Yield what else ``table`` holds: all if ``rule`` finds no row, else what its sum may lack."""
    choice, is_sum = rule.sentences[0].rows, _is_sum(resource.item, rule)
    for name, words in choice.where.items() if is_sum or not has_rows else ():
        rest = {column: own for column, own in choice.where.items() if column != name}
        if has_rows:
            rest[name] = _near_kinds(resource.item, rule, table, name)
        found = table.chosen(replace(choice, where=rest), resource.period.end.year)
        cells = zip(found.rows, found.cells(name), strict=True)
        others = Rows(table.schema, [row for row, cell in cells if cell is not None])
        if others.rows and (kinds := figure_of(others, name, "list")):
            column, told = table.rows[0][0].column(name), set(others.cells(name))
            wording = (
                _("表里另有{column}是「{words}」的至少 {count} 条。")
                if sum(cell in told for cell in column) > len(others.rows)
                else _("表里另有{column}是「{words}」的 {count} 条。")
            )
            text = wording.format(column=translate_term(name), words=kinds.text, count=len(others.rows))
            if is_sum and (names := _names(others, words)):
                text = _("{text}。").format(
                    text=_("{text}（{qualifiers}）").format(text=text.rstrip("。."), qualifiers=names)
                )
            yield text


def lent_rows(resource: Resource, rows: Rows) -> Iterator[str]:
    """Yield a remark if ``rows`` are classed as debts, and the words of some say that the money was lent."""
    kind, lead, closing = map(rows.schema.name_of, ("category", "lead", "closing"))
    if resource.item.name != DEBTS or not (kind and lead and closing):
        return
    cells = zip(rows.rows, rows.cells(kind), rows.cells(lead), strict=True)
    lent = [row for row, own, words in cells if own in _OWED_KINDS and _LENT.search(words or "")]
    if lent and (figure := figure_of(Rows(rows.schema, lent), closing, "sum")) and figure.value:
        yield _("其中 {amount}的事由写的是借出去，可能是别人欠我们的。").format(amount=figure.text)


def _is_sum(item: DisclosureItem, rule: AnswerRule) -> bool:
    """Return whether the first sentence adds up rows, and does not just read a statement's total."""
    first, (label, total) = rule.sentences[0], declared_total(item)
    has_sum = any(form == "sum" for _words, _name, form in pieces_of(first.say))
    return has_sum and total not in first.rows.where.get(label, ())


def _near_kinds(item: DisclosureItem, rule: AnswerRule, table: Rows, name: str) -> tuple[str, ...]:
    """Return the kinds that may be taken for the chosen ones, and of which no sentence tells.

    These are the rest of a wider answer, as debts are to loans. Without one, several kinds are a whole.
    """
    own = set(rule.sentences[0].rows.where[name])
    choices = (one.sentences[0].rows.where.get(name, ()) for one in item.answers if one.sentences)
    near = [word for words in choices if own < set(words) for word in words]
    if not near and len(own) == 1:
        near = table.schema.field_named(name).constraints.get("enum", [])
    told = {word for one in rule.sentences for word in one.rows.where.get(name, ())}
    return tuple(word for word in near if word not in told)


def _names(rows: Rows, words: Sequence[str]) -> str:
    """Return what the first few rows are about, beginning with those that have one of ``words``."""
    lead = rows.schema.name_of("lead")
    if not lead or lists_persons(rows.schema):
        return ""
    names = [name for name in rows.cells(lead) if name and not names_somebody(name)]
    names.sort(key=lambda name: not any(word in name for word in words))
    figure = listed(rows, rows.schema.field_named(lead), names, len(rows.rows) - len(names))
    return figure.text if figure else ""
