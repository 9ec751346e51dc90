"""The part of a record's page that reports what happened to the record after it was committed."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace

from generator.core.values.resource import Resource
from generator.render.data.village_data import VillageData
from generator.render.feeds.correction_reasons import is_newest_an_update, newest_reason
from generator.render.parts.links import ListLink
from generator.render.village.correction_pages import (
    CorrectionsView,
    corrections_of_files,
    period_corrections,
)
from generator.render.village.period.record_notices import (
    HeldBackNotice,
    followed_link,
    held_back_notice,
    predecessor_links,
)


@dataclass(slots=True)
class HistoryPart:
    """A record's corrections, and the notices about versions that the page does not show."""

    held: HeldBackNotice | None = None
    # A newer version has errors, so the page shows the last published one.
    is_waiting: bool = False
    corrected: CorrectionsView | None = None
    # The date and the reason of the newest change, which is an update or a correction.
    reasons: tuple[tuple[str, str], ...] = ()
    is_updated: bool = False
    # The link to the correction of another record that changed this one's balance.
    followed: ListLink | None = None
    predecessors: tuple[ListLink, ...] = ()


def history_part(village_data: VillageData, resource: Resource) -> HistoryPart:
    """Return the history of one file."""
    return HistoryPart(
        held=held_back_notice(village_data, resource) if resource.is_withheld else None,
        is_waiting=bool(resource.waiting),
        corrected=period_corrections(village_data, resource.path),
        reasons=tuple(newest_reason(village_data, resource.path)),
        is_updated=is_newest_an_update(village_data, resource.path),
        followed=followed_link(village_data, resource),
        predecessors=tuple(predecessor_links(village_data, resource)),
    )


def history_of_files(village_data: VillageData, first: HistoryPart, files: Sequence[Resource]) -> HistoryPart:
    """Return the history of the ``first`` of a period's ``files``, extended to all of them."""
    followed = (followed_link(village_data, file) for file in files)
    return replace(
        first,
        is_waiting=any(file.waiting for file in files),
        corrected=corrections_of_files(village_data, files),
        followed=next(filter(None, followed), None),
        predecessors=tuple(link for file in files for link in predecessor_links(village_data, file)),
    )
