"""Links to guides. A guide is on its item's page, or else on the "whom to ask" page.

A guide answers a question about villagers' rights with articles of the statutes; see ``guide_views``.
"""

from __future__ import annotations

from collections.abc import Container, Iterator

from generator.core.language import translate_term
from generator.render.data.lookups.guides_in_force import APPEAL, REPLY, GuideInForce
from generator.render.data.village_data import VillageData
from generator.render.guides.whom_to_ask import whom_to_ask_url
from generator.render.parts.links import ListLink


def guide_url(village_data: VillageData, entry: GuideInForce) -> str:
    """Return the page that best answers a guide's question."""
    if entry.guide.name in (REPLY, APPEAL):
        return whom_to_ask_url(village_data)
    if entry.item in village_data.items:
        return village_data.item_url(entry.item)
    return f"{whom_to_ask_url(village_data)}#{entry.anchor}"


def guide_links(village_data: VillageData, items: Container[str]) -> Iterator[ListLink]:
    """Yield a link to the first guide of each of ``items``; an item's other guides are on the same page.

    While a list of persons is on display, its page has both the names and the guide.
    """
    firsts = {entry.item: entry for entry in reversed(village_data.guides) if entry.item in items}
    for entry in reversed(firsts.values()):
        url = guide_url(village_data, entry)
        for newest in village_data.items.get(entry.item, ())[-1:]:
            if newest.item.is_private and newest.path in village_data.tables:
                url = village_data.resource_url(newest)
        if entry.guide.name not in (REPLY, APPEAL) and "#" not in url:
            url = f"{url}#{entry.anchor}"
        yield ListLink(translate_term(entry.guide.asked[0]), "", None, url)
