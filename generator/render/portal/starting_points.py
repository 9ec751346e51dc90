"""The pages of a village that the demo's tour links to."""

from __future__ import annotations

from generator.render.data.village_data import VillageData
from generator.render.village.corrected_rows import row_fragment
from generator.render.village.year.ledger_year import main_ledger_item


def starting_points(village_data: VillageData) -> dict[str, str]:
    """Return the address of the village's home, and of the ledger entry that it corrected last, if any."""
    starts = {"home": village_data.url}
    ledgers = {
        resource.path: resource
        for resource in village_data.items.get(main_ledger_item(village_data) or "", ())
    }
    for correction in village_data.corrections.entries:
        ledger = ledgers.get(correction.path)
        if ledger and (fragment := row_fragment(village_data, ledger, correction)):
            return starts | {"correction": village_data.resource_url(ledger) + fragment}
    return starts
