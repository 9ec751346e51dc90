"""Tells a reviewer how a ledger compares with the bank, without showing any line of a statement."""

from __future__ import annotations

from dataclasses import replace

from generator.check.cross_checks.village_books import LEDGER, months_between
from generator.check.figures import money
from generator.core.language import _
from generator.core.values.book_kinds import AccountKind
from generator.core.values.period import Period, read_stem
from generator.desk.pages.bank.bank_check import check_bank
from generator.desk.pages.bank.waiting_statements import books_with
from generator.desk.pages.reviewer.opening_balance import FigureNotes
from generator.desk.pages.reviewer.table_review import TableReview
from generator.desk.stores.month_checks import BankCheck, BankState
from generator.desk.stores.preview_site import DraftChange
from generator.desk.stores.table_location import TablePath
from generator.desk.web.app_context import AppContext


def with_bank_result(
    context: AppContext, review: TableReview, change: DraftChange, location: TablePath
) -> TableReview:
    """Return the review of a waiting ledger with the result for each month that has a statement."""
    if location.item.name != LEDGER or context.county_desk is None:
        return review
    statements = context.county_desk.packets.statements(change.village.folder)
    books = books_with(context, change)
    if not statements and not books.package.bank_files:
        return review
    period, _slug = read_stem(location.stem)
    notes = review.notes
    for month in months_between(period.start, period.end):
        check = check_bank(books, statements, month)
        notes = _with_month(notes, month, check)
        if any(month in statement.months and statement.number in check.refusals for statement in statements):
            text = _("A bank statement for {month} could not be matched with this ledger")
            notes = notes._replace(doubted=(*notes.doubted, text.format(month=month.title)))
    if notes is review.notes:
        return review
    # The clerk's note that she gave no passbook figure would now contradict the bank's result.
    outdated = _("Not compared with the passbook or the cash")
    unchecked = [note for note in notes.unchecked if note != outdated]
    files = (file for file in books.ledger.files.values() if file.resource.period == period)
    kinds = {totals.book.account.kind for file in files for totals in file.books}
    if outdated in review.notes.unchecked and AccountKind.CASH in kinds:
        unchecked.append(_("Not compared with the cash in hand"))
    return replace(review, notes=notes._replace(unchecked=tuple(unchecked)))


def _with_month(notes: FigureNotes, month: Period, check: BankCheck) -> FigureNotes:
    if check.state is BankState.AGREES:
        text = _("{month} agrees with the bank's statements")
        return notes._replace(checked=(*notes.checked, text.format(month=month.title)))
    if check.state is BankState.PARTIAL:
        text = _("Some accounts have no bank statement for {month}, and were not compared")
        return notes._replace(unchecked=(*notes.unchecked, text.format(month=month.title)))
    if check.state is not BankState.DIFFERS:
        return notes
    if check.difference:
        text = _(
            "The balance for {month} differs from the bank's by {amount} yuan; ask the township accountant"
        )
    else:
        text = _("{month} does not agree with the bank's statements; ask the township accountant")
    doubt = text.format(month=month.title, amount=money(check.difference))
    return notes._replace(doubted=(*notes.doubted, doubt))
