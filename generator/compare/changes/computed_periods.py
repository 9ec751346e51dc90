"""Finds the later periods whose files are untouched, but whose computed balances a correction changes."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING

from generator.compare.changes.record_change import ChangeKind, RecordChange
from generator.compare.changes.rows.file_diff import effects_in
from generator.compare.changes.village_state import VillageState

if TYPE_CHECKING:
    from generator.compare.changes.later_changes import LaterChange


def computed_periods(
    changes: Sequence[RecordChange], before: VillageState, after: VillageState
) -> Iterator[LaterChange]:
    """Yield the periods whose figures differ although none of a village's ``changes`` lists them."""
    if before.reader is None or after.reader is None:
        return
    causes = [change for change in changes if _moves_balance(change)]
    listed = {change.key for change in changes if change.kind is not ChangeKind.FORMATTING}
    for item in dict.fromkeys(cause.subject.name for cause in causes):
        first = min(cause.subject.period for cause in causes if cause.subject.name == item)
        versions = after.of_item(item)
        if not any(version.period >= first and version.subject.path not in listed for version in versions):
            continue
        # Imported late, because only a correction of an earlier period needs the checks.
        from generator.compare.changes.later_changes import later_changes

        old = before.reader.package(before.of_item(item))
        new = after.reader.package(versions)
        yield from later_changes(old, new, listed)


def _moves_balance(change: RecordChange) -> bool:
    item = change.subject.item
    if item is None or item.is_private or change.kind is ChangeKind.ADDED:
        return False
    return any(effect.closing for effect in effects_in(change.rows))
