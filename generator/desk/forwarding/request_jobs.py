"""Decides which requests go to the pool, and how urgent each is.

A new route goes to the pool unless it is listed here.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from pathlib import PurePath

from flask import request

from generator.desk.forwarding.forwarded_request import ForwardedRequest
from generator.desk.pool.job_queue import Job
from generator.desk.stores.uploads import UploadNotFoundError
from generator.desk.web.app_context import AppContext
from generator.privacy.scan.scan_folder import PICTURES

# The request process answers these blueprints and routes itself. Every other route goes to the pool.
_ANSWERED_HERE = frozenset(
    {
        # Limits on signing in, and the admission of other devices, are in the request process's memory.
        *("account", "administration", "enrolments"),
        # So are the whole county's flags.
        *("flags", "records.show"),
        # These read no tables.
        *("static", "languages", "home.forms", "review.show", "packet.progress", "sheet.drop"),
        # These return a stored file.
        *("receipts.file", "covers.picture", "evidence.original_file", "done.theme_script", "done.bundle"),
        # These only wait for git.
        *("done.send", "done.pack", "done.receive"),
    }
)
# These routes may return a file to save. The browser would then stay on the waiting page for ever.
_DOWNLOADS = frozenset(
    {"home.form", "sheet.annotated_copy", "done.poster", "handouts.posters", "handouts.archive"}
)
# These blueprints import no draft, so they need no particular process.
_WITHOUT_DRAFTS = ("review", "done")
# For how many seconds later requests may overtake a request. A page is overtaken by none.
_FORM_DELAY = 20
_IMPORT_DELAY = 60


def is_for_pool(context: AppContext) -> bool:
    """Return whether the current request is answered in the pool."""
    if request.routing_exception is not None:
        return False
    if request.endpoint == "home.show":
        # A packet imports its drafts. Other boards need only statuses, which are kept in the request process.
        return context.has_packet
    return _ANSWERED_HERE.isdisjoint((request.blueprint, request.endpoint))


def is_download() -> bool:
    """Return whether the response to the current request may be a file to save."""
    return request.endpoint in _DOWNLOADS


def request_job(context: AppContext) -> Job:
    """Return the job that answers the current request."""
    forwarded = ForwardedRequest.of(request)
    return Job(
        "answer",
        (forwarded,),
        group=" ".join(context.account.places) if context.account else "",
        delay=_delay(),
        size=len(forwarded.body),
        is_repeatable=request.method in ("GET", "HEAD"),
        is_portable=request.blueprint in _WITHOUT_DRAFTS,
        reads_pictures=any(PurePath(name).suffix.lower() in PICTURES for name in _file_names(context)),
    )


def uploaded_names() -> list[str]:
    """Return the names of the files that the current request brings."""
    return [file.filename for _field, file in request.files.items(multi=True) if file.filename]


def _delay() -> float:
    is_previewed_page = request.endpoint == "preview.file" and request.path.endswith("/")
    if uploaded_names() or is_previewed_page or is_download():
        return _IMPORT_DELAY
    return _FORM_DELAY if request.method == "POST" else 0


def _file_names(context: AppContext) -> Iterator[str]:
    """Yield the names of the files that the request brings, and of those in the draft that it is about."""
    yield from uploaded_names()
    if key := (request.view_args or {}).get("key"):
        with suppress(UploadNotFoundError):
            yield from context.uploads.load(key).files
