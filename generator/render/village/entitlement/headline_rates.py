"""An office's first few rates, for the pages that open with them."""

from __future__ import annotations

from collections.abc import Iterable
from decimal import Decimal

from generator.render.answers.documents import change_remarks
from generator.render.answers.remarks.caveats import remarks_on
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import unrounded
from generator.render.parts.page_language import is_in_page_language
from generator.render.village.entitlement.calculator import current_standards
from generator.render.village_summaries import HeadlineRate

_MOST_RATES = 3


def leading_rates(rates: Iterable[HeadlineRate]) -> list[HeadlineRate]:
    """Return the few rates that a page shows. Those named in the page's language come first."""
    return sorted(rates, key=lambda rate: not is_in_page_language(rate.name))[:_MOST_RATES]


def headline_rates(office: VillageData) -> list[HeadlineRate]:
    """Return the schemes of the county's current standards; none if they need a warning."""
    if office.village.kind != "county":
        return []
    schemes: dict[HeadlineRate, list[tuple[Decimal, str]]] = {}
    for resource in current_standards(office):
        rule = resource.item.entitlement
        schema = resource.item.schema
        lead = schema.name_of("lead")
        if rule is None or resource.item.is_private or rule.per_share or not lead:
            continue
        if resource.is_held_back or any((*change_remarks(office, resource), *remarks_on(office, [resource]))):
            return []
        source = office.item_url(resource.item.name), resource.period.start.year
        for row in office.tables[resource.path].records():
            if row[lead] and row[rule.rate] is not None:
                scheme = HeadlineRate(
                    *source, row[lead], schema.field_named(rule.rate).unit, row[rule.per] or ""
                )
                schemes.setdefault(scheme, []).append((row[rule.rate], str(row.get(rule.paid) or "")))
    headlines = []
    for scheme, rates in schemes.items():
        lowest = min(rates)[0]
        highest = max(rates)[0]
        payment_times = {paid for _rate, paid in rates}
        paid = payment_times.pop() if len(payment_times) == 1 else ""
        headlines.append(scheme._replace(lowest=unrounded(lowest), has_higher=lowest < highest, paid=paid))
    return headlines
