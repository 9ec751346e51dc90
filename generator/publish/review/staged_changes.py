"""Asks ``compare_village`` what the staged files change, both since their base and since publication."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from datetime import date
from functools import cached_property

from generator.compare.changes.compare_village import compare_village
from generator.compare.changes.record_change import RecordChange
from generator.compare.changes.snapshot_states import SnapshotStates
from generator.compare.changes.village_state import VillageState
from generator.core.config.county_config import CountyConfig
from generator.core.values.village import Village
from generator.publish.review.staged_snapshots import StagedSnapshots


class StagedChanges:
    """The changes are unmasked, because the comment and the reminder quote no free text at all."""

    def __init__(
        self, snapshots: StagedSnapshots, config: CountyConfig, villages: Collection[Village], day: date
    ) -> None:
        self._snapshots = snapshots
        self._config = config
        self._villages = villages
        self._day = day
        self._states = SnapshotStates(snapshots.base, snapshots.staged, config, snapshots.renamed)

    @property
    def new_paths(self) -> list[str]:
        """Return the staged files that continue no file of the base."""
        base = self._snapshots.base.content_ids
        return [path for path, former in self._states.former.items() if former not in base]

    @property
    def duplicates(self) -> Collection[str]:
        """Return the files that are not compared, because their period has another file."""
        return self._states.duplicates

    def by_village(self) -> Iterator[tuple[list[RecordChange], VillageState, VillageState]]:
        """Yield each village's changes since the base, with its base and its staged state."""
        for before, after in self._states.of_villages(self._villages, self._day):
            yield compare_village(before, after).counted, before, after

    def since_publication(self, change: RecordChange) -> list[RecordChange] | None:
        """Return how the record of ``change`` differs from what is online; None if it was not published."""
        published = self._snapshots.published.content_ids
        has_same_schemas = self._snapshots.published.catalogue is self._snapshots.base.catalogue
        if has_same_schemas and published == self._snapshots.base.content_ids:
            return [change]
        known = self._published_changes.get(change.key)
        if known is not None:
            if not (known.before or known.sources):
                return None
            return [known, *self._deletions_beside(known)] if change.deletes_rows else [known]
        if change.after is not None:
            return [] if change.key in published else None
        # The deleted file may have had other names when it was published.
        subject = change.subject
        withdrawn = [
            other
            for other in self._published_changes.values()
            if other.after is None
            and (other.subject.village, other.subject.name) == (subject.village, subject.name)
            and other.key not in self._snapshots.base.content_ids
            and other.subject.period.overlaps(subject.period)
        ]
        return withdrawn or None

    def _deletions_beside(self, regrouped: RecordChange) -> Iterator[RecordChange]:
        """Yield the other files under which a row that was deleted from a ``regrouped`` one may be listed."""
        for other in self._published_changes.values():
            shares_source = not {other.key, *other.sources}.isdisjoint(regrouped.sources)
            if other is not regrouped and shares_source and other.deletes_rows:
                yield other

    @cached_property
    def _published_changes(self) -> dict[str, RecordChange]:
        snapshots = self._snapshots
        states = SnapshotStates(snapshots.published, snapshots.staged, self._config, snapshots.renamed)
        villages = states.of_villages(self._villages, self._day)
        results = (compare_village(before, after).counted for before, after in villages)
        return {change.key: change for changes in results for change in changes if change.subject.item}
