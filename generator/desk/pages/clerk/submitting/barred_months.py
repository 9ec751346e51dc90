"""Finds the waiting ledgers that cannot be approved because another month's balance changes.

For example, April waits for review, and a correction of March changes the balance that April opens with.
April is then "barred".
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from generator.core.values.village import Village
from generator.desk.pages.clerk.submitting.previews import changes_of_submission
from generator.desk.stores.county_cache import village_stats
from generator.desk.stores.preview_site import DraftChange
from generator.desk.submission_service import GitRefusedError, Submission
from generator.desk.web.app_context import AppContext
from generator.importer.staging.preview_checks import StagedTable, with_staged
from generator.importer.write.later_tables import BrokenTable, broken_by
from generator.read.folders.find_files import LEDGER
from generator.read.folders.stored_files import item_of_path

_NANOSECONDS = 10**9


def months_barred_by(context: AppContext, change: DraftChange) -> Iterator[BrokenTable]:
    """Yield each waiting month that continues the ledger now, and would not once ``change`` is approved."""
    for submission in context.months().beside([table.display_path for table in change.tables]):
        for other in changes_of_submission(context, submission):
            if other.village != change.village:
                continue
            broken = _first_break(context, other, (*change.waiting, *other.waiting, *change.tables))
            is_of_other = broken is not None and broken.resource.path in submission.paths
            if broken and is_of_other and not _first_break(context, other, change.waiting):
                yield broken


def why_barred(context: AppContext, submission: Submission, village: Village) -> str:
    """Return why a waiting ledger no longer fits the approved months; "" if it still does."""
    snapshot = context.whole_county()
    if LEDGER not in map(item_of_path, submission.paths):
        return ""
    # A submission was checked when it was handed in. The board lists many, so it checks one again only if
    # a file of the village has been written since.
    stats = village_stats(village, snapshot.config)
    handed_in = submission.moment.timestamp() * _NANOSECONDS
    if all(modified < handed_in for _path, modified, _size in stats):
        return ""

    def check() -> str:
        for change in changes_of_submission(context, submission):
            # While an earlier month waits too, the opening balance is not decided yet.
            if not change.waiting and (broken := _first_break(context, change, ())):
                return broken.finding.desk_message
        return ""

    inputs = (submission, stats, snapshot.generation, context.months().beside(submission.paths))
    try:
        return context.barred.get(submission.name, inputs, check)
    except GitRefusedError:
        return ""  # the submission was decided while the board was being made


def _first_break(
    context: AppContext, change: DraftChange, approved_first: Sequence[StagedTable]
) -> BrokenTable | None:
    """Return the table for which a reviewer could not approve ``change`` after ``approved_first``."""
    snapshot = context.whole_county()
    package = with_staged(context.package_of(change.village), approved_first, ())
    broken = broken_by(package, change.tables, snapshot.config, context.day(snapshot), change.lines)
    return next((table for table in broken if table.is_same_item), None)
