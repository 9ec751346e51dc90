"""Routes for approved submissions: revert, record the posting, push, and exchange git bundles.

The posting is when and where a table was put on the village's notice board. "Landed" means approved and
merged. ``following`` confirms a revert that also changes the balances of later tables.
"""

from __future__ import annotations

import tempfile
from dataclasses import dataclass
from datetime import date
from pathlib import Path

from flask import Blueprint, Response, flash, redirect, render_template, request, url_for
from werkzeug.exceptions import NotFound
from werkzeug.wrappers import Response as AnyResponse

from generator._internal.desk.submissions.revert_balances import UnconfirmedRevertError
from generator._internal.desk.submissions.submission_service import (
    GitRefusedError,
    Posting,
    Reviewer,
    Submission,
    SubmissionStatus,
)
from generator._internal.desk.web.app_context import current_context
from generator._internal.desk.web.form_input import (
    BadFormError,
    parse_submission_form,
    text_field,
)
from generator._internal.desk.web.routes.home_routes import download
from generator._internal.desk.web.views.submission_view import (
    reviewers_for,
    submission_named,
    submission_slug,
)
from generator._internal.messages import _

done = Blueprint("done", __name__)
_BUNDLE_LIMIT = 256 * 1024 * 1024


@dataclass(frozen=True, slots=True)
class LandedView:
    """One approved submission, who may sign for it, and whether it still has to be posted or pushed."""

    name: str
    submission: Submission
    reviewers: list[Reviewer]
    is_unposted: bool
    is_unsent: bool


@done.get("/done")
def show() -> str:
    """Return the page of approved submissions."""
    return _page()


def _page(problem: str = "", at: str = "", *, asks_following: bool = False) -> str:
    """Return the page, with ``problem`` and the posted values at the submission ``at``."""
    context = current_context()
    submissions = [(submission_slug(entry.name), entry) for entry in context.submissions()]
    unposted, unsent = context.office.unposted(), context.office.unsent()
    landed = [
        LandedView(
            name,
            entry,
            reviewers_for(context, entry),
            bool(unposted & set(entry.paths)),
            unsent is not None and entry.commit in unsent,
        )
        for name, entry in submissions
        if entry.state is SubmissionStatus.LANDED
    ]
    closed = (SubmissionStatus.UNDONE, SubmissionStatus.RETURNED)
    folder = context.home / "bundles"
    return render_template(
        "done.html.j2",
        landed=landed,
        others=[pair for pair in submissions if pair[1].state in closed],
        bundles=sorted((path.name for path in folder.glob("*.bundle")), reverse=True),
        has_remote=unsent is not None,
        unsent=sum(entry.is_unsent for entry in landed),
        unpublished=context.office.unpublished(),
        problem=problem,
        at=at,
        asks_following=asks_following,
        posted=request.form,
    )


@done.post("/done/<name>/undo")
def undo(name: str) -> AnyResponse:
    """Withdraw a submission; reverting an approved one needs a reviewer's passphrase."""
    context = current_context()
    submission = submission_named(context, name)
    role, reason = context.role_in(request.form), text_field(request.form, "reason")
    try:
        if not role or not reason:
            raise BadFormError(_("撤回要写是谁撤回的、为什么。撤回也会留下记录。"))
        is_public = submission.state is SubmissionStatus.LANDED
        signature = context.signature_in(request.form) if is_public else ("", "")
        is_confirmed = bool(request.form.get("following"))
        context.office.undo(
            submission.name, role, reason, context.clock(), *signature, is_confirmed=is_confirmed
        )
    except (BadFormError, GitRefusedError) as problem:
        return _refusal_page(problem, name)
    flash(_("已撤回：{titles}。原来的内容都还在记录里。").format(titles="、".join(submission.titles)))
    return redirect(url_for("done.show"))


def _refusal_page(problem: Exception, name: str) -> AnyResponse:
    status = 422 if isinstance(problem, BadFormError) else 409
    page = _page(str(problem), name, asks_following=isinstance(problem, UnconfirmedRevertError))
    return Response(page, status, mimetype="text/html")


@done.post("/done/<name>/posting")
def post(name: str) -> AnyResponse:
    """Record when and where an approved submission is posted on the notice board."""
    context = current_context()
    submission = submission_named(context, name)
    try:
        form = parse_submission_form(request.form)
        if not form["posted_from"]:
            raise BadFormError(_("请写从哪天开始张贴。"))
        last = date.fromisoformat(form["posted_to"]) if form["posted_to"] else None
        posting = Posting(date.fromisoformat(form["posted_from"]), last, form["place"])
        context.office.add_posting(
            submission.name, posting, *context.signature_in(request.form), context.clock()
        )
    except (BadFormError, GitRefusedError) as problem:
        return _refusal_page(problem, name)
    flash(_("已登记张贴：{titles}。").format(titles="、".join(submission.titles)))
    return redirect(url_for("done.show"))


@done.post("/send")
def send() -> AnyResponse:
    """Push to the remote."""
    flash(current_context().office.push())
    return redirect(url_for("done.show"))


@done.post("/bundles")
def pack() -> AnyResponse:
    """Write the commits that the other side lacks as git bundles."""
    context = current_context()
    folder = context.home / "bundles"
    folder.mkdir(parents=True, exist_ok=True, mode=0o700)
    written = context.office.bundle(folder, context.clock().date())
    if written:
        flash(_("已存成 {count} 个文件，在下面下载，拷到 U 盘带走。").format(count=len(written)))
    else:
        flash(_("对方已经有全部内容，没有要带走的。"))
    return redirect(url_for("done.show"))


@done.get("/bundles/<name>")
def bundle(name: str) -> Response:
    """Return a git bundle as a download."""
    folder = current_context().home / "bundles"
    path = next((path for path in folder.glob("*.bundle") if path.name == name), None)
    if path is None:
        raise NotFound
    return download(path.read_bytes(), path.name)


@done.post("/receive")
def receive() -> AnyResponse:
    """Import an uploaded git bundle."""
    context = current_context()
    upload = request.files.get("bundle")
    if upload is None or not upload.filename:
        raise BadFormError(_("还没有选文件。请选带来的 .bundle 文件。"))
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / "carried.bundle"
        upload.save(path)
        if path.stat().st_size > _BUNDLE_LIMIT:
            raise BadFormError(_("文件太大，不像是带来的记录。"))
        flash(context.office.receive(path))
    return redirect(url_for("done.show"))
