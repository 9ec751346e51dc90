"""A village's categories, and the rows of their pages: each item with a summary of its current state.

A "category" is a heading of the menu, such as finance. A "scheme" is one kind of subsidy. An obligation (a
``duty``) is one period of one item that the village should disclose.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import NamedTuple

from generator.check.calendar.obligations import Obligation
from generator.core.language import _, join_list, ngettext
from generator.core.values.item import DisclosureItem
from generator.core.values.period import Period
from generator.core.values.resource import Resource
from generator.render.answers.answer import Answer
from generator.render.answers.editions import current_versions
from generator.render.answers.plain_answers import NIL, ROWS
from generator.render.answers.scheme_totals import scheme_of
from generator.render.answers.village_answers import item_lead, lead_answer, page_lead
from generator.render.data.village_data import VillageData
from generator.render.parts.links import ListLink, MenuEntry
from generator.render.parts.status_badges import Badge, Tone
from generator.render.village.disclosure_lines import missing_badge, obligation_line, resource_title
from generator.render.village.payment_lists import (
    list_rank,
    payment_doubts,
    payment_summary,
    year_total,
)
from generator.subjects.rules.edition import RULES
from generator.subjects.rules.succession import text_key

_MAX_NAMED_ITEMS = 3
_CATEGORY_ICONS = {
    "finance": "book", "welfare": "care", "election": "vote", "rules": "rules", "projects": "road",
    "assets": "field", "services": "stamp", "supervision": "find", "community": "people", "affairs": "bell",
}  # fmt: skip
# Other items have the icon of their category.
_ICONS = {
    "cadre_pay": "people", "debts": "slip", "receivables": "slip", "donations": "gift", "subsidy": "coin",
    "finance_summary": "chart", "balance_sheet": "chart", "operating_funds": "gov", "special_funds": "gov",
    "distribution": "coin", "finance_plan": "day", "village_plan": "day", "land_compensation": "field",
    "contracts": "paper", "assets": "shop", "inventory": "find", "plots": "leaf", "homesteads": "home",
    "relief_funds": "drop", "roster": "people", "team_structure": "people", "committees": "people",
    "one_matter": "coin", "tenders": "paper", "petitions": "ask", "facilities": "care", "meeting": "vote",
    "law_popularisation": "rules", "seal_log": "stamp", "org_code": "stamp",
}  # fmt: skip


class CategoryRow(NamedTuple):
    """An item, or one of its schemes, with a link to its newest record."""

    title: str
    icon: str
    url: str
    answer: Answer | None
    # Names the newest record, for a row without an ``answer``.
    note: str
    chip: Badge | None
    # A period that is still to be disclosed.
    missing: ListLink | None = None
    # The link to the item's other periods, if there are any.
    periods: ListLink | None = None
    # What a scheme paid in the whole year, if ``note`` has only some of the year's batches.
    year_total: str = ""
    # The doubts about the totals in ``note`` and ``year_total``.
    doubts: tuple[str, ...] = ()

    @property
    def is_nil(self) -> bool:
        """Return whether the row says only that there was nothing to report."""
        answer = self.answer
        return answer is not None and answer.name == NIL and not (answer.remarks or self.missing)


def category_rows(village_data: VillageData, item: DisclosureItem) -> Iterator[CategoryRow]:
    """Yield the row of an item, or one for each of its schemes."""
    obligations = [duty for duty in village_data.checked_village.obligations if duty.item.name == item.name]
    has_several = bool(item.schemes) or item.cadence == "standing"
    newest: dict[str, Obligation] = {}
    begun = [duty for duty in obligations if village_data.has_come(duty.period.start)]
    coming = [duty for duty in obligations if not village_data.has_come(duty.period.start)]
    for obligation in (*begun, *reversed(coming)):
        if obligation.resource is not None:
            newest.setdefault(text_key(obligation.resource) if has_several else "", obligation)
    listed = list(newest.values()) or obligations[:1]
    if newest and item.pays_in_batches:
        listed = _one_per_scheme(village_data, listed)
    if newest and item.name == RULES:
        listed = list(_current_editions(village_data, listed))
    rows = [_row(village_data, item, duty, is_alone=len(listed) == 1 and not item.schemes) for duty in listed]
    if len(obligations) > len(listed):
        periods = ListLink(item.shown_title, "", None, village_data.item_url(item.name))
        rows[0] = rows[0]._replace(periods=periods)
    missing = next((duty for duty in obligations if duty.is_open and duty.resource is None), None)
    if missing is not None and missing is not listed[0]:
        line = ListLink(missing.period.title, "", missing_badge(village_data, missing), "")
        if rows[0].title != item.shown_title and item.schemes:
            # The item owes a list for the period, but no particular scheme does.
            url = village_data.item_url(item.name)
            rows.append(CategoryRow(item.shown_title, rows[0].icon, url, None, line.title, line.chip))
        else:
            rows[0] = rows[0]._replace(missing=line)
    yield from rows


def _one_per_scheme(village_data: VillageData, obligations: list[Obligation]) -> list[Obligation]:
    """Return ``obligations`` with only the leading batch of each subsidy scheme."""
    by_scheme: dict[str, list[Resource]] = {}
    for resource in (obligation.resource for obligation in obligations if obligation.resource):
        scheme = scheme_of(village_data, resource)
        by_scheme.setdefault(scheme.key if scheme else resource.path, []).append(resource)
    leading = (max(batches, key=partial(list_rank, village_data)) for batches in by_scheme.values())
    return [village_data.obligations[resource.path] for resource in leading]


def _current_editions(village_data: VillageData, obligations: list[Obligation]) -> Iterator[Obligation]:
    """Yield the edition in force of each text of ``obligations``, or a held-back one that may replace it."""
    for resource in (obligation.resource for obligation in obligations if obligation.resource):
        shown = [resource] if resource.is_held_back else current_versions(village_data, resource)
        yield from (village_data.obligations[resource.path] for resource in shown)


def _row(
    village_data: VillageData, item: DisclosureItem, obligation: Obligation, *, is_alone: bool
) -> CategoryRow:
    line = obligation_line(village_data, obligation)
    resource = obligation.resource
    title = item.shown_title
    name = obligation.period.title
    if resource is not None and not is_alone:
        title = resource.subject if item.schemes else resource_title(resource)
        answer = (lead_answer if item.is_document else page_lead)(village_data, resource)
    else:
        answer = item_lead(village_data, item.name)
    if resource is not None and item.is_document and not resource.is_held_back:
        name = resource_title(resource)
    # This page outlasts the display of a list of persons, so it has only the total that stays public.
    url = line.url
    doubts: tuple[str, ...] = ()
    if resource is not None and item.is_private:
        payment = payment_summary(village_data, resource)
        url = payment.url
        doubts = tuple(payment_doubts(village_data, resource, Period.holding(resource.period.end, "year")))
        if item.schemes:
            title = payment.title
        if payment.total:
            name = _("{span}: {text}").format(span=name, text=payment.total)
    is_nil = answer is not None and answer.name == NIL
    if answer is not None and not is_nil and (answer.name == ROWS or item.is_private):
        answer = None
    if answer is not None and not (resource and resource.is_held_back):
        url = answer.url
    if resource is None and line.note:
        name = _("{span}: {text}").format(span=name, text=line.note)
    is_usual = line.chip is not None and line.chip.tone is Tone.OK and (answer or not line.chip.due)
    chip = None if is_usual or is_nil else line.chip
    total = year_total(village_data, resource) if resource and item.pays_in_batches else ""
    return CategoryRow(
        title=title,
        icon=_ICONS.get(item.name) or category_icon(item.category),
        url=url,
        answer=answer,
        note=name,
        chip=chip,
        year_total=total,
        doubts=doubts,
    )


def menu_entries(village_data: VillageData) -> Iterator[MenuEntry]:
    """Yield one entry for each category that this village has items in."""
    categories: dict[str, list[DisclosureItem]] = {}
    for item in village_data.shown_items():
        categories.setdefault(item.category, []).append(item)
    for category, items in categories.items():
        title = village_data.category_title(category)
        note = join_list(item.shown_title for item in items[:_MAX_NAMED_ITEMS])
        if len(items) > _MAX_NAMED_ITEMS:
            note += ngettext(
                " and more ({count} item in total)", " and more ({count} items in total)", len(items)
            ).format(count=len(items))
        yield MenuEntry(title, note, village_data.category_url(category), category_icon(category))


def category_icon(category: str) -> str:
    """Return the name of a category's icon."""
    return _CATEGORY_ICONS.get(category, "paper")
