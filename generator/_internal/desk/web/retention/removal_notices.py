"""Tells the owner of a draft why the desk has deleted it."""

from __future__ import annotations

from flask import Blueprint, Response, request

from generator._internal.desk.accounts.rights import Action
from generator._internal.desk.web.app_context import current_context
from generator._internal.desk.web.problem_page import problem_page
from generator._internal.desk.web.uploads import KEPT_DAYS, Removal, RemovalReason, UploadRemovedError
from generator._internal.messages import N_, _

removals = Blueprint("removals", __name__)
# How long the first page tells of a deleted draft; its own address does so for KEPT_DAYS.
_TOLD_DAYS = 7
_REASONS = {
    RemovalReason.AGE: N_("放了 {days} 天还没有交"),
    RemovalReason.DISPLAY_ENDED: N_("里面的名单公示期已满，不能再留"),
    RemovalReason.PURGE: N_("县里清除了一处个人信息，草稿里可能也有"),
    RemovalReason.RECEIPT: N_("县里删去了一张票据，草稿里可能也有它"),
}


def _sentence(removal: Removal) -> str:
    return _("{begun} 开始的一份草稿已经删去：{reason}。还要交的，请重新放一次。").format(
        begun=f"{removal.begun:%Y-%m-%d %H:%M}", reason=_(_REASONS[removal.reason]).format(days=KEPT_DAYS)
    )


@removals.app_context_processor
def notices() -> dict[str, object]:
    """Give the first page a sentence for each draft that was deleted lately."""
    if request.path != "/":
        return {}
    context = current_context()
    return {
        "removed_drafts": [
            _sentence(removal)
            for removal in context.uploads.removals()
            if (context.clock() - removal.moment).days < _TOLD_DAYS
            and context.may(Action.PREPARE, removal.places)
        ]
    }


@removals.app_errorhandler(UploadRemovedError)
def explain(error: UploadRemovedError) -> Response:
    """Return the page at the address of a deleted draft."""
    if not current_context().may(Action.PREPARE, error.removal.places):
        return problem_page(404)
    return problem_page(404, _("这份草稿已经删去"), _sentence(error.removal))
