"""The values that templates print about corrections."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from generator._internal.diff.redaction import redact_text
from generator._internal.privacy.detectors.detect_personal_data import office_lines
from generator._internal.site.parts.number_text import day
from generator._internal.site.village_data import VillageData


@dataclass(frozen=True, slots=True)
class CorrectionView:
    """One correction: a heading, why it was made, what it came to, and row by row old and new.

    ``title`` and ``url`` lead to the record's page; ``is_unexplained`` means that no reason was stated.
    ``source`` says who is proved to have made it.
    """

    title: str
    url: str
    heading: str
    reason: str
    is_unexplained: bool
    sums: tuple[str, ...]
    rows: tuple[str, ...]
    commit: str
    source: str = ""


@dataclass(frozen=True, slots=True)
class CorrectionsView:
    """All corrections of one record, newest first; ``first`` states its first publication."""

    first: str
    entries: tuple[CorrectionView, ...]


def offices_of(village_data: VillageData) -> frozenset[str]:
    """Return the telephones of the village that are published anyway."""
    return office_lines([contact.phone for contact in village_data.village.contacts])


def newest_reason(village_data: VillageData, path: str) -> Iterator[tuple[str, str]]:
    """Yield day and reason of the newest correction of the record at ``path`` that states one."""
    for correction in village_data.corrections.of(path):
        if correction.reason:
            yield day(correction.day), redact_text(correction.reason, "", offices_of(village_data))
            return
