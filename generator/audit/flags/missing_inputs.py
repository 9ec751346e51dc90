"""Lists the names, invoices and tables that a red flag needs and a village's records lack."""

from __future__ import annotations

from collections.abc import Iterator

from generator.audit.flags.evidence.attached_invoices import read_invoices
from generator.check.bank_marks.bank_ledger import undivided_months
from generator.check.cross_checks.officers import officers_of
from generator.check.cross_checks.parties import parties_of
from generator.check.cross_checks.village_books import Books
from generator.core.language import _, ngettext
from generator.read.registers.party_file import Parties

_ON_OFFICERS = ("officer-builder", "officer-debtor", "officer-tenant", "officer-on-welfare")
_ON_PAYEES = ("split-spending", "paid-again", "officer-builder", "officer-debtor", "paid-to-other")


def missing_inputs(rule: str, books: Books) -> Iterator[str]:
    """Yield what the red flag called ``rule`` lacks, as nouns."""
    if not books.ledger.payments:
        return
    if rule in _ON_OFFICERS and not officers_of(books):
        yield _("a roster of officials")
    if rule in _ON_PAYEES and (count := books.once(_count_without_payee)):
        yield _of_some(_("payees"), count, books)
    if rule == "handler-approves":
        count = sum(not (parties.handler and parties.approver) for parties in books.once(_parties))
        if count:
            yield _of_some(_("handlers and approvers"), count, books)
    if rule in ("income-not-booked", "fund-not-booked") and books.has_only_ledger:
        yield _("tables to compare with the ledger")
    if rule.startswith("invoice-") and not books.once(read_invoices):
        yield _("electronic invoices")
    if rule == "cash-above-limit" and books.once(undivided_months):
        yield _("a separate cash account")


def _parties(books: Books) -> list[Parties]:
    return [parties_of(books, payment) for payment in books.ledger.payments]


def _count_without_payee(books: Books) -> int:
    return sum(not entry_parties.payee for entry_parties in books.once(_parties))


def _of_some(names: str, count: int, books: Books) -> str:
    if count == len(books.ledger.payments):
        return names
    text = ngettext("{names} ({count} entry)", "{names} ({count} entries)", count)
    return text.format(names=names, count=count)
