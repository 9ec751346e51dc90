"""Remembers which accounts handed a submission in and approved it, for auditors. Git holds only roles."""

from __future__ import annotations

from collections.abc import Iterable

from generator.core.language import _, join_list, join_texts
from generator.desk.accounts.account import AccountRole
from generator.desk.submissions.submission import Submission
from generator.desk.web.app_context import AppContext


def note_handed_in(context: AppContext, outcomes: Iterable[object]) -> None:
    """Record the person at the desk for those ``outcomes`` that are submissions."""
    for outcome in outcomes:
        if context.county_desk and isinstance(outcome, Submission):
            context.county_desk.accounts.note_submission(outcome.name, context.require_account())


def note_approved(context: AppContext, name: str, sources: Iterable[str]) -> None:
    """Record the person at the desk, and the authors of ``sources``, which an approval no longer names."""
    desk = context.county_desk
    if desk is None:
        return
    for account in (*desk.accounts.of_submissions(sources), context.require_account()):
        desk.accounts.note_submission(name, account)


def accounts_line(context: AppContext, submission: Submission) -> str:
    """Return the logins behind a submission; "" for all but auditors, and where none was recorded."""
    if context.account is None or context.account.role is not AccountRole.AUDITOR:
        return ""
    sources = context.office.details.sources_of(submission.name)
    accounts = context.require_county_desk().accounts.of_submissions(sources)
    authors = dict.fromkeys(
        account.name for account in accounts if account.role is not AccountRole.SUPERVISOR
    )
    # An approval that the server refused may be followed by another's.
    signers = [
        account.name for account in accounts if account.role is AccountRole.SUPERVISOR and submission.commit
    ][-1:]
    phrases = ((_("Submitted by account: {names}"), authors), (_("Approved by account: {names}"), signers))
    return join_texts(" · ", (text.format(names=join_list(names)) for text, names in phrases if names))
