"""Checks a village and compares it with its history, to get the data for its pages."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from datetime import date
from functools import partial

from generator.check.check_village import CheckedVillage
from generator.check.kept_versions import check_as_shown
from generator.compare.corrections.correction_kinds import (
    CorrectionHistory,
)
from generator.compare.corrections.published_corrections import read_corrections, read_histories
from generator.compare.corrections.shown_corrections import with_shown
from generator.compare.versions.kept_commits import until_shown
from generator.compare.versions.timeline import Timeline, VillageHistory
from generator.compare.versions.unreached_lists import marked_if_lacking
from generator.core.config.county_config import CountyConfig
from generator.core.values.receipt import Stored
from generator.core.values.resource import Package
from generator.core.values.shown_records import ShownVillage
from generator.core.values.village import Village
from generator.read.registers.receipt_store import look_up, store_of
from generator.read.village_receipts import check_receipts
from generator.render.data.village_data import (
    VillageData,
    closed_unless_displayed,
    corrections_for_readers,
    village_data,
)


def check_with_corrections(
    package: Package, config: CountyConfig, as_of: date, timeline: Timeline
) -> tuple[CheckedVillage, CorrectionHistory]:
    """Return a village checked, and the changes of its files since their publication; nothing is masked."""
    checked_village = check_as_shown(package, config, as_of)
    return checked_village, read_corrections(checked_village, timeline, config)


def load_village(
    records: tuple[Package, Mapping[str, Stored]],
    config: CountyConfig,
    as_of: date,
    history: VillageHistory,
    describe: Callable[[VillageData], ShownVillage] | None = None,
    today: date | None = None,
    checked: tuple[CheckedVillage, CorrectionHistory] | None = None,
) -> VillageData:
    """Return the data for a village's pages and exports, checked as of ``as_of``.

    ``records`` are its package and stored receipts, as ``read_with_receipts`` returns them. ``describe``
    computes the fingerprint of the pages; with it, changes since the logged fingerprint count as corrections.
    Outside a demo county, a list of persons shows names only if ``today`` is within its display period too.
    ``checked`` is what ``check_with_corrections`` returns, if the caller has it.
    """
    package, stored = records
    versions, timeline = history
    checked_village, corrections = checked or check_with_corrections(package, config, as_of, timeline)
    # These records have a newer file with errors, so the site keeps the version that it last showed.
    if kept := [resource for resource in checked_village.package.resources if resource.waiting]:
        versions, timeline = until_shown(history, kept)
        find_receipt = partial(look_up, store_of(config.settings))
        stored = check_receipts(checked_village.package, config, find_receipt)[1]
    today = None if today == as_of or config.settings.is_demo else today
    if today is not None:
        obligations = tuple(
            closed_unless_displayed(obligation, today) for obligation in checked_village.obligations
        )
        checked_village = checked_village._replace(obligations=obligations)
    loaded = village_data(checked_village, config, versions, stored, corrections, timeline)
    fingerprint = describe(loaded) if describe is not None else None
    if fingerprint is not None and config.are_lists_unreached:
        lacks_masks = any(
            resource.private_list.is_forgotten and resource.item.name_display.after == "mask"
            for resource in package.resources
        )
        fingerprint = marked_if_lacking(fingerprint, timeline.logged, lacks_masks=lacks_masks)
    combined = with_shown(corrections, timeline.logged, checked_village, config, fingerprint)
    if combined.entries != corrections.entries:
        loaded = replace(
            loaded, corrections=corrections_for_readers(combined, loaded.checked_village.package, config)
        )
    elif combined.site_changes:
        loaded = replace(loaded, corrections=replace(loaded.corrections, site_changes=combined.site_changes))
    return replace(loaded, shown=fingerprint, today=today)


def read_history(village: Village, config: CountyConfig) -> VillageHistory:
    """Return the history of one village's records, from git and the publication log."""
    return read_histories(config, [village.folder])[village.folder]
