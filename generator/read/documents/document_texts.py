"""Gathers the title and the notes of an election or of village rules."""

from __future__ import annotations

from collections.abc import Iterator

from generator.core.values.record_text import RecordText, TextRole
from generator.core.values.resource import Resource
from generator.core.values.table import Table
from generator.read.documents.edition_titles import says_draft
from generator.read.documents.prose.rules_dates import mentions_adoption
from generator.read.formats.cells.article_numbers import UNNUMBERED
from generator.read.formats.cells.normalise_label import readable_label
from generator.read.grids.titles.table_texts import line_text
from generator.read.grids.titles.unclear_notes import may_overturn_rules
from generator.read.tables.posts import ELECTED


def document_texts(resource: Resource) -> list[RecordText]:
    """Return the texts that may say what a document is, or whose it is."""
    head = resource.table
    title = head.schema.name_of("lead") or ""
    notes = head.schema.name_of("text") or ""
    texts = [RecordText(text, TextRole.TITLE, head.cell_lines.get(title)) for text in _lines(head, title)]
    texts += (line_text(text, head.cell_lines.get(notes)) for text in _lines(head, notes))
    if resource.item.layout != "election":
        texts += _closing_notes(resource)
    return [*texts, *head.titles.texts]


def _closing_notes(resource: Resource) -> Iterator[RecordText]:
    """Yield the paragraphs below the last article that may overturn the rules."""
    for table in filter(len, resource.parts.values()):
        paragraphs = table.texts.get(table.schema.name_of("text") or "", [""])[-1].splitlines()
        labels = table.texts.get(table.schema.name_of("label") or "", [""])
        line: int | None = table.lines[-1]
        if labels[-1] != UNNUMBERED:
            # The row's line and its first paragraph are the article's.
            line = None
            paragraphs = paragraphs[1:]
        for paragraph in filter(may_overturn_rules, paragraphs):
            yield RecordText(readable_label(paragraph), TextRole.NOTE, line)


def _lines(head: Table, name: str) -> list[str]:
    return [readable_label(line) for cell in head.texts.get(name, ()) for line in cell.splitlines()]


def shows_own_status(resource: Resource) -> bool:
    """Return whether a document's page already says that it elected nobody, or what became of a draft."""
    if resource.item.layout == "election":
        return _elects_nobody(resource)
    head = resource.table
    title = " ".join(_lines(head, head.schema.name_of("lead") or ""))
    if not resource.item.is_document or not says_draft(title):
        return False
    # Without a date of adoption, the page calls the text a draft. A bare date contradicts the title.
    is_dated = any(_lines(head, head.schema.name_of("date") or ""))
    return not is_dated or any(map(mentions_adoption, _lines(head, head.schema.name_of("text") or "")))


def _elects_nobody(resource: Resource) -> bool:
    for table in resource.parts.values():
        outcomes = table.texts.get(table.schema.name_of("outcome") or "", ())
        if table.schema.name_of("votes") and len(table):
            return all(outcomes) and bool(outcomes) and ELECTED not in outcomes
    return True
