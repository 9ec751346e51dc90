"""Decides who may see a receipt by searching the tables, because the store does not record its village."""

from __future__ import annotations

from collections.abc import Iterator

from generator.core.config.people import EVERYWHERE
from generator.core.values.receipt import digests_in
from generator.desk.accounts.rights import Action
from generator.desk.web.app_context import AppContext
from generator.read.folders.stored_files import stored_files


def may_see_receipt(context: AppContext, sha256: str, likely: str = "") -> bool:
    """Return whether a draft, submission or table that the account may see names the receipt.

    The tables of the village with the slug ``likely`` are searched first.
    """
    if context.may(Action.PREPARE, [EVERYWHERE]):
        return True
    if any(change.receipt.sha256 == sha256 for upload in context.drafts() for change in upload.receipts):
        return True
    return any(sha256 in digests_in(content) for content in _readable_tables(context, likely))


def _readable_tables(context: AppContext, likely: str) -> Iterator[bytes]:
    for submission in context.submissions():
        if not submission.commit:
            yield from (
                content for _path, _before, content in context.office.details.tables_of(submission.name)
            )
    snapshot = context.snapshot()
    for village in sorted(snapshot.county.villages, key=lambda place: place.slug != likely):
        folder = snapshot.config.settings.content / village.folder
        yield from (path.read_bytes() for path in reversed(stored_files(folder, pattern="*/*.*")))
    # A draft taken up from a reverted submission names receipts that no table has any more.
    for upload in context.drafts():
        if upload.is_taken_up:
            yield from (content for _name, content in context.uploads.contents(upload))
