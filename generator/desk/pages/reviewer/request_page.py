"""The review page of a posting or a revert: what signing it will do.

Both are "requests" (``asked``), which take effect when a reviewer signs them. A posting records when and
where a table was put on the village's notice board.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date

from flask import render_template, request

from generator.check.calendar.obligations import least_display
from generator.core.language import _, ngettext, translate_term
from generator.core.values.resource import Publication, RegisterKind
from generator.desk.accounts.rights import Action
from generator.desk.pages.clerk.submitting.submission_accounts import accounts_line
from generator.desk.pages.reviewer.list_names import display_of, names_text
from generator.desk.pages.reviewer.revert_review import revert_reviews
from generator.desk.pages.reviewer.table_review import lines_of
from generator.desk.pages.views.submission_view import (
    reviewers_for,
    submission_named,
    submission_slug,
)
from generator.desk.stores.table_location import parse_table_path
from generator.desk.submission_service import GitRefusedError
from generator.desk.submissions.plain_words import plain_words
from generator.desk.submissions.posting import Posting
from generator.desk.submissions.requests import Effects
from generator.desk.submissions.submission import Submission, SubmissionKind
from generator.desk.web.app_context import AppContext


def request_page(
    context: AppContext, asked: Submission, problem: str = "", *, is_returning: bool = False
) -> str:
    """Return the page; for a request that is signed on the spot, it sends the posted form again."""
    notices = list[str]()
    reviews = []
    obstacle = ""
    signed = asked.paths
    try:
        if asked.is_open:
            effects = context.office.effects_of(replace(asked, reviewer=_("Reviewers")))
            notices = list(effects.notices)
            signed = tuple(sheet.path for sheet in effects.sheets)
            if asked.kind is SubmissionKind.POSTING:
                notices = posting_notices(context, asked, effects)
            else:
                approved = submission_named(context, submission_slug(asked.about[0]))
                reviews = revert_reviews(context, approved, shows_persons=context.may(Action.APPROVE))
    except GitRefusedError as refusal:
        obstacle = plain_words(refusal) if context.county_desk else str(refusal)
    tables = [
        (title, submission_slug(about), path in signed)
        for title, about, path in zip(asked.titles, asked.about, asked.paths, strict=True)
    ]
    # A request that is signed on the spot is not stored, and so has no name.
    name = ""
    accounts = ""
    if asked.name:
        name = submission_slug(asked.name)
        accounts = accounts_line(context, asked)
    return render_template(
        "review_request.html.j2",
        name=name,
        submission=asked,
        tables=tables,
        notices=notices,
        reviews=reviews,
        obstacle=obstacle,
        is_returning=is_returning,
        accounts=accounts,
        desk_address=context.county_desk.address if context.county_desk else "",
        reviewers=reviewers_for(context, asked),
        problem=problem,
        posted=request.form,
    )


def posting_notices(context: AppContext, asked: Submission, effects: Effects) -> list[str]:
    """Return what looks wrong about the days of a posting, and what they do to the names of lists."""
    posting = Posting.read(*asked.posting)
    return list(
        dict.fromkeys(text for sheet in effects.sheets for text in _notices(context, posting, sheet.path))
    )


def _notices(context: AppContext, posting: Posting, path: str) -> Iterator[str]:
    snapshot = context.snapshot()
    location = parse_table_path(path, snapshot)
    if location is None or not (before := lines_of(context.package_of(location.village), location)):
        return
    first = posting.first
    last = posting.last
    today = context.day(snapshot)
    newest = max(before, key=lambda line: line.attempt)
    if newest.posted_from:
        text = _("The register has {first} to {last}. A change of dates stays on the public record.")
        yield text.format(first=newest.posted_from, last=newest.posted_to or _("(empty)"))
    if newest.reviewed_on and first < newest.reviewed_on:
        text = _(
            "A posting from {first} begins before this was approved ({day}). Check whether the day is wrong."
        )
        yield text.format(first=first, day=newest.reviewed_on)
    least, basis = least_display(location.item, location.village.kind, snapshot.config, first)
    if last and (last - first).days + 1 < least:
        yield ngettext(
            "{title} must stay up for at least {days} day ({basis}).",
            "{title} must stay up for at least {days} days ({basis}).",
            least,
        ).format(title=translate_term(location.item.title), days=least, basis=basis)
    if newest.kind == RegisterKind.NOTHING_TO_REPORT or not location.item.is_private:
        return
    after = [replace(line, posted_from=first, posted_to=last) if line is newest else line for line in before]
    if names := names_text(location.item, location.slug, after, today):
        if _is_on_display(before, today) and not _is_on_display(after, today):
            yield _(
                "The list is on display on the site. "
                "With these days it is taken down as soon as they are signed."
            )
        elif last and last < today:
            yield _(
                "The last day, {last}, has passed: "
                "with these days the list will not be displayed on the site."
            ).format(last=last)
        yield _("Once signed, {title}: {names}").format(title=location.title, names=names)


def _is_on_display(lines: Sequence[Publication], today: date) -> bool:
    """Return whether a list's ``lines`` in the register display it today, and not only later."""
    display = display_of(lines, today)
    return display is not None and (display.posted_from or today) <= today
