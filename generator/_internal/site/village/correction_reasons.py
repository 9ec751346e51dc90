"""The reason for a correction, as pages and feeds may publish it."""

from __future__ import annotations

from collections.abc import Iterator

from generator._internal.diff.redaction import redact_text
from generator._internal.privacy.detectors.detect_personal_data import office_lines
from generator._internal.site.parts.number_text import day
from generator._internal.site.village_data import VillageData


def offices_of(village_data: VillageData) -> frozenset[str]:
    """Return the village's office phone numbers, which are public and need no redaction."""
    return office_lines([contact.phone for contact in village_data.village.contacts])


def is_newest_an_update(village_data: VillageData, path: str) -> bool:
    """Return whether the change that ``newest_reason`` tells of corrected nothing."""
    return next((entry.is_update for entry in village_data.corrections.of(path) if entry.reason), False)


def newest_reason(village_data: VillageData, path: str) -> Iterator[tuple[str, str]]:
    """Yield day and reason of the newest correction of the record at ``path`` that states one."""
    for correction in village_data.corrections.of(path):
        if correction.reason:
            yield day(correction.day), redact_text(correction.reason, "", offices_of(village_data))
            return
