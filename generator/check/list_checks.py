"""Checks lists of persons: their privacy options, their commitments and their display periods."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from generator.check.calendar.obligations import (
    Obligation,
)
from generator.core.config.county_config import CountyConfig
from generator.core.language import _, translate_message
from generator.core.values.finding import Finding, Place
from generator.core.values.item import DisclosureItem
from generator.core.values.resource import Package, Resource, postings_of
from generator.read.grids.cell_findings import HIDDEN


def unused_privacy(resource: Resource) -> Iterator[Finding]:
    """Yield a finding for each column of a public item that asks for masking: it has no effect there."""
    if resource.item.is_private:
        return
    for field in resource.item.all_fields:
        if field.privacy in ("surname", "hidden"):
            yield Finding.of("privacy-unused", Place(resource.path, None, field.name))


def commitment_findings(resource: Resource) -> Iterator[Finding]:
    """Yield a finding when a list of persons has no commitment (a salted hash), or no longer matches it."""
    if not resource.item.is_private:
        return
    if resource.private_list.commitment is None or not resource.private_list.salt:
        yield Finding.of("seal-missing", Place(resource.path))
    elif not resource.private_list.commitment.binds(resource.table, resource.private_list.salt):
        yield Finding.of("seal-stale", Place(resource.path))


def unconfirmed_schemes(package: Package) -> Iterator[Finding]:
    """Yield a warning for each stored list that shows only totals until the county confirms its scheme."""
    return unconfirmed_lists(package.resources)


def unconfirmed_lists(resources: Iterable[Resource]) -> Iterator[Finding]:
    """Yield the warnings of ``unconfirmed_schemes`` for ``resources``."""
    for resource in resources:
        if not resource.item.is_private or resource.private_list.is_forgotten:
            continue
        if name := resource.unconfirmed_scheme:
            quoted = translate_message(HIDDEN) if resource.lists_anyone_in(name) else name
            facts = unconfirmed_facts(resource.item, quoted)
            yield Finding.of("sheet-scheme-withheld", Place(resource.path), **facts)


def unconfirmed_facts(item: DisclosureItem, name: str) -> dict[str, str]:
    """Return the facts of the warning about ``name``. A custom item's title is confirmed in its schema."""
    if name != item.title:
        return {"name": name}
    hint = _("If names may be shown, set disclosure.names.during to full in {schema}")
    return {"name": name, "own_hint": hint.format(schema=item.source)}


def missing_lists(
    package: Package, obligations: Sequence[Obligation], config: CountyConfig
) -> Iterator[Finding]:
    """Yield a finding for each list of persons that should be on display, but whose file is missing.

    Only a machine that has the private content folder can know this.
    """
    if config.settings.private_content is None:
        return
    for obligation in obligations:
        resource, display = obligation.resource, obligation.display
        if resource is None or display is None:
            continue
        if resource.private_list.is_forgotten and display.is_running:
            yield Finding.of("list-missing", Place(resource.path), day=display.end.isoformat())


def lists_without_end_date(
    package: Package, obligations: Sequence[Obligation], config: CountyConfig
) -> Iterator[Finding]:
    """Yield a warning for each list of persons that stays hidden because its posting has no end date."""
    for resource in package.resources:
        item = resource.item
        if not item.is_private or item.name_display.during == item.name_display.after:
            continue
        key = (item.name, resource.stem)
        lines = (line for line in package.publications if (line.item, line.stem) == key)
        line = next(reversed(postings_of(lines)), None)
        if line is None or line.posted_from is None or line.posted_to is not None:
            continue
        # Skip lists that were posted before the county began to use this site: nobody will display them.
        if line.posted_from >= config.settings.disclosure_start:
            place = Place(package.publications_path, line.line, "张贴止")
            yield Finding.of("display-endless", place, item=item.title, period=resource.period.title)
