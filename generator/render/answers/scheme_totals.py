"""A village's subsidy schemes as pages see them: their addresses, and their totals in words.

A scheme is one kind of subsidy, and a batch is one payment of it; see ``subjects.subsidies``.
"""

from __future__ import annotations

from hashlib import sha256

from generator.core.language import _, join_list, translate_term
from generator.core.values.per_village import per_village_and_language
from generator.core.values.period import Period
from generator.core.values.resource import Resource
from generator.core.values.schemes import spelt_name
from generator.render.answers.time_spans import months_of, months_text
from generator.render.data.village_data import VillageData
from generator.render.parts.links import ListLink
from generator.render.parts.number_text import money_text
from generator.subjects.subsidies.scheme import Scheme, SchemeTotal

_DIGEST_LENGTH = 8


def scheme_of(village_data: VillageData, resource: Resource) -> Scheme | None:
    """Return the scheme of a list of recipients; None if the record is not such a list or names no scheme."""
    return village_data.once(_schemes_by_list).get(resource.path)


def _schemes_by_list(village_data: VillageData) -> dict[str, Scheme]:
    return {batch.resource.path: scheme for scheme in village_data.schemes for batch in scheme.lists}


def scheme_url(village_data: VillageData, scheme: Scheme) -> str:
    """Return the address of a scheme's page."""
    return scheme_key_url(village_data, scheme.key)


def scheme_key_url(village_data: VillageData, key: str) -> str:
    """Return the address of the page for a scheme's key.

    The page is outside the folders of the lists, which browsers and search engines are told not to keep. An
    encoded name is replaced by a short digest, because Punycode looks like a scam in a chat.
    """
    name = key
    if spelt_name(name):
        name = sha256(name.encode()).hexdigest()[:_DIGEST_LENGTH]
    return f"{village_data.url}entitlement/{name}/"


def scheme_link(village_data: VillageData, scheme: Scheme) -> ListLink:
    """Return the link to a scheme's page."""
    title = translate_term(scheme.name)
    return ListLink(title, scheme_contents(scheme), None, scheme_url(village_data, scheme))


@per_village_and_language
def scheme_contents(scheme: Scheme) -> str:
    """Return what a scheme's page shows."""
    batch = scheme.latest_regular
    if batch and (batch.rates or batch.usual_rates):
        return _("Rates and payments")
    return _("Payment history")


def covered_text(total: SchemeTotal) -> str:
    """Return the months that a total covers, such as "January–March, July 2026"."""
    first = total.covered[0]
    if len(total.covered) == 1:
        return first.title
    if any(period.kind == "day" for period in total.covered):
        return join_list(period.title for period in total.covered)
    year = Period.holding(first.start, "year")
    months = months_of(total.covered)
    if months == year.months:
        return year.title
    return _("{months} {year}").format(year=first.start.year, months=months_text(months))


def total_sentence(total: SchemeTotal | None) -> str:
    """Return what a scheme's records add up to and which months they cover, or that there is no sum."""
    if total is None:
        return _("These records may overlap or need checking, so they are not added up.")
    if not total.recovered:
        sentence = _("The records for {span} total {paid}.")
    elif not total.paid:
        sentence = _("The records for {span} show {recovered} recovered.")
    elif total.net < 0:
        # The money was paid in an earlier period, so the difference means nothing.
        sentence = _("The records for {span} show {paid} paid and {recovered} recovered.")
    else:
        sentence = _("The records for {span} show {paid} paid and {recovered} recovered, which leaves {net}.")
    return sentence.format(
        span=covered_text(total),
        paid=money_text(total.paid),
        recovered=money_text(total.recovered),
        net=money_text(total.net),
    )
