"""Finds the sentences of a record's lead that only recite the rows printed below it.

The "lead" is the answer that opens the page. For example, a sentence that only lists the names of a table's
rows says nothing that the table does not.
"""

from __future__ import annotations

from itertools import takewhile

from generator.core.values.answer_rule import RowChoice, Sentence, pieces_of
from generator.core.values.resource import Resource
from generator.render.answers.answer import Answer
from generator.render.answers.running_figures import rule_named


def recited_sentences(resource: Resource, answer: Answer) -> tuple[str, ...]:
    """Return the sentences of ``answer`` that the page of ``resource`` need not print.

    A sentence may depend on the one before it, so sentences are left out only from the end.
    """
    rule = rule_named(resource.item, answer.name)
    if rule is None or not rule.sentences or rule.each:
        return ()
    lists = tuple(text for text, sentence in answer.declared if _lists_rows(resource, sentence))
    if not _lists_rows(resource, rule.sentences[0]):
        return tuple(takewhile(lambda text: text in lists, reversed(answer.details)))
    fields = (text for text, sentence in answer.declared if _quotes_header(resource, sentence))
    other_details = set(answer.details).difference(lists, fields)
    if other_details or answer.value is not None or answer.lines or answer.remarks:
        return ()
    return (answer.sentence, *answer.details)


def repeats_head(resource: Resource, answer: Answer) -> bool:
    """Return whether a document's answer opens with no facts but the document's title and date."""
    rule = rule_named(resource.item, answer.name)
    if rule is None or not rule.sentences or not _quotes_header(resource, rule.sentences[0]):
        return False
    names = {name for _words, name, _operation in pieces_of(rule.sentences[0].say) if name}
    return names == {"span", resource.item.schema.name_of("lead")}


def _lists_rows(resource: Resource, sentence: Sentence) -> bool:
    """Return whether a sentence lists the titles of all rows of a table, and nothing else."""
    part = sentence.rows.part
    table = resource.parts.get(part) if part else resource.table
    if table is None or not len(table) or sentence.rows != RowChoice(part):
        return False
    titles = table.schema.row.named("title") if table.schema.row else (table.schema.name_of("lead"),)
    placeholders = [(name, operation) for _words, name, operation in pieces_of(sentence.say) if name]
    return any(placeholders == [(title, "list")] for title in titles)


def _quotes_header(resource: Resource, sentence: Sentence) -> bool:
    """Return whether a sentence quotes a document's header fields, which its page lists anyway."""
    has_placeholder = any(name for _words, name, _operation in pieces_of(sentence.say))
    return resource.item.is_document and has_placeholder and sentence.rows == RowChoice()
