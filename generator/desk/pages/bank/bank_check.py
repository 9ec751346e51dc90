"""Compares one month of a village's books with its filed and waiting bank statements."""

from __future__ import annotations

from collections.abc import Sequence

from generator.audit.bank.reconcile import missing_months, reconciliations
from generator.check.bank_marks.bank_ledger import undivided_months
from generator.check.bank_marks.lines import BankError
from generator.check.cross_checks.village_books import Books
from generator.core.values.period import Period
from generator.core.values.table import ZERO
from generator.desk.pages.bank.waiting_statements import plan_filing
from generator.desk.stores.month_checks import (
    BankCheck,
    BankState,
    Unmatched,
)
from generator.desk.stores.packet_store import WaitingStatement


def check_bank(books: Books, statements: Sequence[WaitingStatement], month: Period) -> BankCheck:
    """Return how ``month`` would compare with the bank if the waiting ``statements`` were filed."""
    if month not in books.months:
        return BankCheck()
    filing = plan_filing(books, statements)
    try:
        results = [result for result in filing.books.once(reconciliations) if result.month == month]
    except BankError:
        # A file on record is damaged. The village's bank page names it.
        return BankCheck(BankState.DIFFERS, refusals=filing.refusals)
    differing = [result for result in results if not result.agrees and not result.lacking]
    if differing:
        state = BankState.DIFFERS
    elif not results:
        state = BankState.UNDIVIDED if month in books.once(undivided_months) else BankState.ABSENT
    elif any(month in months for months in missing_months(filing.books).values()):
        state = BankState.PARTIAL
    else:
        state = BankState.AGREES
    lines = (item.line for result in differing for item in result.open_items)
    difference = sum((abs(result.bank_balance - result.ledger.closing) for result in differing), ZERO)
    unmatched = tuple(Unmatched(line.day, line.amount, line.row is not None) for line in lines)
    refusals = {
        number: refusal for number, refusal in filing.refusals.items() if number not in filing.undivided
    }
    return BankCheck(
        state,
        difference=difference,
        unmatched=unmatched,
        refusals=refusals,
        undivided=frozenset(filing.undivided),
    )
