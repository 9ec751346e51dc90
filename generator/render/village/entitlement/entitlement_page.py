"""The page "What my household can get", which calculates with published rates ("standards").

A village's build does not read the county's records. Its page links to the county's page of the same name,
and the script puts that page's standards in the link's place.
"""

from __future__ import annotations

from generator.core.language import _
from generator.core.values.site import NavEntry, Page
from generator.render.answers.scheme_totals import scheme_link
from generator.render.data.village_data import VillageData
from generator.render.guides.question_panel import page_asking
from generator.render.parts.links import ListLink
from generator.render.renderer import Renderer
from generator.render.village.entitlement.calculator import calculator_of, current_standards
from generator.render.village.entitlement.latest_lists import latest_lists
from generator.render.village.entitlement.list_rates import list_rate_cards
from generator.render.village.entitlement.my_household import my_household

_NAME = "entitlement"


def entitlement_entry(village_data: VillageData) -> NavEntry:
    """Return the page's title and address."""
    return NavEntry(_("What my household can get"), f"{village_data.url}{_NAME}/")


def has_rates(village_data: VillageData) -> bool:
    """Return whether there are rates to estimate from. Other pages and search offer the page only then."""
    return village_data.once(_has_rates)


def _has_rates(village_data: VillageData) -> bool:
    if village_data.superiors.rates_url or current_standards(village_data):
        return True
    return any(card.kind for card in list_rate_cards(village_data, village_data.schemes))


def entitlement_page(village_data: VillageData, renderer: Renderer) -> Page:
    """Return the page with the village's own standards and a link to the county's.

    The page exists without rates too, so that a link to it keeps working.
    """
    entry = entitlement_entry(village_data)
    rates_url = village_data.superiors.rates_url
    county = ListLink(_("County subsidy rates"), _("Paid by age or by area"), None, rates_url)
    view = calculator_of(village_data, *current_standards(village_data))
    schemes = village_data.schemes
    if not rates_url:
        # Beside the county's rates, a list's rate would put the same land into the household's total twice.
        view = view._replace(cards=(*view.cards, *list_rate_cards(village_data, schemes)))
    is_offered = has_rates(village_data)
    scheme_links = [scheme_link(village_data, scheme) for scheme in schemes]
    subsidy_lists = [latest for latest in village_data.once(latest_lists) if latest.is_subsidy]
    content = renderer.content(
        "entitlement.html.j2",
        entry.url,
        view=view,
        schemes=scheme_links,
        county=county if rates_url else None,
        lists=subsidy_lists,
        has_rates=is_offered,
        mine=my_household(village_data) if is_offered else None,
        asking=page_asking(village_data, _NAME, entry.title),
    )
    description = _(
        "Enter your shares, age or land area to see your dividend, old-age allowance or farm subsidy, "
        "when it is paid and what to bring"
    )
    return Page(entry.url, entry.title, description, content)
