"""Reason, reviewer and days of a correction, as pages and feeds may publish them."""

from __future__ import annotations

import re
from collections.abc import Iterator
from datetime import date

from generator.compare.corrections.correction_kinds import Correction, CorrectionKind
from generator.compare.corrections.correction_phrases import reason_text
from generator.core.values.resource import ONLINE
from generator.privacy.detectors.detect_personal_data import office_lines
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import day

# The desk (the clerks' web application) records a reviewer as a role followed by the account in brackets,
# such as "Auditor (user1)".
ACCOUNT = re.compile(r"(?:（| \()([A-Za-z0-9_.@-]+)[）)](?=、|；|$)")


def first_public(village_data: VillageData, path: str) -> tuple[date | None, bool]:
    """Return the day on which a record was first public, and whether the publication log proves it."""
    obligation = village_data.obligations.get(path)
    line = obligation.first_posting if obligation is not None else None
    posted = line.posted_from if line is not None and line.location != ONLINE else None
    logged = village_data.corrections.logged.get(path)
    if logged is not None and (posted is None or logged <= posted):
        return logged, True
    return posted, False


def offices_of(village_data: VillageData) -> frozenset[str]:
    """Return the village's office phone numbers, which are public and need no redaction."""
    return office_lines([contact.phone for contact in village_data.village.contacts])


def own_corrections(village_data: VillageData, path: str) -> tuple[Correction, ...]:
    """Return the corrections of the table at ``path``, newest first, back to when it replaced another."""
    entries = village_data.corrections.of(path)
    for count, entry in enumerate(entries, 1):
        if entry.is_replaced:
            return entries[:count]
    return entries


def _newest_explained(village_data: VillageData, path: str) -> Correction | None:
    entries = (
        correction
        for correction in own_corrections(village_data, path)
        if correction.kind != CorrectionKind.REMOVED
    )
    return next((entry for entry in entries if entry.reason or entry.is_replaced), None)


def is_newest_an_update(village_data: VillageData, path: str) -> bool:
    """Return whether the change that ``newest_reason`` reports is an update rather than a correction."""
    newest = _newest_explained(village_data, path)
    return newest is not None and newest.is_update


def newest_reason(village_data: VillageData, path: str) -> Iterator[tuple[str, str]]:
    """Yield day and reason of the newest correction of the record at ``path`` that states one.

    Why a table was removed or replaced says nothing about the one that is there now.
    """
    if (newest := _newest_explained(village_data, path)) is not None:
        reason = newest.kind_title if newest.is_replaced else reason_text(newest, offices_of(village_data))
        yield day(newest.day), reason
