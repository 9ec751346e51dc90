"""Extracts from a rendered village the summary that the portal and the audit site need.

An "obligation" is a village's duty to publish one item for one period, such as its ledger for March.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Sequence

from generator.check.calendar.obligations import Obligation, ObligationStatus
from generator.check.check_village import CheckedVillage
from generator.compare.corrections.mistakes import count_mistakes
from generator.core.language.translate import translate_again, translate_term, use_language
from generator.core.values.resource import publishable
from generator.core.values.site import TITLES, Site
from generator.publish.builder.audit_step import AuditStep
from generator.render.audit_editions import audit_english
from generator.render.data.village_data import VillageData, searchable
from generator.render.portal.starting_points import starting_points
from generator.render.portal.township_page import newest_books
from generator.render.portal.village_balance import home_balance
from generator.render.portal.village_spending import yearly_spending
from generator.render.search.village_search import search_url
from generator.render.village.correction_feeds import correction_news
from generator.render.village.disclosure_lines import expected_items
from generator.render.village.entitlement.headline_rates import headline_rates
from generator.render.village.households.household_comparison import household_facts
from generator.render.village.kinds.kind_comparison import kind_figures
from generator.render.village_summaries import LateRecord, SummaryDetails, UnpublishedItem


def summary_details(village_data: VillageData, site: Site) -> SummaryDetails:
    """Return what the portal and the audit site show of the village whose site is ``site``."""
    corrections = count_mistakes(village_data.corrections.entries)
    return obligation_details(village_data.checked_village, corrections)._replace(
        titles=titles_digest(site),
        news=correction_news(village_data),
        site_changes=[change._replace(files=()) for change in village_data.corrections.site_changes],
        per_household=household_facts(village_data),
        kinds=kind_figures(village_data),
        books=newest_books(village_data),
        balance=home_balance(village_data),
        spending=yearly_spending(village_data),
        unpublished=_unpublished(village_data),
        updated=_last_update(village_data),
        year=village_data.now("year").start.year,
        rates=headline_rates(village_data),
        items=[item.name for item in village_data.shown_items()],
        starts=starting_points(village_data) if village_data.config.settings.is_demo else {},
    )


def with_audit_texts(
    details: SummaryDetails, village_data: VillageData, audit_step: AuditStep
) -> SummaryDetails:
    """Return ``details`` with the corrections that the audit site lists, and its English edition's texts."""
    details = details._replace(flagged=audit_step.corrections(village_data))
    english = audit_english(village_data.config)
    if english is None:
        return details
    with use_language(english):
        obligations = obligation_details(village_data.checked_village, details.corrected)
        late = [
            record._replace(item=translate_term(record.item), basis=str(translate_again(record.basis)))
            for record in obligations.late
        ]
        return details._replace(
            english_late=late,
            english_newest=obligations.newest,
            english_flagged=audit_step.corrections(village_data),
        )


def _last_update(village_data: VillageData) -> str:
    """Return the ISO date of the last posting, commit of a public record or correction; "" if none.

    Future dates are ignored. So are private files, so that anyone can reproduce the result from the public
    repository.
    """
    public = {resource.path: resource for resource in publishable(searchable(village_data))}
    days = (
        *(line.posted_from for line in village_data.checked_village.package.publications),
        *map(village_data.committed_on, public.values()),
        *(entry.since for entry in village_data.corrections.entries if entry.path in public),
    )
    return max((day.isoformat() for day in days if day and village_data.has_come(day)), default="")


def _unpublished(village_data: VillageData) -> list[UnpublishedItem]:
    """Return the expected items that are missing after their suggested due date, ledgers first."""
    expected = expected_items(village_data)
    missing: dict[str, list[Obligation]] = {}
    for obligation in sorted(
        village_data.checked_village.obligations, key=lambda obligation: not obligation.item.is_ledger
    ):
        if obligation.state is ObligationStatus.SUGGESTED and obligation.item.name in expected:
            missing.setdefault(obligation.item.name, []).append(obligation)
    return [_newest_run(item_obligations) for item_obligations in missing.values()]


# The newest unbroken range of missing periods, such as April to June, and whether earlier ones are missing
# too.
def _newest_run(missing: Sequence[Obligation]) -> UnpublishedItem:
    earlier = sorted({obligation.period for obligation in missing})
    first = last = earlier.pop()
    while earlier and earlier[-1].following == first:
        first = earlier.pop()
    return UnpublishedItem(missing[0].item.title, first.text, last.text, bool(earlier))


def obligation_details(checked_village: CheckedVillage, corrections: int) -> SummaryDetails:
    """Summarise which of a village's required disclosures were made on time, late or not at all."""
    obligations = checked_village.obligations
    counts = {state.value: 0 for state in ObligationStatus}
    for obligation in obligations:
        counts[obligation.state.value] += 1
    undated = sum(
        duty.state in (ObligationStatus.UNPOSTED, ObligationStatus.POSTED)
        and duty.due is not None
        and duty.due.is_binding
        for duty in obligations
    )
    return SummaryDetails(
        counts=counts,
        held=sum(resource.is_held_back for resource in checked_village.package.resources),
        short=sum(bool(obligation.display and obligation.display.is_short) for obligation in obligations),
        corrected=corrections,
        late=[_late_record(obligation) for obligation in obligations if obligation.days_late],
        newest=_newest(checked_village),
        undated=undated,
    )


def _newest(checked_village: CheckedVillage) -> dict[str, list[str]]:
    """Return, for each periodic item, the title and the status of its newest period."""
    newest: dict[str, list[str]] = {}
    for obligation in checked_village.obligations:
        if obligation.item.period_kind is not None:
            newest.setdefault(obligation.item.name, [obligation.period.title, obligation.state.value])
    return newest


def _late_record(obligation: Obligation) -> LateRecord:
    posted = obligation.first_posted_on if obligation.is_posted else None
    return LateRecord(
        item=obligation.item.title,
        period=obligation.period.title,
        due=obligation.due.day.isoformat() if obligation.due is not None else "",
        posted=posted.isoformat() if posted else "",
        days=str(obligation.days_late) if posted else "",
        basis=obligation.basis,
        period_key=obligation.period.text,
    )


def titles_digest(site: Site) -> str:
    """Return a digest of the titles of a village's pages, which the portal's search shows.

    The titles file also describes each page's download. That is left out, because the portal does not use it.
    """
    path = f"{search_url(site.url)}{TITLES}"
    index = json.loads(next(file.content for file in site.files if file.path == path))
    titles = [index["name"], [page[:3] for page in index["pages"]]]
    return hashlib.sha256(json.dumps(titles).encode()).hexdigest()[:16]
