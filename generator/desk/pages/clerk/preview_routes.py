"""Routes that preview the public pages before they are published.

In URLs, "work" stands for an upload: a clerk's files that are not submitted yet.
"""

from __future__ import annotations

import mimetypes
import re
from collections.abc import Sequence
from dataclasses import replace

from flask import Blueprint, Response, redirect, render_template, request, url_for
from werkzeug.wrappers import Response as AnyResponse

from generator.core.language import _
from generator.desk.pages.clerk.submitting.build_submission import changes_of
from generator.desk.pages.clerk.submitting.previews import (
    GUIDE,
    UPLOAD,
    changes_of_submission,
    previewed_pages,
)
from generator.desk.pages.views.submission_view import submission_named
from generator.desk.stores.preview_site import DraftChange
from generator.desk.web.access_control import PREVIEW_POLICY
from generator.desk.web.app_context import AppContext, current_context

preview = Blueprint("preview", __name__)
# A preview is not kept for reading offline: the desk's policy forbids workers.
_WORKER = re.compile(rb' data-worker="[^"<>]*"(?=></script>)')
_SUBMISSION = "submission"


@preview.get("/works/<key>/preview")
def show(key: str) -> AnyResponse:
    """Redirect to the submission form, which shows the upload's preview."""
    return redirect(url_for("submit.show", key=key))


@preview.get("/review/<name>/preview")
def of_submission(name: str) -> str:
    """Return the page that shows a submission's public pages."""
    context = current_context()
    submission = submission_named(context, name)
    pages = previewed_pages(context, submission.paths)
    base = f"/preview/{_SUBMISSION}/{name}/"
    return render_template("preview.html.j2", name=name, pages=pages, base=base)


@preview.get("/preview/<kind>/<key>/")
def start(kind: str, key: str) -> AnyResponse:
    """Redirect to the page that embeds a preview; inside its frame this is the county's own page."""
    if request.headers.get("Sec-Fetch-Dest") == "iframe":
        return _not_previewed()
    if kind == UPLOAD:
        return redirect(url_for("submit.show", key=key))
    return redirect(url_for("preview.of_submission", name=key))


@preview.get("/preview/<kind>/<key>/<path:path>")
def file(kind: str, key: str, path: str) -> Response:
    """Return one file of a previewed site."""
    context = current_context()
    snapshot = context.whole_county()
    name = f"{path}index.html" if path.endswith("/") else path
    content = context.previews.previewer.asset(name, snapshot)
    if content is None and (kind, key) == GUIDE:
        content = context.previews.previewer.guide(name, snapshot)
    elif content is None:
        changes, cache_key = _changes(context, kind, key)
        day = context.day(snapshot)
        files = context.previews.previewer.files(changes, snapshot, day, cache_key, context.package_of, name)
        content = files.get(name)
    if content is None:
        return _not_previewed()
    media_type = mimetypes.guess_type(name)[0] or "application/octet-stream"
    if media_type == "text/html":
        content = _WORKER.sub(b"", content)
    response = Response(content, mimetype=media_type)
    response.headers["Content-Security-Policy"] = PREVIEW_POLICY
    return response


def _not_previewed() -> Response:
    page = render_template(
        "problem.html.j2",
        title=_("There is no such page here"),
        advice=_(
            "The preview has only these villages; "
            "once published, pages of other villages and the county open as usual. Please go back."
        ),
    )
    return Response(page, 404, mimetype="text/html")


def _changes(context: AppContext, kind: str, key: str) -> tuple[Sequence[DraftChange], object]:
    if kind == UPLOAD:
        imported = context.read(context.uploads.load(key))
        return changes_of(imported, imported.upload.form), key
    submission = submission_named(context, key)
    changes = changes_of_submission(context, submission)
    # The register lines say 待审核 (awaiting review), so they are dropped once the submission is decided.
    return changes if submission.is_open else [replace(change, lines=()) for change in changes], key
