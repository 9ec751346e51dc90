"""Finds the addresses that records had before their files were renamed or joined."""

from __future__ import annotations

from collections.abc import Iterator

from generator.compare.corrections.correction_kinds import Correction
from generator.compare.corrections.regroupings import present_path
from generator.compare.versions.public_versions import record_of
from generator.core.values.period import read_stem
from generator.core.values.resource import BOOK_SLUG, Resource
from generator.privacy.file_names import path_hits
from generator.read.folders.stored_files import record_key, record_stem
from generator.render.data.village_data import VillageData
from generator.render.feeds.correction_reasons import offices_of


def former_addresses(village_data: VillageData) -> Iterator[tuple[str, Resource]]:
    """Yield each former address with the record that has its rows now. Another page may have the address."""
    history = village_data.corrections
    for correction in (*history.entries, *history.rearranged):
        if correction.before is None or not (correction.is_renamed or correction.is_rearranged):
            continue
        stem = record_stem(correction.before.path)
        resource = _present_record(village_data, correction, stem)
        if resource is not None:
            yield f"{village_data.item_url(resource.item.name)}{stem}/", resource
    # A month that was held back has no rows to follow. Its address goes to a ledger that covers the month.
    logged = {record_key(record_of(version.path)) for version in history.replaced}
    for resource in village_data.checked_village.package.resources:
        item = resource.item
        if item.is_ledger and not item.is_private:
            for month in resource.period.parts("month"):
                if f"{item.name}/{month.text}" in logged:
                    yield f"{village_data.item_url(item.name)}{month.text}/", resource


def _present_record(village_data: VillageData, correction: Correction, former_stem: str) -> Resource | None:
    """Return the record with the rows, or else the first of its period. Lists of persons are never copied."""
    period, slug = read_stem(former_stem)
    # A file may have been renamed because its suffix was personal data.
    if slug and not slug.startswith(BOOK_SLUG) and path_hits(slug, offices_of(village_data)):
        return None
    records = [
        resource
        for resource in village_data.items.get(correction.subject.name, ())
        if not resource.item.is_private
    ]
    path = present_path(correction.path, correction.position, village_data.corrections.regroupings)
    if path != correction.path:
        return next((record for record in records if record.path == path), None)
    files = [record for record in records if record.filed_period == period]
    first = files[0] if files and correction.is_rearranged else None
    return next((file for file in files if file.path == path), first)
