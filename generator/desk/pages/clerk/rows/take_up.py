"""Opens the forms again with which a returned submission was made."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from flask import redirect, url_for
from werkzeug.wrappers import Response

from generator.core.language import _
from generator.core.language.translate import ngettext
from generator.desk.pages.clerk.rows.row_routes import begin_row
from generator.desk.pages.clerk.submitting.build_submission import form_of
from generator.desk.pages.views.contacts_view import village_of
from generator.desk.pages.views.submission_view import submission_slug
from generator.desk.stores.follow_ups import FollowUp, FollowUpKind
from generator.desk.stores.row_drafts import TablesSoFar, is_typed
from generator.desk.stores.table_location import parse_table_path
from generator.desk.submission_service import Submission, SubmissionStatus
from generator.desk.submissions.contacts import is_contacts_path
from generator.desk.web.app_context import AppContext
from generator.desk.web.form_input import BadFormError
from generator.desk.web.reader_language import flash
from generator.importer.import_row import RowDraft, numbered_column, rows_in, without_worked_out
from generator.importer.receipts.receipt_changes import key_of


def take_up_form(context: AppContext, submission: Submission) -> Response | None:
    """Open the forms of a returned submission again; None for one that was not made with them.

    Only its own rows come back: the rest of its table may be out of date.
    """
    path = submission.paths[0]
    if is_contacts_path(path) and (village := village_of(path, context.snapshot())):
        return redirect(
            url_for("contacts.show", village=village.slug, again=submission_slug(submission.name))
        )
    if not is_typed(context.office, submission):
        return None
    uploads = [begin_row(context, draft) for draft in missing_rows(context, submission)]
    if not uploads:
        raise BadFormError(
            _(
                "What this submission holds is already in the table or waiting for review; "
                "there is no need to submit it again."
            )
        )
    if not submission.commit and (form := form_of(context, submission.name)):
        uploads = [context.uploads.save(replace(upload, form={**upload.form, **form})) for upload in uploads]
    if submission.is_sent_back:
        # The new drafts replace the returned submission on everybody's board.
        name = submission_slug(submission.name)
        context.dismiss(name, submission)
        taken = FollowUp(context.role_in({}), {upload.key: "" for upload in uploads})
        context.follow_ups().put(name, FollowUpKind.TAKE_UP, taken)
    if len(uploads) > 1:
        flash(
            ngettext(
                "This submission has {count} row; the others are waiting for you on the first page.",
                "This submission has {count} rows; the others are waiting for you on the first page.",
                len(uploads),
            ).format(count=len(uploads))
        )
    return redirect(url_for("sheet.show", key=uploads[0].key))


def put_back(context: AppContext, key: str) -> None:
    """Show a returned submission on its other authors' boards again, when a draft of it is discarded."""
    follow_ups = context.follow_ups()
    for name in (
        submission_slug(submission.name) for submission in context.submissions() if submission.is_sent_back
    ):
        if (taken := follow_ups.get(name, FollowUpKind.TAKE_UP)) and key in taken.fields:
            follow_ups.drop(name, FollowUpKind.TAKE_UP)


def missing_rows(context: AppContext, submission: Submission) -> Iterator[RowDraft]:
    """Yield the typed rows of a submission that are neither on record nor waiting."""
    snapshot = context.snapshot()
    tables = TablesSoFar(context.office, snapshot.config)
    bases = context.office.details.bases_of(submission.name)
    if submission.state is SubmissionStatus.UNDONE and not submission.commit:
        # The submissions that were merged into it are waiting again, so their rows are not missing.
        for earlier in context.office.details.included_in(submission.name):
            bases |= {path: content for path, _now, content in context.office.details.tables_of(earlier.name)}
    for path, _now, content in context.office.details.tables_of(submission.name):
        location = parse_table_path(path, snapshot)
        if location is None:
            continue
        item = location.item
        table = RowDraft(location.village, location.item, location.period, location.slug)
        base_rows = rows_in(bases[path], item, path, location.mappings) or ()
        current_rows = tables.of(table).rows(item) or ()
        before = {key_of(item.schema, row): row for row in base_rows}
        now = {key_of(item.schema, row): row for row in current_rows}
        for row in rows_in(content, item, path, location.mappings) or ():
            key = key_of(item.schema, row)
            cells = {name: cell for name, cell in row.items() if cell != before.get(key, {}).get(name, "")}
            cells = without_worked_out(item, row, cells)
            # The table already has every cell that the submission changed in this row.
            if cells.items() <= now.get(key, {}).items():
                continue
            if key in before:
                yield replace(table, key=key, cells=cells, shown={name: before[key][name] for name in cells})
            else:
                yield replace(table, cells=cells, former_number=key[0] if numbered_column(item) else "")
