"""Decides the item and slug of a batch. A stored list keeps both.

A *draft* is a parsed table that is not written yet.

A *batch* is one round of payments under a *scheme*, such as a grain subsidy. Its *address* is its item and
its slug, which is the part of the file's name after the period.
"""

from __future__ import annotations

from dataclasses import replace

from generator.core.values.batch_name import BatchName
from generator.core.values.item import DisclosureItem
from generator.core.values.period import is_slug
from generator.core.values.schemes import spelt_name
from generator.importer.recognise.batch_words import batch_words
from generator.importer.recognise.identity.welfare_rows import as_welfare_list, welfare_scheme
from generator.importer.recognise.import_context import SheetContext
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.recognise.table_identity import CountyIndex
from generator.subjects.subsidies.batch import TOTALS, scheme_key


def batch_identity(item: DisclosureItem, slug: str, index: CountyIndex) -> BatchName:
    """Return what a batch is, however its slug spells that and whichever item has it."""
    name = item.batch_of(slug)
    # Earlier releases took 第二批 (second batch) for a part of the scheme's name.
    words = batch_words(item.scheme_title(slug))
    welfare = welfare_scheme(words.rest, item, index)
    scheme = welfare[1] if welfare else scheme_key(words.rest, item.schemes)
    return BatchName(scheme, words.kind or name.kind, name.label or words.label)


def stored_slug(draft: ParsedTable, sheet: SheetContext) -> str | None:
    """Return the slug under which a draft's batch is already stored for its period, or None."""
    stored = sheet.context.stored(draft.village, draft.item, draft.period)
    if draft.slug in stored:
        return draft.slug
    index = sheet.context.directory
    identity = batch_identity(draft.item, draft.slug, index)
    return next((slug for slug in stored if batch_identity(draft.item, slug, index) == identity), None)


def with_address(draft: ParsedTable, sheet: SheetContext) -> ParsedTable:
    """Return a batch under the item and slug at which it is to be stored."""
    item = draft.item
    stored = stored_slug(draft, sheet)
    if stored is not None:
        return replace(draft, slug=stored)
    if welfare := welfare_scheme(item.scheme_title(draft.slug), item, sheet.context.directory):
        return as_welfare_list(draft, *welfare, sheet)
    name = item.batch_of(draft.slug)
    scheme = _stored_scheme(draft, sheet) or _readable_slug(name.scheme, item)
    plain = name._replace(scheme=scheme)
    # A word that is joined to a plain slug would be read back as a part of the scheme's title.
    is_faithful = bool(scheme) and item.batch_of(plain.slug) == plain
    return replace(draft, slug=plain.slug) if is_faithful else draft


def _stored_scheme(draft: ParsedTable, sheet: SheetContext) -> str:
    """Return the slug that earlier lists gave a draft's unlisted scheme, or ""."""
    item = draft.item
    if not spelt_name(draft.slug):
        return ""
    key = scheme_key(item.scheme_title(draft.slug), item.schemes)
    for slug in sheet.context.stored_slugs(draft.village, item):
        if scheme_key(item.scheme_title(slug), item.schemes) == key:
            return item.batch_of(slug).scheme
    return ""


def _readable_slug(scheme: str, item: DisclosureItem) -> str:
    """Return a plain slug for an encoded scheme with a Latin name; "" for any other scheme."""
    name = spelt_name(scheme)
    if not name or item.open_schemes is None:
        return ""
    slug = "-".join(name.lower().split())
    # The slug must not be read back as another scheme, or its last word as the number of a batch.
    is_faithful = slug not in item.schemes and item.batch_of(slug) == BatchName(slug)
    shows_more = item.withholds(scheme) and not item.withholds(slug)
    return slug if is_slug(slug) and is_faithful and not shows_more else ""


def summarised_scheme(draft: ParsedTable) -> str:
    """Return the subsidy of a summary that has no column of subsidies; "" for any other table."""
    lead = draft.item.schema.name_of("lead") or ""
    is_of_one = draft.item.name == TOTALS and draft.records and lead not in draft.columns[0]
    return draft.records[0].cells.get(lead, "") if is_of_one else ""


def with_summary_slug(draft: ParsedTable, sheet: SheetContext) -> ParsedTable:
    """Return the summary of one subsidy under that subsidy's name, so that it replaces no other's."""
    name = summarised_scheme(draft)
    if not name or sheet.asked.slug or sheet.name.period:
        return draft
    for slug, stored in sheet.context.stored(draft.village, draft.item, draft.period).items():
        if name in stored.table.column(draft.item.schema.name_of("lead") or ""):
            return replace(draft, slug=slug)
    slug = scheme_key(name, {})
    return replace(draft, slug=slug) if is_slug(slug) and not sheet.context.hides(name) else draft
