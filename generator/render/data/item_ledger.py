"""Gives pages the ``Ledger`` of an item."""

from __future__ import annotations

from generator.render.data.village_data import VillageData
from generator.subjects.finance.ledger import Ledger


def ledger_of(village_data: VillageData, item_name: str) -> Ledger:
    """Return the ledger of an item's published money tables. Call it through ``village_data.once``."""
    summaries = village_data.summaries
    return Ledger(
        summaries[resource.path].file
        for resource in village_data.items[item_name]
        if resource.path in summaries
    )
