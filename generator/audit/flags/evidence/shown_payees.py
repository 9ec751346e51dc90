"""Finds the payees that a payment's invoices and the bank name. No message may print these names."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from generator.audit.bank.reconcile import reconciliations
from generator.audit.flags.evidence.attached_invoices import invoiced
from generator.check.bank_marks.lines import BankError, LineKind, MoneyLine
from generator.check.cross_checks.village_books import Books
from generator.subjects.finance.rows import LedgerEntry, Row


class ShownPayee(NamedTuple):
    """The seller on an invoice, or the one party whom the bank paid."""

    name: str
    is_seller: bool


def shown_payees(books: Books) -> dict[LedgerEntry, list[ShownPayee]]:
    """Return the payees of each payment, sellers first; ask through ``books.once``."""
    by_entry = {
        payment.entry: [ShownPayee(invoice.seller, True) for invoice in payment.invoices if invoice.seller]
        for payment in books.once(invoiced)
    }
    if books.package.bank_files:
        for entry in books.ledger.net_entries:
            names = {line.party for line in bank_lines(books, entry.row) if line.kind is not LineKind.FEE}
            if len(names) == 1 and all(names) and not entry.is_income:
                by_entry.setdefault(entry, []).append(ShownPayee(names.pop(), False))
    return by_entry


def bank_lines(books: Books, row: Row) -> Sequence[MoneyLine]:
    """Return the bank's lines that a row of the ledger is matched with."""
    return books.once(_matched).get((row.resource.path, row.index), ())


def _matched(books: Books) -> dict[tuple[str, int], list[MoneyLine]]:
    try:
        results = books.once(reconciliations) if books.package.bank_files else ()
    except BankError:  # the red flags on statements report it
        return {}
    by_row: dict[tuple[str, int], list[MoneyLine]] = {}
    for match in (match for result in results for match in result.matches):
        at_bank = [line for line in match if not line.row]
        by_row |= {(line.row.resource.path, line.row.index): at_bank for line in match if line.row}
    return by_row
