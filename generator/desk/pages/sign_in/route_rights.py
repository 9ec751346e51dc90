"""Says which right each route takes, and which villages a request is about."""

from __future__ import annotations

from collections.abc import Iterator

from flask import request

from generator.desk.accounts.rights import Action
from generator.desk.pages.clerk.submitting.previews import GUIDE, UPLOAD
from generator.desk.pages.views.submission_view import submission_slug
from generator.desk.submissions.submission import EVERY_KIND
from generator.desk.web.app_context import AppContext

# Routes that answer without a session.
OPEN_ROUTES = frozenset(
    {
        "static",
        "languages.choose",
        "account.sign_in_form",
        "account.enter",
        "account.invitation",
        "account.accept",
    }
)
# A route that is not listed is refused to everybody, as are those of the desk of one PC: pushing to the
# server, git bundles and the enrolment of reviewers.
ROUTE_ACTIONS = {
    "home.show": Action.OVERVIEW,
    "home.forms": Action.OVERVIEW,
    "home.form": Action.OVERVIEW,
    "account.show": Action.OVERVIEW,
    "account.change_password": Action.OVERVIEW,
    "account.leave": Action.OVERVIEW,
    # Drafts
    "home.begin": Action.PREPARE,
    "home.correct": Action.PREPARE,
    "sheet.show": Action.PREPARE,
    "sheet.edit_cells": Action.PREPARE,
    "sheet.place": Action.PREPARE,
    "sheet.words": Action.PREPARE,
    "sheet.annotated_copy": Action.PREPARE,
    "sheet.drop": Action.PREPARE,
    "answers.row": Action.PREPARE,
    "answers.figure": Action.PREPARE,
    "answers.names": Action.PREPARE,
    "answers.link": Action.PREPARE,
    # Forms
    "document.begin": Action.PREPARE,
    "document.choose_item_and_village": Action.PREPARE,
    "document.save": Action.PREPARE,
    "document.continue_to_preview": Action.PREPARE,
    "nothing.show": Action.PREPARE,
    "nothing.hand_in": Action.PREPARE,
    "rows.show": Action.PREPARE,
    "rows.choose": Action.PREPARE,
    "rows.form": Action.PREPARE,
    "rows.begin": Action.PREPARE,
    "rows.save": Action.PREPARE,
    "contacts.show": Action.PREPARE,
    "contacts.hand_in": Action.PREPARE,
    "links.show": Action.PREPARE,
    "links.of_village": Action.PREPARE,
    "links.state": Action.PREPARE,
    # Receipts and pictures
    "receipts.show": Action.PREPARE,
    "receipts.attach": Action.PREPARE,
    "receipts.remove": Action.PREPARE,
    "receipts.choose": Action.PREPARE,
    "receipts.begin": Action.PREPARE,
    "receipts.file": Action.READ,
    "invoices.read": Action.PREPARE,
    "invoices.confirm": Action.PREPARE,
    "covers.cover": Action.PREPARE,
    "covers.picture": Action.PREPARE,
    "pictures.piece": Action.PREPARE,
    "pictures.compared": Action.PREPARE,
    # Handing in
    "preview.show": Action.PREPARE,
    "submit.show": Action.PREPARE,
    "submit.hand_in": Action.PREPARE,
    "submit.take_up": Action.PREPARE,
    "submit.give_up": Action.PREPARE,
    "submit.keep_both": Action.PREPARE,
    # The township's packet
    "packet.drop": Action.PACKET,
    "packet.progress": Action.PACKET,
    "packet.submit": Action.PACKET,
    "packet.answer_row": Action.PACKET,
    "packet.answer_statement": Action.PACKET,
    "packet.waiting": Action.RECONCILE,
    # The bank
    "bank.show": Action.RECONCILE,
    "bank.of_village": Action.RECONCILE,
    "bank.for_print": Action.RECONCILE,
    "bank.bring": Action.RECONCILE,
    "bank.pair": Action.RECONCILE,
    "bank.explain": Action.RECONCILE,
    "bank.compare_again": Action.RECONCILE,
    # Review
    "review.show": Action.READ,
    "review.show_submission": Action.READ,
    "review.decide": Action.APPROVE,
    "review.ask_reason": Action.APPROVE,
    "evidence.rows": Action.READ,
    "evidence.original": Action.READ,
    "evidence.original_file": Action.READ,
    "evidence.receipts": Action.READ,
    "preview.of_submission": Action.READ,
    "preview.start": Action.READ,
    "preview.file": Action.READ,
    # After approval
    "done.show": Action.READ,
    "done.show_submission": Action.READ,
    "done.theme_script": Action.READ,
    "done.poster": Action.READ,
    "done.undo": Action.PREPARE,
    "done.ask_posting": Action.PREPARE,
    "done.dismiss": Action.PREPARE,
    "done.post": Action.APPROVE,
    "handouts.posters": Action.READ,
    "handouts.messages": Action.READ,
    "handouts.archive": Action.READ,
    # Published tables, with their payees
    "records.show": Action.INQUIRE,
    "records.table": Action.INQUIRE,
    "records.row": Action.INQUIRE,
    # Flags
    "flags.show": Action.INQUIRE,
    "flags.visits": Action.INQUIRE,
    "flags.rules": Action.INQUIRE,
    "flags.coverage": Action.INQUIRE,
    "flags.of_village": Action.INQUIRE,
    "flags.one": Action.INQUIRE,
    "flags.close": Action.CLOSE,
    "flags.question": Action.PREPARE,
    "flags.file": Action.INQUIRE,
    "flags.own_file": Action.PREPARE,
    "flags.asset": Action.OVERVIEW,
    # Administration
    "administration.show": Action.MANAGE,
    "administration.invite": Action.MANAGE,
    "administration.show_account": Action.MANAGE,
    "administration.change": Action.MANAGE,
    "administration.village_form": Action.MANAGE,
    "administration.add_village": Action.MANAGE,
    "settings.show": Action.MANAGE,
    "settings.change": Action.MANAGE,
    "settings.history": Action.TRACE,
}


def requested_action() -> Action | None:
    """Return the right that the request takes; None if no right suffices."""
    arguments = request.view_args or {}
    if (arguments.get("kind"), arguments.get("key")) == GUIDE:
        return Action.OVERVIEW
    if arguments.get("kind") == UPLOAD:
        return Action.PREPARE
    return ROUTE_ACTIONS.get(request.endpoint or "")


def requested_folders(context: AppContext) -> Iterator[str]:
    """Yield the folders of the draft (``key``), submission (``name``) or ``village`` that a request names.

    Raises UploadNotFoundError for a draft that is gone.
    """
    arguments = dict(request.view_args or {})
    if (arguments.get("kind"), arguments.get("key")) == GUIDE:
        return
    # In the address of a submission's preview, ``key`` names the submission and not a draft.
    if arguments.get("kind", UPLOAD) != UPLOAD:
        arguments["name"] = arguments.pop("key")
    if "key" in arguments:
        yield from context.uploads.load(arguments["key"]).places
    if "name" in arguments:
        # Search the account's own submissions first. The whole county's are many, and are needed only to tell
        # another village's submission from one that does not exist.
        for listed in (context.submissions, context.office.submissions):
            matching = [
                entry
                for entry in listed(kinds=EVERY_KIND)
                if submission_slug(entry.name) == arguments["name"]
            ]
            if matching:
                yield from context.folders_of(matching[0])
                break
    county = context.whole_county().county
    for name in (arguments.get("village"), *request.values.getlist("village")):
        if name and (village := county.village_named(name)):
            yield village.folder
