"""Tells the editions of one text from other texts in the same folder, by comparing their titles."""

from __future__ import annotations

from collections.abc import Iterable

from generator._internal.model.resource import Resource
from generator._internal.records.edition_titles import subject_in
from generator._internal.site.lookups.articles import article_table

RULES = "village_rules"


def subject_of(resource: Resource) -> str:
    """Return a title without its place and edition, as a key for comparing texts.

    The key is empty for the village's general rules, for an untitled text and for records of other items.
    """
    if resource.item.name != RULES or article_table(resource) is None:
        return ""
    head = resource.table
    title = "".join(head.texts.get(head.schema.name_of("lead") or "", ()))
    return subject_in(title, resource.village.name)


def versions_of(resource: Resource, records: Iterable[Resource]) -> list[Resource]:
    """Return the ``records`` that are versions of ``resource``. A held-back record may be one of any text."""
    subject = subject_of(resource)
    same_slug = (one for one in records if one.slug == resource.slug)
    return [one for one in same_slug if one.is_held_back or subject_of(one) == subject]
