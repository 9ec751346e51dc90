"""Keeps a sentence about one row, or one kind of rows, from passing for the whole table."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from datetime import date

from generator._internal.messages import _, translate_term
from generator._internal.model.answer_rule import EACH_ROW, AnswerRule, RowChoice, Sentence, pieces_of
from generator._internal.site.answers.figures import Rows, figure_of
from generator._internal.site.answers.named_persons import lists_persons
from generator._internal.site.answers.other_records import some_of
from generator._internal.site.parts.number_text import day


def _latest_of(sentence: Sentence) -> set[str | None]:
    return {name for _words, name, operation in pieces_of(sentence.say) if operation == "latest"}


def is_of_each_row(rule: AnswerRule, sentence: Sentence, rows: Rows) -> bool:
    """Return whether a sentence is said of every row: by its rule, or lest the latest pass for the only."""
    if sentence.rows.number == EACH_ROW:
        return True
    if not (latest := _latest_of(sentence)):
        return False
    fields = [field for field in rows.schema.fields if field.name in latest]
    told = {name for one in rule.sentences if one.rows.part == sentence.rows.part for name in _latest_of(one)}
    return any(field.type != "date" for field in fields) and rows.schema.name_of("date") not in told


def of_one_row(text: str, row: Rows, known: date | None) -> str:
    """Return a row's sentence with its day, unless that is ``known``; of a vote, with a lacking majority."""
    when, ayes, present = (
        row.cells(name)[0] if (name := row.schema.name_of(role)) else None
        for role in ("date", "yes", "present")
    )
    if ayes is not None and present is not None and 2 * ayes <= present:
        text = _("{text}（同意的没有过半）。").format(text=text.rstrip("。."))
    return _("{span}，{text}").format(span=day(when), text=text) if when and when != known else text


def earlier_others(sentence: Sentence, rows: Rows) -> Iterator[str]:
    """Yield a remark on the rows that the latest does not replace, since they have another name."""
    lead, dated = rows.schema.name_of("lead"), rows.schema.name_of("date")
    if not lead or not dated or not _latest_of(sentence) - {dated} or lists_persons(rows.schema):
        return
    days = zip(rows.cells(dated), rows.cells(lead), strict=True)
    last = {name: when for when, name in sorted(pair for pair in days if None not in pair)}
    newest = max(last.values(), default=None)
    wording = _("{text}（{qualifiers}）")
    if others := [wording.format(text=name, qualifiers=day(at)) for name, at in last.items() if at != newest]:
        yield _("表里另有{records}，没有算在里面。").format(records=some_of(others))


def other_kinds(choice: RowChoice, rows: Rows, year: int) -> Iterator[str]:
    """Yield what else ``rows`` hold, of which ``choice`` finds none: one may be classed otherwise."""
    for name in choice.where:
        rest = {column: words for column, words in choice.where.items() if column != name}
        others = rows.chosen(replace(choice, where=rest), year)
        if others.rows and (kinds := figure_of(others, name, "list")):
            yield _("表里另有{column}是「{words}」的 {count} 条。").format(
                column=translate_term(name), words=kinds.text, count=len(others.rows)
            )
