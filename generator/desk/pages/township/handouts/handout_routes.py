"""Routes that download a month's posters and messages for all villages of the account, or of one township."""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence

from flask import Blueprint, Response, jsonify, render_template, request

from generator.core.language import _
from generator.core.values.finding import SetupError
from generator.core.values.period import Period
from generator.desk.pages.board.poster_download import poster_download
from generator.desk.pages.township.handouts.message_archive import (
    handout_messages,
    message_archive,
    picture_name,
)
from generator.desk.pages.township.handouts.month_handouts import Handout, month_handouts
from generator.desk.web.app_context import AppContext, current_context
from generator.desk.web.file_responses import download
from generator.desk.web.form_input import BadFormError
from generator.privacy.scan.privacy_gate import PrivacyGate
from generator.publish.builder.posters.render_posters import Posters, posters_of

handouts = Blueprint("handouts", __name__)


@handouts.get("/handouts/posters")
def posters() -> Response:
    """Return one PDF with all posters."""
    title = _("Posters for {month}").format(month=_requested_month().title)
    return _poster_stack(current_context(), _requested_handouts(), title)


@handouts.get("/handouts/messages")
def messages() -> Response:
    """Return the texts, and the points from which the browser draws the pictures."""
    return jsonify(
        [
            {
                "page": handout.page,
                "text": message.text,
                "points": json.loads(message.points),
                "picture": picture_name(message),
            }
            for handout, message in handout_messages(current_context(), _requested_handouts())
        ]
    )


@handouts.post("/handouts/archive")
def archive() -> Response:
    """Return one ZIP file with all texts and the posted pictures; nothing is stored."""
    context = current_context()
    pictures = {file.filename: file.read() for file in request.files.getlist("pictures") if file.filename}
    texts = handout_messages(context, _requested_handouts())
    content = message_archive(texts, pictures, context.dated(context.clock()).date())
    return download(
        content, _("Pictures and texts for {month}").format(month=_requested_month().title) + ".zip"
    )


def _requested_month() -> Period:
    try:
        return Period.holding(Period.parse(request.args.get("month", "")).end, "month")
    except ValueError:
        raise BadFormError(_("Go back to the home page and choose a month before downloading.")) from None


def _requested_handouts() -> list[Handout]:
    context = current_context()
    villages = list(context.snapshot().county.villages)
    if township := request.args.get("township"):
        villages = [village for village in villages if township in (village.township, village.folder)]
    if slug := request.args.get("village"):
        villages = [village for village in villages if village.slug == slug]
    handouts = list(month_handouts(context, villages, _requested_month()))
    if not handouts:
        raise BadFormError(_("This month has no tables to post or share yet."))
    return handouts


def _poster_stack(context: AppContext, handouts: Sequence[Handout], title: str) -> Response:
    """Return all posters, ordered by village. A note takes the place of one that may not be printed."""
    return poster_download(list(_sheets(context, handouts)), title)


def _sheets(context: AppContext, handouts: Sequence[Handout]) -> Iterator[str]:
    snapshot = context.whole_county()
    guard = PrivacyGate(snapshot.config, snapshot.county.townships, context.day(snapshot))
    villages = {handout.village.folder: handout.village for handout in handouts}
    for posters in posters_of(map(context.page_data, villages.values()), context.root, guard):
        for handout in handouts:
            if handout.village.folder == posters.village_data.village.folder:
                yield _sheet(posters, handout)


def _sheet(posters: Posters, handout: Handout) -> str:
    resource = handout.resource_in(posters.village_data)
    if resource is None or posters.leaks:
        return _note(
            handout,
            _("This cannot be printed now: it has no table, or the village's records hold personal data."),
        )
    try:
        return posters.html_of(resource)
    except SetupError as refusal:
        return _note(handout, str(refusal))


def _note(handout: Handout, problem: str) -> str:
    return render_template("poster_missing.html.j2", title=handout.title, problem=problem)
