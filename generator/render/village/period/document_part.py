"""The part of a record's page that only a document has: its facts, text, lists and articles."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from markupsafe import Markup

from generator.core.language import _, join_clauses, translate_term
from generator.core.values.resource import Resource
from generator.core.values.table import Table
from generator.render.answers.documents import (
    MEETING,
    NOTICE,
    changed_by,
    changes_of,
    later_documents,
)
from generator.render.answers.editions import is_dated_by_amendment
from generator.render.data.village_data import VillageData
from generator.render.parts.html_tables import (
    format_cell,
    labelled_cell,
    paragraphs,
)
from generator.render.parts.links import ListLink
from generator.render.parts.number_text import (
    day,
)
from generator.render.village.disclosure_lines import (
    resource_title,
)
from generator.render.village.period.article_jumps import articles_of, as_tuples, is_rule_book, jumps_to
from generator.render.village.period.period_tables import (
    part_html,
)
from generator.render.village.period.statute_view import StatuteView, articles_on_page, statute_view

_MOST_LATER = 3


@dataclass(slots=True)
class DocumentBlock:
    """One list of a document: a heading and its rows, or numbered articles.

    ``jumps`` link to the articles of a long list: number, title, and an empty note.
    """

    title: str
    table: Markup | None
    articles: tuple[tuple[str, str, tuple[str, ...]], ...] = ()
    stages: tuple[tuple[str, str, str], ...] = ()
    jumps: tuple[tuple[int, str, str], ...] = ()


@dataclass(slots=True)
class DocumentPart:
    """A document's content. ``facts`` are its header fields as (label, value)."""

    facts: tuple[tuple[str, str], ...] = ()
    texts: tuple[str, ...] = ()
    blocks: tuple[DocumentBlock, ...] = ()
    rules: StatuteView | None = None
    # The documents that change this one, and those that this one changes.
    changes: tuple[ListLink, ...] = ()
    later_notices: tuple[ListLink, ...] = ()
    later_meetings: tuple[ListLink, ...] = ()


def document_part(village_data: VillageData, resource: Resource, *, is_public: bool) -> DocumentPart:
    """Return a record's links to other documents, and its content if that ``is_public``."""
    later = later_documents(village_data, resource)
    part = DocumentPart(
        rules=statute_view(village_data, resource),
        changes=tuple(_change_links(village_data, resource)),
        later_notices=_later_links(village_data, later, NOTICE),
        later_meetings=_later_links(village_data, later, MEETING),
    )
    if is_public:
        part.facts = _header_fields(resource) if resource.item.is_document else ()
        part.texts = _texts(resource)
        part.blocks = tuple(_blocks(village_data, resource))
    return part


def _header_fields(resource: Resource) -> tuple[tuple[str, str], ...]:
    record = next(resource.table.records(), {})
    pairs = []
    for field in resource.item.schema.fields:
        value: Any = record.get(field.name)
        if value is None or field.role in ("text", "lead", "changes"):
            continue
        is_amendment = field.role == "date" and is_dated_by_amendment(resource)
        label, text = labelled_cell(field, value)
        pairs.append((_("Date amended") if is_amendment else label, text))
    return tuple(pairs)


def _texts(resource: Resource) -> tuple[str, ...]:
    name = resource.item.schema.name_of("text")
    if name is None or not resource.item.is_document or not len(resource.table):
        return ()
    return paragraphs(resource.table.column(name)[0] or "")


def _blocks(village_data: VillageData, resource: Resource) -> Iterator[DocumentBlock]:
    for name, table in resource.parts.items():
        title = translate_term(table.schema.title or name)
        if not len(table):
            continue
        if is_rule_book(table):
            amended = articles_on_page(village_data, resource)
            articles = as_tuples(amended) if amended else articles_of(table)
            yield DocumentBlock(title, None, articles=articles, jumps=jumps_to(articles))
        elif table.schema.is_steps:
            yield DocumentBlock(title, None, stages=tuple(_stages(table)))
        else:
            yield DocumentBlock(title, part_html(village_data, resource, name))


def _stages(table: Table) -> Iterator[tuple[str, str, str]]:
    stage = table.schema.name_of("stage")
    when = table.schema.name_of("date")
    others = [field for field in table.schema.fields if field.name not in (stage, when)]
    for record in table.records():
        notes = [format_cell(field, record[field.name]) for field in others if record[field.name] is not None]
        title = translate_term(str(record[stage or ""] or ""))
        yield title, day(record[when]) if when else "", join_clauses(notes)


def _change_links(village_data: VillageData, resource: Resource) -> Iterator[ListLink]:
    """Yield links to the documents that change a record, and to the records that it changes."""
    for records, note in ((changes_of, _("After the change")), (changed_by, _("Before the change"))):
        for record in records(village_data, resource):
            yield ListLink(
                resource_title(record),
                f"{note} · {record.period.title}",
                None,
                village_data.resource_url(record),
            )


def _later_links(village_data: VillageData, documents: Sequence[Resource], item: str) -> tuple[ListLink, ...]:
    """Return links to the first ``documents`` of an item, and to its page for the rest."""
    later = [record for record in documents if record.item.name == item]
    links = [
        ListLink(resource_title(record), day(record.period.start), None, village_data.resource_url(record))
        for record in later[:_MOST_LATER]
    ]
    if rest := later[_MOST_LATER:]:
        links.append(
            ListLink(_("{count} more").format(count=len(rest)), "", None, village_data.item_url(item))
        )
    return tuple(links)
