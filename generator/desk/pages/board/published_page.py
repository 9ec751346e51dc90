"""Renders the page of a finished submission, and its posters.

A "posting" records when and where a table was put on the village's notice board. ``record.line`` is the
table's line in the village's publication register, which holds the posting.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import timedelta

from flask import Response, render_template, request

from generator.core.language import _
from generator.desk.pages.board.group_message import group_messages
from generator.desk.pages.board.poster_download import poster_download
from generator.desk.pages.board.public_links import readers_link
from generator.desk.pages.board.published_view import (
    PublishedTable,
    posting_proposal,
    published_tables,
    revert_lag,
    unposted_beside,
)
from generator.desk.pages.board.states import SHAREABLE, KnownPublication, State
from generator.desk.pages.clerk.submitting.earlier_submissions import period_of
from generator.desk.pages.clerk.submitting.submission_accounts import accounts_line
from generator.desk.pages.views.contacts_view import village_of
from generator.desk.pages.views.submission_view import (
    changed_paths,
    later_slug,
    requests_about,
    submission_slug,
)
from generator.desk.stores.county_cache import CountySnapshot
from generator.desk.stores.follow_ups import FollowUpKind
from generator.desk.submission_service import Submission, SubmissionStatus
from generator.desk.submissions.contacts import contacts_in
from generator.desk.web.app_context import AppContext
from generator.desk.web.form_input import BadFormError
from generator.publish.builder.posters.render_posters import open_posters

# For this long after an approval the page refreshes itself. It shows no form meanwhile, because a refresh
# would lose the input.
_AWAITED = timedelta(minutes=2)


def published_page(context: AppContext, submission: Submission, problem: str = "") -> str:
    """Return the page of a finished submission; after a problem its forms keep the posted values."""
    if submission.state is SubmissionStatus.LANDED:
        return _approved_page(context, submission, problem)
    return _closed_page(context, submission, problem)


def _closed_page(context: AppContext, submission: Submission, problem: str) -> str:
    """Return the page of a submission that was returned, withdrawn or reverted."""
    name = submission_slug(submission.name)
    follow_ups = context.follow_ups()
    return render_template(
        "done_closed.html.j2",
        name=name,
        submission=submission,
        problem=problem,
        is_dismissed=context.is_dismissed(submission, follow_ups.get(name, FollowUpKind.DISMISSAL)),
        taken=follow_ups.get(name, FollowUpKind.TAKE_UP),
        later=later_slug(context, submission),
        lag=revert_lag(context, submission, KnownPublication.at(context)) if context.county_desk else None,
    )


def _approved_page(context: AppContext, submission: Submission, problem: str) -> str:
    """Return the page that says whether an approved submission is public, and how to announce it."""
    snapshot = context.snapshot()
    proof = KnownPublication.at(context)
    changed = context.office.details.superseded_paths(submission.name)
    tables = [
        table
        for table in published_tables(context, snapshot, submission, proof)
        if table.location.display_path not in changed
    ]
    state = min((table.state for table in tables), key=lambda state: state.rank, default=None)
    pages = [(table.number, table.page) for table in tables if table.state in SHAREABLE]
    # A submission of a village's phone numbers, which has no table.
    if not changed and (village := village_of(submission.paths[0], snapshot)):
        # The snapshot may be older than the approval.
        _path, _now, content = next(iter(context.office.details.tables_of(submission.name)))
        state = proof.state_of_contacts(replace(village, contacts=contacts_in(content) or ()), submission)
        pages = [(0, f"{village.slug}/")] if state in SHAREABLE else []
    settings = snapshot.config.settings
    links = [(number, readers_link(settings, page)) for number, page in pages if settings.site_url]
    is_awaited = state is State.PUBLISHING and not problem and context.clock() - submission.moment < _AWAITED
    ready = [table for table in tables if table.state in SHAREABLE]
    accounts = accounts_line(context, submission)
    present_versions = list(_present_versions(context, submission, changed))
    has_drifted = bool(changed_paths(context, submission) - changed)
    messages = [] if is_awaited else list(group_messages(context, ready))
    printable = [table for table in tables if not table.record.is_nil and not table.record.error]
    requests = {
        kind: (submission_slug(requested.name), requested)
        for kind, requested in requests_about(context, submission).items()
    }
    return render_template(
        "done_one.html.j2",
        name=submission_slug(submission.name),
        submission=submission,
        problem=problem,
        accounts=accounts,
        state=state,
        is_awaited=is_awaited,
        refusal=proof.refusal,
        tables=tables,
        changed=present_versions,
        has_drifted=has_drifted,
        links=links,
        messages=messages,
        printable=printable,
        requests=requests,
        posted=request.form,
        **_posting_values(context, snapshot, submission, tables),
    )


def _posting_values(
    context: AppContext, snapshot: CountySnapshot, submission: Submission, tables: Sequence[PublishedTable]
) -> dict[str, object]:
    """Return the template variables of the form that records a posting on the notice board."""
    unposted = [table for table in tables if table.record.is_unposted]
    to_post = unposted or [table for table in tables if table.record.line]
    is_posting_owed = any(table.record.owes_posting(snapshot.config) for table in unposted)
    proposal = posting_proposal(context, snapshot, to_post) if to_post else None
    beside = unposted_beside(context, submission, unposted[0].location.village) if unposted else {}
    return {
        "to_post": [table.record for table in to_post],
        "is_posting_owed": is_posting_owed,
        "proposal": proposal,
        "beside": beside,
    }


def _present_versions(
    context: AppContext, submission: Submission, changed: set[str]
) -> Iterator[tuple[str, str]]:
    """Yield the title of each ``changed`` table, and the short name of its last approval since, or ""."""
    for path, title in zip(submission.paths, submission.titles, strict=True):
        if path in changed:
            # Any table of the period replaces a nil report (本期无), so those are compared by period, and all
            # others by path.
            key = period_of if path in submission.nil_paths else str
            landed = (
                neighbour
                for neighbour in context.office.beside(submission)
                if neighbour.state is SubmissionStatus.LANDED
            )
            last = next(
                (neighbour for neighbour in landed if key(path) in map(key, neighbour.paths)), submission
            )
            yield title, "" if last.name == submission.name else submission_slug(last.name)


def poster_response(context: AppContext, table: PublishedTable) -> Response:
    """Return a table's poster as a PDF, or as a page to print where this machine cannot make one.

    Nothing is stored, so no list outlives its display. Raises BadFormError if it may not be printed.
    """
    today = context.day(context.snapshot())
    record = table.record
    line = record.posting if record.is_unposted else record.line
    # A list may be printed before the day on which it goes up.
    day = max(today, line.posted_from) if line and line.posted_from else today
    posters = open_posters(context.root, table.location.village.slug, day, context.clock().date())
    resources = posters.village_data.items.get(table.record.item.name, ())
    resource = next((shown for shown in resources if shown.stem == table.record.stem), None)
    if resource is None or posters.leaks:
        raise BadFormError(
            _("This cannot be printed now: it has no table, or the village's records hold personal data.")
        )
    return poster_download([posters.html_of(resource)], table.location.title)
