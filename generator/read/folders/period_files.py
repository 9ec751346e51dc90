"""Labels several files of the same period for display, since their slugs mean nothing to a villager."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import replace
from itertools import groupby

from generator.core.values.resource import Resource
from generator.read.folders.stored_files import NAMED_FREELY


def told_apart(resources: Iterable[Resource]) -> Iterator[Resource]:
    """Yield the already sorted ``resources``, labelling those that share an item and a period.

    ``position`` numbers them from 1. ``owner`` is set if a file covers one entity that no other file covers.

    Items with named subsidy schemes get no labels, and neither do sets of rules with different titles.
    """
    for _period, group in groupby(resources, key=lambda resource: (resource.item.name, resource.period)):
        files = list(group)
        titles = {file.title_of_set for file in files} - {""}
        if len(files) in (1, len(titles)) or files[0].item.schemes:
            yield from files
            continue
        entities = [_entities(file) for file in files]
        counts = Counter(entity for file_entities in entities for entity in file_entities)
        paths = [file.path for file in _in_numbered_order(files)]
        for resource, file_entities in zip(files, entities, strict=True):
            position = paths.index(resource.path) + 1
            is_only = len(file_entities) == 1 and counts[min(file_entities)] == 1
            yield replace(resource, position=position, owner=min(file_entities) if is_only else "")


def _in_numbered_order(files: list[Resource]) -> list[Resource]:
    """Return elections and rules in the order of their dates, if each states one."""
    if files[0].item.name not in NAMED_FREELY or not files[0].item.is_document:
        return files
    dates = {file.path: file.table.values.get(file.table.schema.name_of("date") or "") for file in files}
    days = {path: column[0] for path, column in dates.items() if column and column[0]}
    return sorted(files, key=lambda file: days[file.path]) if len(days) == len(files) else files


def _entities(resource: Resource) -> set[str]:
    schema = resource.table.schema
    name = schema.name_of("entity")
    if not name:
        return set()
    if schema.book_fields:
        return set(resource.table.texts[name])
    allowed = schema.field_named(name).constraints.get("enum", ())
    return {cell if cell in allowed else "" for cell in resource.table.values.get(name, ())}
