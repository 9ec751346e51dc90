"""Finds the questions about a row's bank statements. None of them can keep a ledger from being submitted."""

from __future__ import annotations

from collections.abc import Iterator

from generator.check.bank_marks.bank_ledger import book_title
from generator.check.bank_marks.lines import Override
from generator.check.figures import money
from generator.core.language.translate import N_, _, ngettext, translate_message
from generator.desk.pages.board.entries import Button
from generator.desk.pages.township.packet.row_question import (
    RowQuestion,
    files_button,
    month_button,
    row_button,
)
from generator.desk.pages.township.packet.village_month import VillageMonth
from generator.desk.stores.month_checks import BankCheck, BankState, Refusal
from generator.desk.stores.packet_store import WaitingStatement
from generator.render.parts.number_text import month_day

_CONFIRMATIONS = {
    Override.NEW_ACCOUNT: N_("It is this village's account"),
    Override.WHOLE: N_("It covers the whole month"),
    Override.REPLACE: N_("Use this statement"),
}
# The keys are whether only the ledger has the transaction, and whether the money came in.
_UNMATCHED = {
    (False, True): N_(
        "The bank shows {amount} yuan received on {day}, with no match in the ledger. Is an entry missing?"
    ),
    (False, False): N_(
        "The bank shows {amount} yuan paid on {day}, with no match in the ledger. Is an entry missing?"
    ),
    (True, True): N_(
        "The ledger shows {amount} yuan received on {day}, with no match at the bank. Is the entry wrong?"
    ),
    (True, False): N_(
        "The ledger shows {amount} yuan paid on {day}, with no match at the bank. Is the entry wrong?"
    ),
}


def statement_questions(source: VillageMonth, bank: BankCheck) -> Iterator[RowQuestion]:
    """Yield the questions about the village's statements, unless the accountant has deferred them."""
    is_unsent = bool(source.drafts) or source.is_nil
    if is_unsent and all(waiting.deferred_for == source.digest for waiting in source.statements):
        return
    defer = (
        [row_button(_("Submit, and check later"), source, "defer", digest=source.digest)] if is_unsent else []
    )
    for statement in source.statements:
        refusal = bank.refusals.get(statement.number)
        if statement.export is None:
            bank_page = Button(_("Open the bank page"), f"/bank/{source.village.slug}")
            yield _about_unread(statement, bank_page, _as_ledger_button(source, statement))
        elif statement.number in bank.undivided:
            # Such a statement is never filed, so last month's is still here. It is not a wrong file.
            continue
        elif refusal and refusal.choices:
            yield _about_book(statement, refusal, defer)
        elif source.month not in statement.months:
            yield from _about_other_month(source, statement, defer)
        elif not (source.has_ledger or source.is_nil):
            yield _about_missing_ledger(source, statement)
        elif refusal:
            yield _about_refusal(statement, refusal, defer)
    if is_unsent and bank.state is BankState.DIFFERS:
        yield _about_difference(source, bank, defer)


def unplaced_statement_question(statement: WaitingStatement) -> RowQuestion:
    """Return the question about a statement that names none of the accountant's villages."""
    if statement.export is None:
        return _about_unread(statement)
    opening = _(" Its opening balance is {amount} yuan.").format(amount=money(statement.export.opening))
    return RowQuestion(
        _("Which village does the statement “{file}” belong to?").format(file=statement.file),
        _("The account holder's name does not identify one of your villages.") + opening,
        [_discard_button(statement)],
        _button(_("Use this village"), statement, "place"),
    )


def _about_unread(statement: WaitingStatement, *buttons: Button) -> RowQuestion:
    dismiss = _button(_("Dismiss"), statement, "discard")
    if not statement.file:
        return RowQuestion(statement.problem, buttons=[dismiss])
    heading = _("The statement “{file}” was not accepted").format(file=statement.file)
    return RowQuestion(heading, statement.problem, [*buttons, dismiss])


def _about_other_month(
    source: VillageMonth, statement: WaitingStatement, defer: list[Button]
) -> Iterator[RowQuestion]:
    month = statement.months[-1]
    has_ledger = month in source.submitted or any(
        ledger.table.draft.period == month for ledger in source.other_drafts
    )
    # On the board of a month that is finished, a later month's statement is not a mistake.
    if not has_ledger and (defer or not source.has_ledger):
        heading = _("“{file}” is the statement for {month}. Is it the wrong file?").format(
            file=statement.file, month=month.title
        )
        yield RowQuestion(
            heading, buttons=[_discard_button(statement), *(defer or [month_button(source, month)])]
        )


def _about_missing_ledger(source: VillageMonth, statement: WaitingStatement) -> RowQuestion:
    if source.is_before_start or (statement.export and statement.export.lines):
        other = _as_ledger_button(source, statement)
    else:
        other = row_button(_("Nothing this period"), source, "nil")
    return RowQuestion(
        _("There is only a bank statement. Where is this month's ledger?"),
        _("“{file}” is kept, and will be matched when you add the ledger.").format(file=statement.file),
        [files_button(_("Submit tables"), source), other, _discard_button(statement)],
    )


def _about_book(statement: WaitingStatement, refusal: Refusal, defer: list[Button]) -> RowQuestion:
    url = f"/packet/statements/{statement.number}"
    if len(refusal.choices) == 1:
        heading = _("Is this ledger the book of the bank account in “{file}”?")
        labels = [_("Yes, it is the bank book")]
    else:
        heading = _("Which account is the statement “{file}” for?")
        labels = [book_title(name) for name in refusal.choices]
    choices = zip(labels, refusal.choices, strict=True)
    buttons = [Button(label, url, {"act": "book", "book": name}) for label, name in choices]
    return RowQuestion(
        heading.format(file=statement.file),
        _("Your answer also applies to later months."),
        [*buttons, _discard_button(statement), *defer],
    )


def _about_refusal(statement: WaitingStatement, refusal: Refusal, defer: list[Button]) -> RowQuestion:
    buttons = [_discard_button(statement), *defer]
    if refusal.override:
        buttons.insert(
            0, _button(translate_message(_CONFIRMATIONS[refusal.override]), statement, refusal.override)
        )
    return RowQuestion(
        _("The statement “{file}” cannot be matched yet. Is it the wrong file?").format(file=statement.file),
        refusal.problem,
        buttons,
    )


def _about_difference(source: VillageMonth, bank: BankCheck, defer: list[Button]) -> RowQuestion:
    heading = _("The ledger's balance does not reconcile with the bank's. Is there a mistake in the ledger?")
    text = _("You can still submit the ledger, but its page will not say “Reconciled with the bank”.")
    if bank.unmatched:
        first, *others = bank.unmatched
        wording = translate_message(_UNMATCHED[first.is_in_ledger, first.amount > 0])
        heading = wording.format(day=month_day(first.day), amount=money(abs(first.amount)))
        if others:
            text = (
                ngettext(
                    "{count} more transaction is unmatched. ",
                    "{count} more transactions are unmatched. ",
                    len(others),
                ).format(count=len(others))
                + text
            )
    return RowQuestion(heading, text, [files_button(_("Replace the ledger"), source, act="replace"), *defer])


def _as_ledger_button(source: VillageMonth, statement: WaitingStatement) -> Button:
    return files_button(
        _("Add it again as the ledger"), source, act="as-ledger", statement=str(statement.number)
    )


def _discard_button(statement: WaitingStatement) -> Button:
    return _button(_("Discard this file"), statement, "discard")


def _button(label: str, statement: WaitingStatement, act: str) -> Button:
    return Button(label, f"/packet/statements/{statement.number}", {"act": act})
