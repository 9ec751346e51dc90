"""Gives pages the ``Coverage`` of an item as of today."""

from __future__ import annotations

from collections.abc import Sequence

from generator.check.calendar.obligations import nil_lines
from generator.core.values.period import read_stem
from generator.core.values.resource import Resource, only_held_back, publishable
from generator.render.data.village_data import VillageData
from generator.subjects.finance.coverage import Coverage


def item_coverage(village_data: VillageData, item: str) -> Coverage:
    """Return what all of an item's tables cover."""
    return village_data.once(_of_item, item)


def _of_item(village_data: VillageData, item: str) -> Coverage:
    return coverage_of(village_data, item, village_data.items.get(item, ()))


def coverage_of(village_data: VillageData, item: str, tables: Sequence[Resource]) -> Coverage:
    """Return what ``tables`` cover, together with the periods in which ``item`` had nothing to report.

    A period is not empty before it is over, or while it has a file that could not be read.
    """
    package = village_data.checked_village.package
    unread = [table.period for table in package.skipped if table.item == item and table.period]
    # A nil line of the register declares that a period had nothing to report.
    stems = (read_stem(line.stem) for line in nil_lines(package, item))
    declared = {
        (period, slug)
        for period, slug in stems
        if period.kind != "day" and village_data.is_past(period.end) and not any(map(period.overlaps, unread))
    }
    return Coverage(list(publishable(tables)), only_held_back(tables), declared)
