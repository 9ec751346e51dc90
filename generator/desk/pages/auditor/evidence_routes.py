"""Routes for the evidence that a submission's page links to: its rows, its original and its receipts."""

from __future__ import annotations

from flask import Blueprint, Response, render_template

from generator.desk.accounts.rights import Action
from generator.desk.pages.auditor.records.opened_record import open_record
from generator.desk.pages.reviewer.submission_review import table_reviews
from generator.desk.pages.views.receipt_views import ReceiptRow, new_receipts
from generator.desk.pages.views.submission_view import original_of, submission_named
from generator.desk.stores.table_location import parse_table_path
from generator.desk.stores.uploads import KEPT_DAYS, UploadNotFoundError
from generator.desk.submission_service import SubmissionStatus
from generator.desk.web.app_context import current_context
from generator.desk.web.file_responses import download

evidence = Blueprint("evidence", __name__)
# Media types by the first three bytes of a file.
_PICTURE_TYPES = {b"\xff\xd8\xff": "image/jpeg", b"\x89PN": "image/png"}


@evidence.get("/review/<name>/rows")
def rows(name: str) -> str:
    """Return every row and every change of a submission."""
    context = current_context()
    submission = submission_named(context, name)
    tables = table_reviews(context, submission)
    published = {}
    if submission.state is SubmissionStatus.LANDED and context.may(Action.INQUIRE):
        for place, (path, _now, _ours) in enumerate(context.office.details.tables_of(submission.name)):
            if location := parse_table_path(path, context.snapshot()):
                published[place] = open_record(context, location.village, location.item.name, location.stem)
    return render_template("review_rows.html.j2", name=name, tables=tables, published=published)


@evidence.get("/review/<name>/original")
def original(name: str) -> str:
    """Return the sheets that a submission was made from."""
    context = current_context()
    kept = original_of(context, submission_named(context, name))
    return render_template(
        "review_original.html.j2",
        name=name,
        sheets=context.originals.sheets(kept) if kept else [],
        files=kept.files if kept else (),
        kept_days=KEPT_DAYS,
    )


@evidence.get("/review/<name>/original/<int:number>")
def original_file(name: str, number: int) -> Response:
    """Return an uploaded file that holds nothing but the submission."""
    context = current_context()
    kept = original_of(context, submission_named(context, name))
    if kept is None or number >= len(kept.files):
        raise UploadNotFoundError(name)
    content = context.originals.file(kept, number)
    # Pictures are sent inline, because WeChat's browser can show a picture but cannot download a file.
    media_type = _PICTURE_TYPES.get(content[:3])
    return Response(content, mimetype=media_type) if media_type else download(content, kept.files[number])


@evidence.get("/review/<name>/receipts")
def receipts(name: str) -> str:
    """Return the receipts of a submission's rows, the new ones first."""
    context = current_context()
    snapshot = context.snapshot()
    new: list[ReceiptRow] = []
    earlier: list[ReceiptRow] = []
    for path, before, after in context.office.details.tables_of(submission_named(context, name).name):
        location = parse_table_path(path, snapshot)
        if location is not None:
            attached = new_receipts(snapshot.config, location, before, after)
            new += attached
            earlier += [
                row for row in new_receipts(snapshot.config, location, None, after) if row not in attached
            ]
    return render_template("review_receipts.html.j2", name=name, new=new, earlier=earlier)
