"""Finds the questions about a row's ledger. Those that need the sheet beside them link to its page.

A row is one village's month in the township's packet, which the package's docstring describes.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import combinations

from generator.check.figures import money
from generator.core.language import _, join_list, join_texts, pgettext, translate_term, with_label
from generator.core.values.table import ZERO
from generator.desk.pages.board.entries import Button
from generator.desk.pages.clerk.reconcile.comparison import opening_gaps
from generator.desk.pages.clerk.reconcile.questions import QuestionTopic, SheetQuestion, questions_of
from generator.desk.pages.clerk.reconcile.row_buttons import likely_roles
from generator.desk.pages.clerk.submitting.submit_draft import asks_why
from generator.desk.pages.township.packet.row_question import (
    RowQuestion,
    files_button,
    month_button,
    row_button,
)
from generator.desk.pages.township.packet.village_month import DraftLedger, VillageMonth
from generator.desk.pages.views.proof_view import SumsView, proof_of
from generator.desk.pages.views.upload_view import tabs_of
from generator.desk.stores.import_cache import OUTSIDE, ImportedUpload
from generator.desk.stores.month_checks import BankState, MonthCheck
from generator.desk.stores.uploads import Upload
from generator.desk.web.app_context import AppContext, current_context
from generator.importer.recognise.bank_statements import may_share_account, share_most_payments


def ledger_questions(context: AppContext, source: VillageMonth, check: MonthCheck) -> Iterator[RowQuestion]:
    """Yield what keeps the row from being submitted, the most basic question first."""
    if len(source.drafts) > 1:
        yield _which_file(source)
    yield from _about_other_months(source)
    if source.is_nil and check.is_barred:
        yield RowQuestion(
            _("This month cannot be declared “Nothing to report”"),
            join_texts("", check.notices),
            [files_button(_("Submit tables"), source)],
        )
    draft = source.draft
    if draft is None:
        return
    if is_submitted(context, source):
        button = row_button(_("Close the draft"), source, "settle")
        yield RowQuestion(
            _("This ledger has been submitted, but its draft is still open. Do you want to close it?"),
            _("It will not be submitted again."),
            [button],
        )
    yield from _about_sheet(context, source, draft)
    for account in unproved_accounts(draft, check):
        skip = _answer(_("Skip this check"), draft.upload, "figures", act="skip", account=account.key)
        text = _("The sheet has no total or balance to check against.")
        heading = _("What was the actual balance at the end of the month?")
        if len(draft.table.verdict.tallies) > 1:
            heading = with_label(join_texts(" ", map(translate_term, account.sums.names)), heading)
        yield RowQuestion(heading, text, [_sheet_button(_("Enter the balance"), draft.upload), skip])
    buttons = [
        Button(_("Preview and submit"), f"/works/{draft.upload.key}/submit"),
        _set_aside_button(source, draft),
    ]
    for _amount, text in opening_gaps(draft.table, draft.imported):
        yield RowQuestion(
            _("The opening balance differs from the last closing balance. Is a ledger missing in between?"),
            text,
            buttons,
        )
    if source.submission:
        yield RowQuestion(
            _(
                "A ledger for this month is already waiting for review. "
                "Do you want to replace it with this one?"
            ),
            draft.table.file,
            buttons,
        )
    if source.is_on_record or asks_why(context, draft.alone):
        yield RowQuestion(
            _("A ledger for this month was approved before. Do you want to correct it with this one?"),
            draft.table.file,
            buttons,
        )
    if draft.alone.following:
        yield RowQuestion(
            _("The balances of later months will change too. Do you want to submit this ledger?"),
            join_texts("", check.notices),
            buttons,
        )


def is_submitted(context: AppContext, source: VillageMonth) -> bool:
    """Return whether the row's draft equals the waiting submission, as it does after an interrupted one."""
    if source.draft is None or source.submission is None:
        return False
    name = source.submission.name
    table = source.draft.table
    contents = {path: content for path, _now, content in context.office.details.tables_of(name)}
    parties = context.office.details.parties_of(name).get(source.draft.path)
    has_parties = table.parties is None or (parties is not None and parties.ours == table.parties.content)
    return contents.get(source.draft.path) == table.file_content() and has_parties


def unproved_accounts(draft: DraftLedger, check: MonthCheck) -> list[SumsView]:
    """Return the accounts whose passbook balance is needed.

    A ledger with a single account needs none if it agrees with the bank's statement.
    """
    accounts = proof_of(draft.table, draft.upload).accounts
    if len(accounts) == 1 and check.bank.state is BankState.AGREES:
        return []
    return [account for account in accounts if account.is_asked]


def sheet_questions(context: AppContext, draft: DraftLedger) -> list[SheetQuestion]:
    """Return the questions of the sheet page that concern this ledger."""
    imported = draft.alone
    tabs = [tab for tab in tabs_of(imported) if (tab.file, tab.sheet) in draft.table.sheets]
    others = (table for table in imported.report.placed if table is not draft.table)
    foreign = {cell_finding for table in others for cell_finding in table.findings}.difference(
        draft.table.findings
    )
    questions = questions_of(imported, tabs, context.hides(imported.snapshot))
    return [question for question in questions if question.finding not in foreign]


