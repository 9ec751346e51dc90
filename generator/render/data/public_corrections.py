"""Decides which former cells are public. Pages and downloads must take a correction's rows from here.

A correction's ``changes`` are its edited rows, and ``gone`` are the rows of a record that was withdrawn. A
"successor" is a record that took the withdrawn one's place.
"""

from __future__ import annotations

from dataclasses import replace

from generator.compare.changes.rows.file_diff import FileChanges
from generator.compare.changes.rows.plain_cells import without_free_text
from generator.compare.changes.rows.redaction import redacted
from generator.compare.corrections.correction_kinds import Correction, CorrectionKind, Withdrawal
from generator.compare.corrections.former_rows import listed_rows
from generator.core.values.item import DisclosureItem
from generator.render.data.village_data import VillageData


def public_correction(village_data: VillageData, correction: Correction) -> Correction:
    """Return one of the village's corrections with only the public cells in ``changes`` and ``gone``.

    A record may have been withdrawn to take a name out. So its rows and its earlier corrections keep only
    figures, dates, standard words, and texts that its successor shows today in the same column. The changes
    of a record that is on the site are returned as they are; print their cells with ``redact_text``.
    """
    item = correction.subject.item
    withdrawal = None if correction.is_undone else correction.withdrawal
    gone = _former_rows(village_data, correction.gone, item, withdrawal)
    if is_on_site(village_data, correction.path):
        return replace(correction, gone=gone)
    record_corrections = village_data.corrections.of(correction.path)
    removals = [removal for removal in record_corrections if removal.kind == CorrectionKind.REMOVED]
    removals += (
        rearrangement
        for rearrangement in village_data.corrections.rearranged
        if rearrangement.path == correction.path
    )
    # A removal that was undone is not the reason why the record is off the site now.
    removals.sort(key=lambda candidate: candidate.is_undone)
    latest = removals[0].withdrawal if removals else None
    return replace(
        correction, gone=gone, changes=_former_rows(village_data, correction.changes, item, latest)
    )


def is_on_site(village_data: VillageData, path: str) -> bool:
    """Return whether the record at ``path`` exists and is not held back."""
    resources = village_data.checked_village.package.resources
    return any(resource.path == path and not resource.is_withheld for resource in resources)


def _former_rows(
    village_data: VillageData, rows: FileChanges, item: DisclosureItem | None, withdrawal: Withdrawal | None
) -> FileChanges:
    if not rows or item is None or item.is_private or withdrawal is None or not withdrawal.is_public:
        return FileChanges()
    return without_free_text(redacted(listed_rows(rows)), item, _successor_texts(village_data, withdrawal))


def _successor_texts(village_data: VillageData, withdrawal: Withdrawal) -> set[tuple[str, str]]:
    """Return (column, text) of the text cells that a withdrawal's successors show today, after masking."""
    paths = {subject.path for subject in withdrawal.successors} & village_data.tables.keys()
    return {
        (field.name, text)
        for resource in village_data.checked_village.package.resources
        if resource.path in paths
        for table in (village_data.tables[resource.path], *resource.parts.values())
        for field in table.schema.fields
        if field.type == "string"
        for text in table.texts.get(field.name, ())
    }
