"""Counts a period's corrections for each owner that a reader can choose."""

from __future__ import annotations

from collections.abc import Sequence

from generator.core.values.resource import Resource
from generator.render.answers.ledger_payments import file_of
from generator.render.data.village_data import VillageData
from generator.render.village.corrected_rows import corrected_rows
from generator.render.village.year.month_bill import MonthBill


def corrections_by_owner(
    village_data: VillageData, files: Sequence[Resource], bill: MonthBill | None
) -> dict[str, int]:
    """Return, by anchor, how many corrections changed an owner's rows. Owners without any are left out.

    The result is empty if a row was moved to another owner. That correction also concerns the former owner,
    who has no row to show for it.
    """
    if bill is None or not bill.choices:
        return {}
    changed: set[tuple[str, str, int]] = set()
    for file in files:
        owner_column = file.item.schema.name_of("entity")
        for row, life in corrected_rows(village_data, file, file.table).items():
            owner = file_of(village_data, file).row_books[row].owner.name
            versions = [version for version in life.versions if version.kind == "changed"]
            if any(cell.column == owner_column for version in versions for cell in version.cells):
                return {}
            changed.update((owner, file.path, version.step) for version in versions)
    counts = {}
    for choice in bill.choices if changed else ():
        if owner_steps := {(path, step) for owner, path, step in changed if owner in choice.owner_names}:
            counts[choice.anchor] = len(owner_steps)
    return counts
