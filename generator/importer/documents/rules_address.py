"""Decides which stored set of rules an imported text corrects, so that it never replaces another set."""

from __future__ import annotations

from collections.abc import Mapping
from itertools import count

from generator.core.config.county_config import CountyConfig
from generator.core.values.item import DisclosureItem
from generator.core.values.period import read_stem
from generator.importer.documents.check_document import DocumentDraft
from generator.read.documents.document_yaml import fields_of, rows_of
from generator.read.documents.edition_titles import subject_in
from generator.read.stems.standing_files import stored_records


def slug_of_rules(draft: DocumentDraft, config: CountyConfig) -> str:
    """Return the slug of the period's set with the same subject or most articles, or else a free number."""
    item = draft.item
    stored: dict[str, Mapping[str, str]] = {}
    folder = config.settings.content / draft.village.folder / item.name
    for stem, path in stored_records(folder, item.formats).items():
        period, slug = read_stem(stem)
        if period == draft.period:
            stored[slug] = fields_of(item, path.read_bytes(), path.name)

    def subject(fields: Mapping[str, str]) -> str:
        return subject_in(fields.get(item.schema.name_of("lead") or "", ""), draft.village.name)

    for slug, fields in stored.items():
        if subject(fields) == subject(draft.fields):
            return slug
    for slug, fields in stored.items():
        articles = _articles(item, fields)
        if len(articles & _articles(item, draft.fields)) * 2 >= len(articles):
            return slug
    return next(slug for slug in map(str, count(2)) if slug not in stored) if "" in stored else ""


def _articles(item: DisclosureItem, fields: Mapping[str, str]) -> set[str]:
    return {max(row.values(), key=len) for part in item.parts for row in rows_of(fields, part)}
