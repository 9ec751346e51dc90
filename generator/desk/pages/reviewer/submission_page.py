"""Renders the page on which a reviewer approves or returns a submission."""

from __future__ import annotations

from flask import render_template, request

from generator.desk.pages.clerk.submitting.following_view import review_notices
from generator.desk.pages.clerk.submitting.submission_accounts import accounts_line
from generator.desk.pages.reviewer.request_page import request_page
from generator.desk.pages.reviewer.return_reasons import return_reasons
from generator.desk.pages.reviewer.submission_review import table_reviews
from generator.desk.pages.views.submission_view import (
    later_slug,
    new_receipts_of,
    original_of,
    reviewers_for,
    submission_named,
)
from generator.desk.submissions.submission import EVERY_KIND
from generator.desk.web.app_context import current_context


def submission_page(name: str, problem: str = "", *, is_returning: bool = False) -> str:
    """Return the page of a submission; after a problem the form keeps the posted values."""
    context = current_context()
    submission = submission_named(context, name, EVERY_KIND)
    if submission.is_request:
        return request_page(context, submission, problem, is_returning=is_returning)
    folders = context.folders_of(submission)
    tables = table_reviews(context, submission)
    is_open = submission.is_open
    template = "review_return.html.j2" if is_returning and is_open else "review_one.html.j2"
    notices = review_notices(context, submission) if is_open and not is_returning else []
    pictures = [receipt for row in new_receipts_of(context, submission) for receipt in row.receipts]
    return render_template(
        template,
        name=name,
        submission=submission,
        accounts=accounts_line(context, submission),
        later=later_slug(context, submission),
        is_waiting=is_open,
        notices=notices,
        tables=tables,
        reasons=return_reasons(tables),
        pictures=pictures,
        has_original=original_of(context, submission) is not None,
        link=f"{context.county_desk.address}/review/{name}" if context.county_desk else "",
        reviewers=reviewers_for(context, submission),
        folder=next(iter(folders), "") if len(folders) == 1 else "",
        problem=problem,
        posted=request.form,
    )
