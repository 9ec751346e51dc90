"""Says which of the names and invoices that a red flag compares a village's records lack altogether."""

from __future__ import annotations

from collections.abc import Iterator

from generator._internal.audit.flags.evidence.attached_invoices import read_invoices
from generator._internal.checks.bank_marks.bank_ledger import undivided_months
from generator._internal.checks.books.officers import officers_of
from generator._internal.checks.books.parties import parties_of
from generator._internal.checks.books.village_books import Books
from generator._internal.messages import _

_ON_OFFICERS = ("officer-builder", "officer-debtor", "officer-tenant", "officer-on-welfare")
_ON_PAYEES = ("split-spending", "paid-again", "officer-builder", "officer-debtor", "paid-to-other")


def missing_inputs(rule: str, books: Books) -> Iterator[str]:
    """Yield what the red flag called ``rule`` lacks, as nouns."""
    if not books.payments:
        return
    parties = (parties_of(books, one) for one in books.payments if books.package.parties)
    if rule in _ON_OFFICERS and not officers_of(books):
        yield _("干部名册")
    if rule in _ON_PAYEES and not any(one.payee for one in parties):
        yield _("收款方")
    if rule == "handler-approves" and not any(one.handler and one.approver for one in parties):
        yield _("经办人和审批人")
    if rule.startswith("invoice-") and not books.once(read_invoices):
        yield _("电子发票")
    if rule == "cash-above-limit" and books.once(undivided_months):
        yield _("单列的现金账")
