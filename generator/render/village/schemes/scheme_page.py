"""One scheme's page: its open lists, its rate and calculator, its earlier totals, and whom to ask.

The page is permanent, so it has no names. Those are only on each batch's page, which expires by its address.
"""

from __future__ import annotations

from collections.abc import Iterator

from generator.core.language import _, translate_term
from generator.core.values.site import Page
from generator.render.answers.expired_list import lookup_sentence
from generator.render.answers.scheme_totals import scheme_contents, scheme_key_url, scheme_link
from generator.render.data.village_data import VillageData
from generator.render.guides.question_panel import page_asking
from generator.render.parts.number_text import join_sentences
from generator.render.renderer import Renderer
from generator.render.village.entitlement.calculator import calculator_script
from generator.render.village.entitlement.latest_lists import LatestList, latest_lists
from generator.render.village.entitlement.list_rates import list_rate_cards
from generator.render.village.schemes.scheme_history import longest_bar, scheme_years
from generator.subjects.subsidies.scheme import Scheme


def scheme_pages(village_data: VillageData, renderer: Renderer) -> Iterator[Page]:
    """Yield a page for each scheme that the village's lists or tables of totals name.

    Version 0.6 gave a scheme's English title a page of its own, so that address has a copy of the page.
    """
    taken = {scheme.key for scheme in village_data.schemes}
    for scheme in village_data.schemes:
        yield _page(village_data, renderer, scheme, scheme.key)
        for key in sorted(scheme.other_keys - taken):
            taken.add(key)
            yield _page(village_data, renderer, scheme, key)


def _page(village_data: VillageData, renderer: Renderer, scheme: Scheme, key: str) -> Page:
    """Return a scheme's page at the address of ``key``."""
    url = scheme_key_url(village_data, key)
    title = translate_term(scheme.name)
    item = (scheme.lists or scheme.batches)[-1].resource.item
    years = list(scheme_years(village_data, scheme))
    cards = [
        card._replace(title=_("What my household can get"))
        for card in list_rate_cards(village_data, [scheme])
    ]
    others = [scheme_link(village_data, other) for other in village_data.schemes if other is not scheme]
    content = renderer.content(
        "scheme.html.j2",
        url,
        title=title,
        names=list(dict.fromkeys((title, scheme.name))),
        lists=_lists(village_data, scheme),
        cards=cards,
        county_url=village_data.superiors.rates_url,
        unlisted="" if scheme.lists else _unlisted_sentences(village_data),
        others=others,
        years=years,
        longest=longest_bar(years),
        asking=page_asking(village_data, item.name, title),
        script=calculator_script().path,
    )
    section = village_data.item_url(item.name)
    return Page(url, title, scheme_contents(scheme), content, section=section, is_copy=key != scheme.key)


def _unlisted_sentences(village_data: VillageData) -> str:
    """Return what a household can do about a scheme that has totals but no list of recipients."""
    reason = _("These payments were published as totals, without names.")
    return join_sentences(reason, lookup_sentence(village_data))


def _lists(village_data: VillageData, scheme: Scheme) -> list[LatestList]:
    """Return the scheme's lists that are on display, or else its last one."""
    urls = {village_data.resource_url(batch.resource) for batch in scheme.lists}
    scheme_lists = [latest_list for latest_list in village_data.once(latest_lists) if latest_list.url in urls]
    return [latest_list for latest_list in scheme_lists if latest_list.last] or scheme_lists[:1]
