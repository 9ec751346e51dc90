"""Finds the published records that the next commit corrects without a reason in the register."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date

from generator.compare.changes.record_change import ChangeKind, RecordChange
from generator.core.config.county_config import CountyConfig
from generator.core.git.cat_file import BlobReader
from generator.core.values.village import Village
from generator.publish.review.carried_changes import CarriedFigures
from generator.publish.review.registered_reasons import RegisteredReasons
from generator.publish.review.staged_changes import StagedChanges
from generator.publish.review.staged_snapshots import StagedSnapshots
from generator.read.folders.find_files import County


def unexplained_corrections(config: CountyConfig, county: County, day: date) -> Iterator[str]:
    """Yield each record that the staged files change, and that then differs from what is online."""
    villages = {village.folder: village for village in county.villages}
    with BlobReader(config.root, most=None, in_hook=True) as reader:
        snapshots = StagedSnapshots(config, "HEAD", reader, in_hook=True)
        staged = StagedChanges(snapshots, config, county.villages, day)
        for changes, _before, _after in staged.by_village():
            village = villages.get(changes[0].subject.village) if changes else None
            if village is not None:
                yield from _unexplained(changes, staged, village, config)


def _unexplained(
    changes: Sequence[RecordChange], staged: StagedChanges, village: Village, config: CountyConfig
) -> Iterator[str]:
    carried = CarriedFigures(village, config)
    register = RegisteredReasons(changes, village, config)

    def is_unexplained(change: RecordChange) -> bool:
        # A file that cannot be read is not published, and the check reports it.
        is_known = change.rows.refusal is None or change.kind is ChangeKind.REMOVED
        if not (change.needs_reason and is_known) or register.of(change.subject):
            return False
        return not carried.explain(change)

    for change in changes:
        if change.needs_reason and any(map(is_unexplained, staged.since_publication(change) or ())):
            yield change.key
