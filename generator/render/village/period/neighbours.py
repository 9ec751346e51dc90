"""Links from a record's page to the records before and after it."""

from __future__ import annotations

from generator.core.values.resource import Resource
from generator.render.answers.editions import edition_of, neighbouring_editions
from generator.render.answers.time_spans import (
    shows_whole_period,
    whole_period_url,
)
from generator.render.data.village_data import VillageData
from generator.render.parts.links import ListLink
from generator.render.parts.number_text import (
    month_of,
)
from generator.render.village.disclosure_lines import (
    distinct_title,
)
from generator.subjects.rules.edition import RULES


def neighbours_of(village_data: VillageData, resource: Resource) -> tuple[Resource | None, Resource | None]:
    """Return what was disclosed before ``resource`` and after it."""
    if resource.item.name == RULES and (edition := edition_of(village_data, resource)):
        return neighbouring_editions(edition)
    resources, item = village_data.items[resource.item.name], resource.item
    siblings = [record for record in resources if record.slug == resource.slug]
    if item.period_kind is not None and not item.schemes and len(siblings) < len(resources):
        # No period is skipped because its files have other names.
        siblings = list({record.period: record for record in (*resources, *siblings)}.values())
    position = next(index for index, sibling in enumerate(siblings) if sibling is resource)
    before = siblings[position - 1] if position else None
    return before, siblings[position + 1] if position + 1 < len(siblings) else None


def link_to(village_data: VillageData, resource: Resource | None) -> ListLink | None:
    """Return a link to a neighbouring record; its note is the month, if the record is a month's."""
    if resource is None:
        return None
    return village_data.once(_link_to, resource)


def _link_to(village_data: VillageData, resource: Resource) -> ListLink:
    month = month_of(resource.period.start) if resource.period.kind == "month" else ""
    is_whole = shows_whole_period(village_data, resource)
    title = resource.period_title if is_whole else distinct_title(village_data, resource)
    return ListLink(title, month, None, village_data.resource_url(resource))


def link_to_whole(village_data: VillageData, resource: Resource | None) -> ListLink | None:
    """Return a link to all ledgers of a neighbouring record's period."""
    link = link_to(village_data, resource)
    if link and resource and (url := whole_period_url(village_data, resource)):
        return link._replace(title=resource.period_title, url=url)
    return link
