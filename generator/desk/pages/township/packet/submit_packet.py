"""Submits the ready rows of a packet, one submission for each village.

Each village is finished before the next one begins. If the desk is killed, at most one village has both its
submission and its draft, and that row offers to ``settle`` the draft.
"""

from __future__ import annotations

from generator.core.language import _
from generator.desk.pages.clerk.submitting.nil_tables import nil_table, open_periods
from generator.desk.pages.clerk.submitting.submission_accounts import note_handed_in
from generator.desk.pages.clerk.submitting.submit_draft import set_aside, submit_tables
from generator.desk.pages.township.packet.village_month import DraftLedger, VillageMonth
from generator.desk.submission_service import GitRefusedError, NewSubmission, Submission
from generator.desk.web.app_context import AppContext
from generator.importer.staging.import_target import ImportState
from generator.read.folders.find_files import LEDGER


def submit_row(context: AppContext, source: VillageMonth) -> None:
    """Submit a row's ledger or its nil report; raises GitRefusedError."""
    if source.draft:
        _submit_ledger(context, source.draft)
    else:
        _submit_nil(context, source)
    context.require_county_desk().packets.unmark_nil(source.village.folder, source.month)


def _submit_ledger(context: AppContext, draft: DraftLedger) -> None:
    form = {**draft.upload.form, "role": context.role_in({})}
    is_whole = not (_other_changes(draft) or draft.imported.errors or draft.upload.given_up)
    result = submit_tables(context, draft.alone, form, is_whole=is_whole)
    if not result.done:
        raise GitRefusedError(
            result.problem
            or _(
                "Somebody else has just changed this month's ledger. "
                "Open the preview and submit it from there"
            )
        )
    settle(context, draft, result.done[0])


def _submit_nil(context: AppContext, source: VillageMonth) -> None:
    tables = tuple(
        nil_table(source.village, obligation, context)
        for obligation in open_periods(context, source.village)
        if (obligation.item.name, obligation.period) == (LEDGER, source.month)
    )
    outcome = context.office.hand_in(NewSubmission(tables, context.role_in({})), context.clock())
    if not isinstance(outcome, Submission):
        raise GitRefusedError(_("Tables for some of them have just been submitted; please look again."))
    note_handed_in(context, [outcome])


def settle(context: AppContext, draft: DraftLedger, submission: Submission) -> None:
    """Delete the draft of a submitted ledger, unless other tables remain in it."""
    upload = context.uploads.load(draft.upload.key)
    accounts = context.require_county_desk().accounts
    if submission.role == context.role_in({}) and not accounts.of_submissions([submission.name]):
        note_handed_in(context, [submission])
    set_aside(context, upload.key, [draft.path])
    if _other_changes(draft) <= set(upload.given_up) and not draft.imported.errors:
        context.uploads.drop(upload.key)


def _other_changes(draft: DraftLedger) -> set[str]:
    """Return the paths of the draft's other tables that differ from what is published."""
    changed = (table for table in draft.imported.report.placed if table.state != ImportState.SAME)
    return {table.target.display_path for table in changed} - {draft.path}
