"""Distinguishes a period whose record was withdrawn from one that never had a record."""

from __future__ import annotations

from collections.abc import Iterator

from generator.compare.corrections.correction_kinds import Correction, CorrectionKind
from generator.core.language import _
from generator.core.values.period import Period
from generator.render.data.village_data import VillageData


def standing_withdrawals(village_data: VillageData) -> Iterator[Correction]:
    """Yield the withdrawals of the records that were not published again, the newest first."""
    for correction in village_data.corrections.entries:
        if correction.kind == CorrectionKind.REMOVED and not correction.is_undone:
            yield correction


def withdrawn_periods(village_data: VillageData, item_name: str) -> list[Period]:
    """Return the periods of an item's withdrawn records."""
    subjects = (correction.subject for correction in standing_withdrawals(village_data))
    return [subject.period for subject in subjects if subject.item and subject.name == item_name]


def was_withdrawn(village_data: VillageData, item_name: str, period: Period) -> bool:
    """Return whether an item had a published record for some of ``period``, which was then withdrawn."""
    return any(map(period.overlaps, withdrawn_periods(village_data, item_name)))


def withdrawn_notice(periods: str) -> str:
    """Return the notice that replaces "not published" for the ``periods``, which are given in words."""
    return _("The figures for {period} were withdrawn.").format(period=periods)
