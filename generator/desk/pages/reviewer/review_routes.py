"""Routes for reviewers, who inspect a submission and sign it with their own key."""

from __future__ import annotations

from flask import Blueprint, Response, redirect, render_template, url_for
from werkzeug.wrappers import Response as AnyResponse

from generator.desk.pages.reviewer.decision import (
    apply_decision,
)
from generator.desk.pages.reviewer.submission_page import submission_page
from generator.desk.pages.views.choices import place_titles
from generator.desk.pages.views.submission_view import (
    submission_named,
    submission_slug,
)
from generator.desk.submissions.submission import EVERY_KIND
from generator.desk.web.app_context import current_context

review = Blueprint("review", __name__)


@review.get("/review")
def show() -> str:
    """Return the list of submissions that wait for a reviewer."""
    context = current_context()
    waiting = [entry for entry in context.submissions(kinds=EVERY_KIND) if entry.is_open]
    reviewers = context.office.keys.reviewers()
    return render_template(
        "review.html.j2",
        waiting=[(submission_slug(entry.name), entry) for entry in waiting],
        reviewers=[(reviewer, place_titles(reviewer.places, context.snapshot())) for reviewer in reviewers],
    )


@review.get("/review/<name>")
def show_submission(name: str) -> str:
    """Return what one submission changes, and the form that signs it off."""
    return submission_page(name)


@review.get("/review/<name>/return")
def ask_reason(name: str) -> AnyResponse:
    """Return the form that sends a submission back."""
    if not submission_named(current_context(), name, EVERY_KIND).is_open:
        return redirect(url_for("review.show_submission", name=name))
    return Response(submission_page(name, is_returning=True), mimetype="text/html")


@review.post("/review/<name>")
def decide(name: str) -> AnyResponse:
    """Take a reviewer's decision on a submission."""
    return apply_decision(name)
