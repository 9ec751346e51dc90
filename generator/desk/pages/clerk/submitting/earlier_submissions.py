"""What the earlier submissions of a table mean for a new one: a revert, or a posting not yet signed."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from contextlib import suppress

from generator.core.language import _
from generator.desk.pages.clerk.submitting.same_day_events import content_of, is_same_event
from generator.desk.pages.views.submission_view import submission_slug
from generator.desk.stores.follow_ups import FollowUpKind
from generator.desk.stores.import_cache import ImportedUpload
from generator.desk.stores.row_drafts import is_typed
from generator.desk.stores.table_location import TablePath, is_event
from generator.desk.submission_service import (
    GitRefusedError,
    Submission,
    SubmissionStatus,
)
from generator.desk.submissions.submission import SubmissionKind
from generator.desk.web.app_context import AppContext
from generator.importer.import_row import numbered_column, rows_in
from generator.importer.receipts.receipt_changes import key_of
from generator.read.folders.stored_files import record_key
from generator.render.parts.roles import role_text


def paths_of(imported: ImportedUpload) -> set[str]:
    """Return the paths that an upload changes."""
    tables = (*imported.tables, *imported.following)
    return {table.target.display_path for table in tables}


def returning_titles(context: AppContext, paths: Collection[str]) -> list[str]:
    """Return the titles of those tables that a revert took away; their return is a public correction."""
    titles = {}
    for submission in _listed(context, SubmissionKind.TABLES):
        is_reverted = submission.state is SubmissionStatus.UNDONE and submission.commit
        if not is_reverted or set(paths).isdisjoint(submission.paths):
            continue
        gone = {
            path for path, now, ours in context.office.details.tables_of(submission.name) if ours and not now
        }
        for path, title in zip(submission.paths, submission.titles, strict=True):
            if path in paths and path in gone:
                titles[path] = title
    return list(titles.values())


def earlier_notices(context: AppContext, paths: Collection[str]) -> Iterator[str]:
    """Yield which of these tables return after a revert, and whose request for a posting would lapse."""
    for title in returning_titles(context, paths):
        yield _(
            "“{title}” was reverted, so submitting it again is a correction and needs a reason. "
            "If it was online before, villagers will see the differences among the corrections."
        ).format(title=title)
    text = _(
        "The posting days of “{title}” still await the supervisors' signature. "
        "If this is approved first, they lapse and must be entered again."
    )
    for posting in _listed(context, SubmissionKind.POSTING):
        for path, title in zip(posting.paths, posting.titles, strict=True):
            if posting.is_open and path in paths:
                yield text.format(title=title)


def returned_before(
    context: AppContext, submission: Submission, location: TablePath, content: bytes
) -> tuple[str, bytes] | None:
    """Return why a table was last returned, and what it held then; None if it was approved since."""
    path, item = location.display_path, location.item
    for other in context.submissions():
        if path not in other.paths or other.name == submission.name or other.moment > submission.moment:
            continue
        if other.commit:
            break
        if other.state is SubmissionStatus.RETURNED:
            theirs = content_of(context, other, record_key(path))
            if is_typed(context.office, submission) and not (
                context.follow_ups().get(submission_slug(other.name), FollowUpKind.TAKE_UP)
                or _own_rows(context, submission, location) & _own_rows(context, other, location)
            ):
                continue
            if not (item.is_document and is_event(item)) or is_same_event(item, content, theirs):
                return other.answer, theirs
    return None


def return_reason(context: AppContext, paths: Collection[str]) -> str:
    """Return why the last submission of these tables was returned; "" if it was not."""
    for submission in _listed(context, SubmissionKind.TABLES):
        if not set(paths).isdisjoint(submission.paths):
            return submission.answer if submission.state is SubmissionStatus.RETURNED else ""
    return ""


def taken_up_reason(context: AppContext, key: str) -> str:
    """Return why the submission that the draft ``key`` continues was returned; "" for any other draft.

    Typed rows and events need this, because different ones can have the same path.
    """
    follow_ups = context.follow_ups()
    for submission in _listed(context, SubmissionKind.TABLES):
        if submission.state is SubmissionStatus.RETURNED:
            taken = follow_ups.get(submission_slug(submission.name), FollowUpKind.TAKE_UP)
            if taken and key in taken.fields:
                return submission.answer
    return ""


def _own_rows(context: AppContext, submission: Submission, location: TablePath) -> set[tuple[str, ...]]:
    """Return the keys of the rows that a submission adds or changes.

    A new row that merely took the next number is identified by all its cells instead.
    """
    path, item = location.display_path, location.item
    base = rows_in(context.office.details.bases_of(submission.name).get(path), item, path, location.mappings)
    before = {key_of(item.schema, row): row for row in base or ()}
    content = content_of(context, submission, record_key(path))
    is_numbered = bool(numbered_column(item))
    identities = set()
    for row in rows_in(content, item, path, location.mappings) or ():
        key = key_of(item.schema, row)
        if row != before.get(key):
            identities.add(tuple(row.values()) if is_numbered and key not in before else key)
    return identities


def period_of(path: str) -> str:
    """Return a record's path up to its period, which the named files of one period share.

    For example, "folder/2026-03--name.csv" gives "folder/2026-03".
    """
    folder, _slash, name = path.rpartition("/")
    return f"{folder}/{name.partition('.')[0].partition('--')[0]}"


def rival_notices(
    context: AppContext, paths: Collection[str], nil_paths: Collection[str] = ()
) -> Iterator[str]:
    """Yield a notice for each waiting submission that contradicts ours.

    Two submissions contradict each other if one has a table for a period, and the other a nil report
    (本期无).
    """
    text = _(
        "“{title}” from {role} waits for review too. "
        "For the same period, one says “nothing to report” and one has content. Ask which is right."
    )
    ours = {(period_of(path), path in nil_paths) for path in paths}
    for other in context.handed_in()[0]:
        if not other.is_open:
            continue
        for path, title in zip(other.paths, other.titles, strict=True):
            if path not in paths and (period_of(path), path not in other.nil_paths) in ours:
                yield text.format(role=role_text(other.role), title=title)


def _listed(context: AppContext, kind: SubmissionKind) -> list[Submission]:
    # Without git nothing can be submitted, but the form is still shown.
    with suppress(GitRefusedError):
        return context.submissions(kinds=[kind])
    return []