def unplaced_question(imported: ImportedUpload) -> RowQuestion:
    """Return the question about a file in which no table could be identified."""
    upload = imported.upload
    file = join_list(upload.files)
    error = next(
        (cell_finding.finding for _file, cell_finding in imported.findings if cell_finding.finding.is_error),
        None,
    )
    discard = _answer(_("Discard this file"), upload, "drop")
    if error and error.code.startswith("sheet-village-") and error.code != OUTSIDE:
        picker = _answer(
            _("Use this village"),
            upload,
            "place",
            all="1",
            item=upload.hints.item,
            period=upload.hints.period,
        )
        return RowQuestion(
            _("Which village does “{file}” belong to?").format(file=file),
            error.desk_message,
            [discard],
            picker,
        )
    text = error.desk_message if error else _("No table could be read yet")
    return RowQuestion(
        _("What kind of table is “{file}”?").format(file=file),
        text,
        [_sheet_button(pgettext("button", "Open"), upload), discard],
    )


def _which_file(source: VillageMonth) -> RowQuestion:
    files = []
    buttons = []
    for number, draft in enumerate(source.drafts, 1):
        text = _("File {number} is “{file}”, added on {moment}. ")
        added = current_context().dated(draft.upload.begun)
        files.append(text.format(number=number, file=draft.table.file, moment=f"{added:%m-%d %H:%M}"))
        files.append(_outcome(draft))
        buttons.append(
            row_button(_("Use file {number}").format(number=number), source, "keep", draft=draft.upload.key)
        )
    if len({draft.upload.key for draft in source.drafts}) == 1:
        # The importer could not join the tables of one draft, and its page says why.
        draft = source.drafts[0]
        buttons = [_sheet_button(pgettext("button", "Open"), draft.upload), _set_aside_button(source, draft)]
    elif can_join(source):
        buttons.append(row_button(_("Combine them"), source, "join"))
    return RowQuestion(
        _("There is more than one ledger for this month. Which one should be used?"),
        join_texts("", files),
        buttons,
    )


def _outcome(draft: DraftLedger) -> str:
    """Return a sentence that distinguishes two files of the same name, or ""."""
    table = draft.table
    if table.is_proved:
        closing = sum((sums.result for sums in table.verdict.tallies), ZERO)
        return _("Its closing balance is {amount} yuan. ").format(amount=money(closing))
    return "" if table.is_sound else _("It has errors. ")


def can_join(source: VillageMonth) -> bool:
    """Return whether the row's drafts could be parts of one ledger, and hold nothing else.

    Drafts that have most payments in common are versions of a ledger, of which one must be chosen.
    """
    tables = (draft.table.draft for draft in source.drafts)
    if any(may_share_account(*pair) and share_most_payments(*pair) for pair in combinations(tables, 2)):
        return False
    contents = {draft.table.target.content for draft in source.drafts}
    are_alone = all(len(draft.imported.report.placed) == 1 for draft in source.drafts)
    return are_alone and len(contents) == len(source.drafts) > 1


def _about_other_months(source: VillageMonth) -> Iterator[RowQuestion]:
    """Ask about another month's draft if it came instead of this month's, or has to be submitted first."""
    for other in source.other_drafts:
        period = other.table.draft.period
        comes_first = bool(source.drafts or source.is_nil) and period.end < source.month.start
        if comes_first or not (source.has_ledger or source.is_nil):
            heading = _(
                "“{file}” contains the ledger for {month}. Do you want to finish that month first?"
            ).format(file=other.table.file, month=period.title)
            yield RowQuestion(
                heading, buttons=[month_button(source, period), _set_aside_button(source, other)]
            )


def _about_sheet(context: AppContext, source: VillageMonth, draft: DraftLedger) -> Iterator[RowQuestion]:
    open_sheet = _sheet_button(_("Open the sheet"), draft.upload)
    buttons = [open_sheet, files_button(_("Replace the ledger"), source, act="replace")]
    for question in sheet_questions(context, draft):
        if not question.blocks and question.topic is not QuestionTopic.WORDING:
            continue
        if question.topic is QuestionTopic.SUBTOTAL:
            yield _about_subtotal(draft, question)
        elif question.finding:
            finding = question.finding.finding
            if question.topic is QuestionTopic.ROW and likely_roles(question.finding):
                heading = _("What is row {row}?").format(row=question.row)
                yield RowQuestion(heading, finding.desk_message, [*_row_answers(draft, question), open_sheet])
            else:
                yield RowQuestion(finding.desk_message, finding.desk_hint, buttons)
    if not draft.table.is_sound:
        yield RowQuestion(
            _("Can be submitted once errors are fixed"), draft.imported.summary.problem, buttons
        )


def _about_subtotal(draft: DraftLedger, question: SheetQuestion) -> RowQuestion:
    heading = _("Is row {row} the subtotal of the {count} entries above it?").format(
        row=question.row, count=len(question.parts)
    )
    amount = sum((part for _row, part in question.parts), ZERO)
    return RowQuestion(
        heading,
        _(
            "This row is {amount} yuan, which is exactly the difference from the sheet's total. "
            "It may have been counted twice."
        ).format(amount=money(amount)),
        _row_answers(draft, question),
    )


def _row_answers(draft: DraftLedger, question: SheetQuestion) -> list[Button]:
    tab = question.tab
    return [
        _answer(button.label, draft.upload, "rows", file=tab.file, sheet=tab.sheet, **button.fields)
        for button in question.buttons([draft.table])
    ]


def _answer(label: str, upload: Upload, route: str, **fields: str) -> Button:
    """Return a button that posts to one of the sheet page's own routes."""
    return Button(label, f"/works/{upload.key}/{route}", {"version": str(upload.version), **fields})


def _sheet_button(label: str, upload: Upload) -> Button:
    return Button(label, f"/works/{upload.key}")


def _set_aside_button(source: VillageMonth, draft: DraftLedger) -> Button:
    return row_button(_("Set this file aside"), source, "set-aside", draft=draft.upload.key, path=draft.path)
