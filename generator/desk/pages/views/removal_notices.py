"""Tells the owner of a draft why the desk has deleted it, and the administrator what it could not delete."""

from __future__ import annotations

from collections.abc import Iterator

from flask import Blueprint, Response, request

from generator.core.language import N_, _, ngettext, translate_message
from generator.desk.accounts.rights import Action
from generator.desk.stores.uploads import KEPT_DAYS, Removal, RemovalReason, UploadRemovedError
from generator.desk.web.app_context import AppContext, current_context
from generator.desk.web.problem_page import problem_page

removals = Blueprint("removals", __name__)
# For this many days the first page reports a deleted draft. The draft's own address does so for KEPT_DAYS.
_TOLD_DAYS = 7
_REASONS = {
    RemovalReason.AGE: N_("it was not submitted for {days} days"),
    RemovalReason.DISPLAY_ENDED: N_("the display of its list has ended, so it may not be kept"),
    RemovalReason.PURGE: N_("the county has erased personal data that the draft may also have held"),
    RemovalReason.RECEIPT: N_("the county has erased a receipt that the draft may also have held"),
}


def _sentence(removal: Removal) -> str:
    return _(
        "A draft begun on {begun} has been deleted: {reason}. "
        "If it is still to be submitted, upload it again."
    ).format(
        begun=f"{removal.begun:%Y-%m-%d %H:%M}",
        reason=translate_message(_REASONS[removal.reason]).format(days=KEPT_DAYS),
    )


def _failures(context: AppContext) -> Iterator[str]:
    if context.county_desk is not None and not context.may(Action.MANAGE):
        return
    count, has_failed = context.clean_up_failures()
    if count:
        yield ngettext(
            "{count} draft, original or list that is due for deletion could not be deleted; another "
            "program may have it open. The desk no longer shows it and will try again. If this "
            "persists, tell the technician.",
            "{count} drafts, originals or lists that are due for deletion could not be deleted; "
            "another program may have them open. The desk no longer shows them and will try again. If "
            "this persists, tell the technician.",
            count,
        ).format(count=count)
    if has_failed:
        yield _(
            "The last clean-up did not finish, so expired drafts, originals or lists may still be there. "
            "The desk will try again. If this persists, tell the technician: the cause is in the desk's log."
        )


@removals.app_context_processor
def notices() -> dict[str, object]:
    """Give the first page a sentence for each draft that was deleted lately, and for what could not be."""
    if request.path != "/":
        return {}
    context = current_context()
    return {
        "failed_deletions": list(_failures(context)),
        "removed_drafts": [
            _sentence(removal)
            for removal in context.uploads.removals()
            if (context.clock() - removal.moment).days < _TOLD_DAYS
            and context.may(Action.PREPARE, removal.places)
        ],
    }


@removals.app_errorhandler(UploadRemovedError)
def explain(error: UploadRemovedError) -> Response:
    """Return the page at the address of a deleted draft."""
    if not current_context().may(Action.PREPARE, error.removal.places):
        return problem_page(404)
    return problem_page(404, _("This draft has been deleted"), _sentence(error.removal))
