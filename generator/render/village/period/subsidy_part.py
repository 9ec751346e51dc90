"""The part of a record's page that only subsidies have: the payees, the scheme and its calculator."""

from __future__ import annotations

from dataclasses import dataclass

from generator.core.values.resource import Resource
from generator.render.answers.expired_list import until_notice
from generator.render.answers.scheme_totals import scheme_link, scheme_of
from generator.render.data.village_data import VillageData
from generator.render.parts.links import ListLink
from generator.render.village.entitlement.calculator import CalculatorView, period_calculator
from generator.render.village.payment_lists import PaymentsView, closed_view, payments_view


@dataclass(slots=True)
class SubsidyPart:
    """A list on display has ``payments``. Once its names are removed, it has ``closed_payments``."""

    payments: PaymentsView | None = None
    closed_payments: PaymentsView | None = None
    scheme: ListLink | None = None
    calculator: CalculatorView | None = None
    # The notice on the last day of a list's display.
    until: str = ""


def subsidy_part(village_data: VillageData, resource: Resource) -> SubsidyPart:
    """Return what a record says about subsidies; the part is empty for other records."""
    closed = village_data.closed.get(resource.path)
    scheme = scheme_of(village_data, resource)
    return SubsidyPart(
        payments=payments_view(village_data, resource),
        closed_payments=closed_view(resource, closed) if closed else None,
        scheme=scheme_link(village_data, scheme) if scheme else None,
        calculator=period_calculator(village_data, resource),
        until=until_notice(village_data, resource),
    )
