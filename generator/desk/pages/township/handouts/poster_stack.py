"""Prints the posters of several villages as one document."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from flask import Response, render_template

from generator.core.language import _
from generator.core.values.finding import SetupError
from generator.desk.pages.board.poster_download import poster_download
from generator.desk.pages.township.handouts.month_handouts import Handout
from generator.desk.web.app_context import AppContext
from generator.privacy.scan.privacy_gate import PrivacyGate
from generator.publish.builder.posters.render_posters import Posters, posters_of


def poster_stack(context: AppContext, handouts: Sequence[Handout], title: str) -> Response:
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
