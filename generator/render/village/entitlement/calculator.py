"""The calculator's view, and its script.

"Standards" are published rates, such as a dividend for each share or an allowance by age. A "plan" is the
record of a dividend, and its "payer" is the village's body or the group that pays it.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from functools import cache
from pathlib import PurePosixPath
from typing import NamedTuple

from generator.core.values.item import DisclosureItem
from generator.core.values.period import Period
from generator.core.values.resource import Resource
from generator.core.values.site import File
from generator.render.answers.documents import changes_of
from generator.render.data.village_data import VillageData
from generator.render.templating.own_assets import PACKAGE_THEME, compact, with_digest
from generator.render.village.entitlement.standards import (
    StandardsCard,
    dropped_cards,
    payer_of,
    standards_cards,
)


class CalculatorView(NamedTuple):
    """Published standards, and the address of the script that calculates with them."""

    cards: tuple[StandardsCard, ...]
    script: str


@cache
def calculator_script() -> File:
    """Return the script that calculates with the published rates."""
    return content_asset("assets/entitlement.js")


def content_asset(name: str, head: str = "") -> File:
    """Return a script or style sheet that a page's content links to, so that other pages do not load it.

    ``head`` is published at the start of the file.
    """
    content = head.encode() + compact((PACKAGE_THEME / name).read_bytes(), PurePosixPath(name).suffix)
    return File(with_digest(name, content), content)


def calculator_of(village_data: VillageData, *resources: Resource) -> CalculatorView:
    """Return the calculator for the standards in ``resources``."""
    rules = ((resource, resource.item.entitlement) for resource in resources)
    cards = (
        card for resource, rule in rules if rule for card in standards_cards(village_data, resource, rule)
    )
    return CalculatorView((*cards, *dropped_cards(village_data, resources)), calculator_script().path)


def period_calculator(village_data: VillageData, resource: Resource) -> CalculatorView | None:
    """Return the calculator on a resource's own page, without what that page lists anyway."""
    rule = resource.item.entitlement
    if rule is None:
        return None
    # A document's page prints its text right below.
    text = resource.item.schema.name_of("text") if resource.item.is_document else None
    rule = replace(rule, show=tuple(column for column in rule.show if column != text))
    cards = tuple(standards_cards(village_data, resource, rule))
    return _calculated(CalculatorView(cards, calculator_script().path))


def item_calculator(village_data: VillageData, item: DisclosureItem) -> CalculatorView | None:
    """Return the calculator on an item's page, for its current standards."""
    if item.entitlement is None:
        return None
    current = (resource for resource in current_standards(village_data) if resource.item.name == item.name)
    return _calculated(calculator_of(village_data, *current))


def _calculated(view: CalculatorView) -> CalculatorView | None:
    cards = tuple(card for card in view.cards if card.kind)
    return CalculatorView(cards, view.script) if cards else None


def current_standards(village_data: VillageData) -> list[Resource]:
    """Return each item's resources of the newest year that has begun, or else of the first to come.

    An earlier dividend is included while it may be unpaid, or if its group has no newer one.
    """
    year = village_data.now("year").start.year
    current = []
    for resources in village_data.items.values():
        if resources[-1].item.entitlement is None:
            continue
        begun = [resource.period for resource in resources if resource.period.start.year <= year]
        period = max(begun, default=resources[0].period)
        newest = [resource for resource in resources if resource.period == period]
        current += newest
        payers = set(map(payer_of, newest))
        earlier = (resource for resource in resources if resource.period < period)
        for plan in earlier:
            if _may_be_unpaid(village_data, plan) or _is_last_of_its_payer(plan, period, payers):
                current.append(plan)
    return current


def _is_last_of_its_payer(plan: Resource, newest: Period, payers: set[tuple[object, ...]]) -> bool:
    rule = plan.item.entitlement
    is_recent = plan.period.following == newest and not plan.is_held_back
    return rule is not None and rule.per_share and is_recent and payer_of(plan) not in payers


def _may_be_unpaid(village_data: VillageData, plan: Resource) -> bool:
    """Return whether a dividend's day is still to come, or a document of this year has changed it."""
    rule = plan.item.entitlement
    table = village_data.tables.get(plan.path)
    if rule is None or not rule.per_share or table is None:
        return False
    days = [cell for cell in table.values.get(rule.paid, ()) if isinstance(cell, date)]
    this_year = village_data.now("year").start
    if not all(map(village_data.is_past, days)):
        return True
    return any(notice.period.start >= this_year for notice in changes_of(village_data, plan))
