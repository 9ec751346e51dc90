"""The view of a guide: its question, the articles that answer it, and the village's related rows."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from generator.core.language import as_sentence, join_list, translate_term
from generator.core.values.item import GuideRows
from generator.render.data.lookups.guides_in_force import GuideInForce
from generator.render.data.village_data import VillageData
from generator.render.parts.facts import facts_of
from generator.render.parts.links import ListLink


class ServiceView(NamedTuple):
    """One row that a guide shows, such as the window that takes applications; ``source`` is its table."""

    title: str
    facts: tuple[tuple[str, str], ...]
    source: ListLink


class GuideView(NamedTuple):
    """A question, what the articles say to it, and their citations (``basis``)."""

    anchor: str
    question: str
    sentences: tuple[str, ...]
    basis: str
    services: tuple[ServiceView, ...] = ()


def item_guides(village_data: VillageData, item: str) -> tuple[GuideView, ...]:
    """Return the guides of one item."""
    return tuple(guide_view(village_data, entry) for entry in village_data.guides if entry.item == item)


def guide_view(village_data: VillageData, entry: GuideInForce) -> GuideView:
    """Return one guide in the language of the page."""
    guide = entry.guide
    summaries = [translate_term(article.summary) for article in entry.articles]
    citations = dict.fromkeys(article.citation for article in entry.articles)
    return GuideView(
        anchor=entry.anchor,
        question=translate_term(guide.asked[0]),
        sentences=tuple(map(as_sentence, summaries)),
        basis=join_list(citations),
        services=tuple(_services(village_data, guide.rows)) if guide.rows else (),
    )


def _services(village_data: VillageData, rows: GuideRows) -> Iterator[ServiceView]:
    """Yield the matching rows of the item's newest table; an older one may be out of date."""
    for resource in village_data.items.get(rows.item, ())[-1:]:
        table = village_data.tables.get(resource.path)
        lead = resource.item.schema.name_of("lead")
        if table is None or lead is None or resource.item.is_private:
            return
        source = ListLink(resource.title, "", None, village_data.resource_url(resource))
        for record in table.records():
            if rows.about in str(record[lead] or ""):
                yield ServiceView(str(record[lead]), facts_of(table.schema, record, rows.show), source)
