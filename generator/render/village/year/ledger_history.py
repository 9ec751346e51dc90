"""A ledger's newest twelve periods, for the page of its item."""

from __future__ import annotations

from typing import NamedTuple

from generator.render.answers.time_spans import counted_once
from generator.render.data.item_coverage import item_coverage
from generator.render.data.village_data import VillageData
from generator.render.village.year.bill_parts import EntityPart, entity_parts
from generator.render.village.year.chart_periods import periods_of
from generator.render.village.year.ledger_charts import (
    BalanceLine,
    FlowChart,
    balance_line,
    is_in_money,
    recent_flows,
)
from generator.render.village.year.ledger_year import bill_of


class LedgerHistory(NamedTuple):
    """The charts of all entities together, their ``parts``, and the address of the year's bill or ""."""

    line: BalanceLine | None
    flows: FlowChart | None
    parts: tuple[EntityPart, ...]
    year_url: str


def ledger_history(village_data: VillageData, item: str) -> LedgerHistory | None:
    """Return the history of an item that counts money in one series of periods; None if it has no chart."""
    resources = counted_once(village_data.items.get(item, ()))
    if any(resource.slug and resource.item.schemes for resource in resources):
        return None
    known = [
        village_data.summaries[resource.path]
        for resource in resources
        if resource.path in village_data.summaries
    ]
    if not all(map(is_in_money, known)):
        return None
    summaries = [summary for _period, summary in periods_of(known) if summary is not None]
    coverage = item_coverage(village_data, item)
    line = balance_line(summaries, village_data.covered_until, coverage)
    flows = recent_flows(village_data, summaries, coverage.empty)
    if line is None and flows is None:
        return None
    return LedgerHistory(line, flows, entity_parts(summaries), bill_of(village_data, summaries[-1].resource))
