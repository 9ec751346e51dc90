"""Routes for declaring that a period had nothing to report; no data file is written.

An obligation is one item that a village must disclose for one period; it is open until it is published.
"""

from __future__ import annotations

import hashlib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from flask import Blueprint, Response, redirect, render_template, request, url_for
from werkzeug.wrappers import Response as AnyResponse

from generator.core.language import _, join_list, join_texts, translate_term
from generator.desk.pages.clerk.submitting.build_submission import NOTHING, open_line
from generator.desk.pages.clerk.submitting.following_view import OtherTableNotice, nil_notices
from generator.desk.pages.clerk.submitting.nil_tables import nil_table, obligation_key, open_periods
from generator.desk.pages.clerk.submitting.submission_accounts import note_handed_in
from generator.desk.pages.views.choices import village_choices
from generator.desk.stores.preview_site import DraftChange
from generator.desk.submission_service import (
    GitRefusedError,
    NewSubmission,
    Submission,
)
from generator.desk.web.app_context import current_context
from generator.desk.web.form_input import BadFormError, text_field
from generator.desk.web.reader_language import flash

nothing = Blueprint("nothing", __name__)
_MAX_LISTED = 60


@dataclass(frozen=True, slots=True)
class OpenPeriod:
    """An open obligation; ``value`` is its name in the form."""

    value: str
    title: str
    is_late: bool
    is_running: bool = False


@nothing.get("/nil")
def show() -> str:
    """Return a village's open obligations, to be ticked where nothing happened."""
    return _page(request.args)


def _page(form: Mapping[str, str], problem: str = "", notices: Sequence[OtherTableNotice] = ()) -> str:
    context = current_context()
    snapshot = context.snapshot()
    name = text_field(form, "village", 60)
    village = snapshot.county.village_named(name) if name else None
    obligations_due = [] if village is None else open_periods(context, village)
    today = context.day(snapshot)
    running = [entry for entry in obligations_due if entry.period.end >= today]
    ended = [entry for entry in obligations_due if entry.period.end < today]
    roles = [entry.role for entry in context.handed_in()[0]]
    return render_template(
        "nothing.html.j2",
        villages=village_choices(snapshot),
        village=village,
        periods=[
            OpenPeriod(
                obligation_key(entry),
                join_texts(" ", (entry.period.title, translate_term(entry.item.title))),
                entry.days_late > 0,
                entry.period.end >= today,
            )
            for entry in (*ended[:_MAX_LISTED], *running[:_MAX_LISTED])
        ],
        chosen=set(request.values.getlist("period")),
        role=form.get("role", "") or next(iter(roles), ""),
        problem=problem,
        notices=notices,
        told=_told(notices),
    )


def _told(notices: Sequence[OtherTableNotice]) -> str:
    """Return what a form carries to show that the clerk has seen these very notices."""
    return hashlib.sha256("".join(notice.text for notice in notices).encode()).hexdigest()


@nothing.post("/nil")
def hand_in() -> AnyResponse:
    """Submit nil returns for the ticked periods; they need approval like any submission."""
    context = current_context()
    village = context.snapshot().county.village_named(text_field(request.form, "village", 60))
    try:
        if village is None:
            raise BadFormError(_("There is no such village; please choose from the list."))
        ticked = set(request.form.getlist("period"))
        tables = [
            nil_table(village, obligation, context)
            for obligation in open_periods(context, village)
            if obligation_key(obligation) in ticked
        ]
        if not tables:
            raise BadFormError(_("Tick the items that did not happen."))
        if len(tables) < len(ticked):
            raise GitRefusedError(_("Tables for some of them have just been submitted; please look again."))
        lines = tuple(open_line(table.item, table.stem, NOTHING) for table in tables)
        notices = nil_notices(context, DraftChange(village, (), lines))
        is_barred = any(notice.is_barred for notice in notices)
        if is_barred or (notices and request.form.get("told") != _told(notices)):
            text = (
                _("Not submitted.")
                if is_barred
                else _("Not submitted yet: other tables are affected. To submit anyway, press again.")
            )
            return Response(_page(request.form, text, notices), 409, mimetype="text/html")
        new = NewSubmission(tuple(tables), context.role_in(request.form))
        outcome = context.office.hand_in(new, context.clock())
        note_handed_in(context, [outcome])
        if not isinstance(outcome, Submission):
            raise GitRefusedError(_("Tables for some of them have just been submitted; please look again."))
    except (BadFormError, GitRefusedError) as problem:
        return Response(_page(request.form, str(problem)), 422, mimetype="text/html")
    flash(
        _("Submitted as “nothing this period”, waiting for a second person's review: {titles}.").format(
            titles=join_list(outcome.titles)
        )
    )
    return redirect(url_for("home.show"))
