"""Names the owner of a period's document, so that one group's plan is not taken for the village's.

A "group" is a villagers' group (村民小组), a part of the village that may have its own money and plans.
"""

from __future__ import annotations

from generator.core.language import join_clauses, translate_term, with_term
from generator.core.values.resource import Resource
from generator.render.answers.remarks.repeats import GROUP_ENTITY
from generator.render.answers.time_spans import files_of, is_part, part_span
from generator.render.data.village_data import VillageData


def document_name(village_data: VillageData, resource: Resource) -> str:
    """Return the words that distinguish a document from its period's others, or name its group; or ""."""
    if own_name := _own_name(village_data, resource):
        return own_name
    title = _names(resource)[0] if is_part(resource) and _is_public(village_data, resource) else ""
    return resource.as_part(title) if title else ""


def document_span(village_data: VillageData, span: str, resource: Resource) -> str:
    """Return a span of time, followed by the document's owner or by which of the period's files it is."""
    own_name = "" if resource.owner and not _is_of_group(resource) else _own_name(village_data, resource)
    return with_term(span, own_name) if own_name else part_span(span, resource)


def _own_name(village_data: VillageData, resource: Resource) -> str:
    """Return a document's title or its only group, if no other of its period has the same."""
    if not _is_public(village_data, resource):
        return ""
    title, group = _names(resource)
    others = {
        name
        for record in files_of(village_data, resource)
        if record.path != resource.path and record.path in village_data.tables
        for name in _names(record)
    }
    if not is_part(resource) and not _is_of_group(resource) and village_data.village.name in title:
        return title if group and group in title else ""
    if group and group not in others and _entities(resource):
        return title if group in title else group
    if not is_part(resource) and _is_of_group(resource):
        return join_clauses(filter(None, (translate_term(GROUP_ENTITY), title)))
    return next((name for name in (title, group) if name and is_part(resource) and name not in others), "")


def _is_public(village_data: VillageData, resource: Resource) -> bool:
    item = resource.item
    is_document = item.is_document and item.period_kind is not None
    return is_document and not item.is_private and resource.path in village_data.tables


def _entities(document: Resource) -> set[object]:
    return set(document.table.values.get(document.table.schema.name_of("entity") or "", ()))


def _is_of_group(document: Resource) -> bool:
    return _entities(document) == {GROUP_ENTITY}


def _names(document: Resource) -> tuple[str, str]:
    """Return a document's title, and its group if it has only one."""
    titles = document.table.values.get(document.table.schema.name_of("lead") or "", ())
    tables = (document.table, *document.parts.values())
    groups = {
        cell for table in tables for cell in table.values.get(table.schema.name_of("group") or "", ()) if cell
    }
    return str(next(iter(titles), None) or ""), str(groups.pop()) if len(groups) == 1 else ""
