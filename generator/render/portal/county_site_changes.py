"""Gathers the changes of the site from the villages' summaries, for the county's page and the audit site.

``remember`` caches a result while the given villages are unchanged; see ``cached_parts``.
"""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

from generator.compare.corrections.site_changes import joined_changes, listed_changes
from generator.core.values.site_change import ChangedSetting, ChangeOfSite
from generator.render.cached_parts import Remember, by_township
from generator.render.village_summaries import VillageSummary


def county_site_changes(
    root: Path, summaries: Sequence[VillageSummary], remember: Remember
) -> list[ChangeOfSite]:
    """Return the listed changes, newest first. Neither an unchanged township nor git is read again."""
    logged = [
        ChangeOfSite(*fields)
        for folder, villages in by_township(summaries).items()
        for fields in remember(f"site changes {folder}", villages, _township_changes)
    ]
    joined = joined_changes(logged)
    listed = remember(f"listed site changes {joined!r}", (), lambda _villages: listed_changes(joined, root))
    changes = (ChangeOfSite(*fields) for fields in listed)
    return [change._replace(settings=list(map(ChangedSetting._make, change.settings))) for change in changes]


def _township_changes(villages: Sequence[VillageSummary]) -> list[ChangeOfSite]:
    return joined_changes(change for village in villages for change in village.details.site_changes)
