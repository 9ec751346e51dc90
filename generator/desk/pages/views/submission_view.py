"""Describes the submissions that wait for a reviewer.

A submission is a branch with a clerk's changed tables. In a conflict ("clash"), ``ours`` is the table being
submitted, and ``theirs`` is the other version. Empty content stands for a nil report.
"""

from __future__ import annotations

import hashlib
from collections.abc import Container

from generator.core.config.people import folders_without_permission
from generator.core.language import _, ngettext
from generator.desk.accounts.rights import Action
from generator.desk.pages.views.compared_tables import changes_between
from generator.desk.pages.views.diff_view import TableChanges, describe_diff, new_record
from generator.desk.pages.views.receipt_views import ReceiptRow, new_receipts
from generator.desk.retention.clean_up import needs_original
from generator.desk.stores.original_store import Original
from generator.desk.stores.table_location import parse_table_path
from generator.desk.stores.uploads import UploadNotFoundError
from generator.desk.submission_service import (
    Conflict,
    Reviewer,
    Submission,
    SubmissionStatus,
)
from generator.desk.submissions.submission import EVERY_KIND, ONLY_TABLES, SubmissionKind
from generator.desk.web.app_context import AppContext
from generator.desk.web.reader_language import flash
from generator.importer.staging.table_csv import parse_table_rows
from generator.importer.write.whole_lists import missing_rows, rows_by_name
from generator.render.parts.roles import role_text


def submission_slug(name: str) -> str:
    """Return a submission's short name for URLs: branch names contain slashes."""
    return hashlib.sha256(name.encode()).hexdigest()[:16]


def submission_named(
    context: AppContext, short: str, kinds: Container[SubmissionKind] = ONLY_TABLES
) -> Submission:
    """Return a submission by its short name; raises UploadNotFoundError."""
    for submission in context.submissions(kinds=kinds):
        if submission_slug(submission.name) == short:
            return submission
    raise UploadNotFoundError(short)


def requests_about(context: AppContext, approved: Submission) -> dict[SubmissionKind, Submission]:
    """Return the latest posting and the latest revert that were handed in for an approved submission."""
    listed = context.office.beside(approved, EVERY_KIND)
    return {
        submission.kind: submission for submission in reversed(listed) if approved.name in submission.about
    }


def changed_paths(context: AppContext, submission: Submission) -> set[str]:
    """Return the paths whose content is no longer the one that the submission brought."""
    versions = context.office.details.tables_of(submission.name)
    return {path for path, now, ours in versions if (now or b"") != ours}


def later_slug(context: AppContext, closed: Submission) -> str:
    """Return the short name of what waits, or was approved since, for a closed submission's tables; or ""."""
    if closed.is_open or closed.state is SubmissionStatus.LANDED:
        return ""
    for other in context.submissions():
        is_approved_since = other.state is SubmissionStatus.LANDED and other.moment >= closed.moment
        if (other.is_open or is_approved_since) and not set(other.paths).isdisjoint(closed.paths):
            return submission_slug(other.name)
    return ""


def tell_of_included(context: AppContext, withdrawn: Submission) -> None:
    """Say on the next page that what was merged into a withdrawn submission waits again."""
    for earlier in context.office.details.included_in(withdrawn.name):
        text = _(
            "What {role} submitted earlier had been merged into this one. "
            "It was not withdrawn with it, and still awaits review."
        )
        flash(text.format(role=role_text(earlier.role)))


def reviewers_for(context: AppContext, submission: Submission) -> list[Reviewer]:
    """Return who may sign for a submission; on the county's desk, at most the person signed in."""
    folders = context.folders_of(submission)
    signer = context.account.signer if context.account else None
    return [
        reviewer
        for reviewer in context.office.keys.reviewers()
        if signer in (None, reviewer.name) and not folders_without_permission(reviewer.places, folders)
    ]


def new_receipts_of(context: AppContext, submission: Submission) -> list[ReceiptRow]:
    """Return the new receipts of a submission, row by row: the reviewer looks at each."""
    snapshot = context.snapshot()
    receipt_rows: list[ReceiptRow] = []
    for display_path, before, after in context.office.details.tables_of(submission.name):
        location = parse_table_path(display_path, snapshot)
        if location is not None:
            receipt_rows += new_receipts(snapshot.config, location, before, after)
    return receipt_rows


def clash_view(context: AppContext, clash: Conflict) -> tuple[Conflict, TableChanges]:
    """Return a conflict with its changes described, from theirs to ours."""
    location = parse_table_path(clash.path, context.snapshot())
    if location is None:
        return clash, TableChanges(clash.title, clash.path, _("different content"), (), 0, False)
    if clash.theirs == b"" or not clash.ours:
        summary = (
            _(
                "The other says “nothing to report”, but this one has content. "
                "Only one can be right; please ask."
            )
            if clash.ours
            else _(
                "This one says “nothing to report”, but the other has content. "
                "Only one can be right; please ask."
            )
        )
        return clash, TableChanges(location.title, clash.path, summary, (), 0, location.item.is_private)
    if location.item.is_document:
        if clash.theirs is None:
            return clash, new_record(location, clash.ours)
        config = context.snapshot().config
        return clash, changes_between(config, location, clash.theirs, clash.ours)
    if not clash.difference and parse_table_rows(clash.theirs or b"", location.item.schema) is None:
        return clash, TableChanges(location.title, clash.path, _("different content"), (), 0, False)
    return clash, describe_diff(location.title, clash.path, location.item, clash.difference)


def displaced_by(context: AppContext, clash: Conflict) -> str:
    """Return the warning that their rows go if ours take their place; "" if none would."""
    location = parse_table_path(clash.path, context.snapshot())
    if location is None or location.item.is_document or not clash.theirs or not clash.ours:
        return ""
    schema = location.item.schema
    count, part = missing_rows(
        schema, rows_by_name(clash.theirs, schema, clash.path), rows_by_name(clash.ours, schema)
    )
    text = ngettext(
        "{title}: the earlier submission has {count} row{part} that your sheet lacks. “Use mine” "
        "replaces it whole and merges nothing, so that row will not be published. To keep both, "
        "go back to the home page and put both sheets in together.",
        "{title}: the earlier submission has {count} rows{part} that your sheet lacks. “Use mine” "
        "replaces it whole and merges nothing, so those rows will not be published. To keep both, "
        "go back to the home page and put both sheets in together.",
        count,
    )
    is_partial = part or (count and not location.item.is_ledger)
    return text.format(title=location.title, count=count, part=part) if is_partial else ""


def original_of(context: AppContext, submission: Submission) -> Original | None:
    """Return a submission's original; None as soon as it is not needed, even before it is deleted."""
    if submission.state is SubmissionStatus.LANDED and not context.may(Action.INQUIRE):
        return None
    kept = context.originals.find(submission.name)
    return kept if kept and needs_original(submission, kept, context.clock()) else None
