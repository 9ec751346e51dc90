"""Joins the ledger's payments with the invoices that are attached to them."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from decimal import Decimal

from generator.audit.flags.evidence.invoice_cover import Limits, overpaid, sharing
from generator.audit.flags.evidence.packed_rows import ReceiptUse
from generator.check.cross_checks.links import words_in
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.core.values.receipt import Receipt
from generator.read.formats.invoices.invoice import Invoice, by_number
from generator.read.registers.invoice_file import Invoices, village_invoices
from generator.read.village_receipts import receipts_of
from generator.subjects.finance.rows import LedgerEntry


@dataclass(slots=True, eq=False)
class Invoiced:
    """A payment with its invoices, and its receipts that were not read as any."""

    entry: LedgerEntry
    invoices: tuple[Invoice, ...]
    unread: tuple[Receipt, ...]

    @property
    def use(self) -> ReceiptUse:
        """Return its row, day and amount."""
        return ReceiptUse(self.entry.row, self.entry.day, self.entry.amount, self.entry)

    @property
    def limits(self) -> Limits:
        """Return the most that each invoice can be for."""
        return {invoice.number: invoice.most for invoice in self.invoices}


def read_invoices(books: Books) -> Invoices:
    """Return the village's invoices by the digest of their receipt; ask through ``books.once``."""
    return village_invoices(books.config, books.village.folder)


def is_counted(books: Books, digest: str) -> bool:
    """Return whether a receipt was read as invoices, and the amounts of all of them are known."""
    return {invoice.most is not None for invoice in books.once(read_invoices).get(digest, ())} == {True}


def has_bill(books: Books, receipts: Iterable[Receipt]) -> bool:
    """Return whether one of ``receipts`` may be a bill, unlike a contract or a photograph of the site."""
    for receipt in receipts:
        if receipt.sha256 in books.once(read_invoices) or words_in(receipt.caption, "bill"):
            return True
        if not (words_in(receipt.caption, "standing_paper") or words_in(receipt.caption, "other_paper")):
            return True
    return False


def with_receipts(books: Books) -> list[Invoiced]:
    """Return the payments that have receipts; ask through ``books.once``."""
    named = {resource.path: receipts_of(resource.table) for resource in books.resources(LEDGER)}
    if not any(named.values()):
        return []
    payments = []
    for entry in books.ledger.payments:
        receipts = named[entry.row.resource.path].get(entry.row.index)
        if not receipts:
            continue
        known = books.once(read_invoices)
        read = tuple(invoice for receipt in receipts for invoice in known.get(receipt.sha256, ()))
        if read:
            # A credit note (红字发票) is attached to the refund that was deducted from the payment.
            refunds = (reversal.row for reversal in entry.row.reversals if reversal.amount)
            refund_receipts = (receipt for refund in refunds for receipt in refund.receipts)
            read += tuple(invoice for receipt in refund_receipts for invoice in known.get(receipt.sha256, ()))
        unread = tuple(receipt for receipt in receipts if receipt.sha256 not in known)
        payments.append(Invoiced(entry, by_number(read) if len(read) > 1 else read, unread))
    return payments


def invoiced(books: Books) -> list[Invoiced]:
    """Return the payments that have invoices; ask through ``books.once``."""
    return [payment for payment in books.once(with_receipts) if payment.invoices]


def paid_in_parts(books: Books) -> dict[LedgerEntry, int]:
    """Return the payments that share invoices large enough for them all, each with the number of its set."""
    uses = books.once(invoiced)
    amounts = [payment.entry.amount for payment in uses]
    limits = [payment.limits for payment in uses]
    above = {index for indexes, _covered in overpaid(amounts, limits) for index in indexes}
    groups = (group for group in sharing(limits) if len(group) > 1)
    return {
        uses[position].entry: number
        for number, group in enumerate(groups)
        for position in group
        if position not in above
    }


def excesses(books: Books) -> dict[LedgerEntry, Decimal]:
    """Return the payments that exceed the invoices they share, each with the excess of its whole set."""
    uses = books.once(invoiced)
    by_entry = dict[LedgerEntry, Decimal]()
    amounts = [payment.entry.amount for payment in uses]
    limits = [payment.limits for payment in uses]
    for indexes, covered in overpaid(amounts, limits):
        if covered is not None:
            entries = [uses[index].entry for index in indexes]
            by_entry |= dict.fromkeys(entries, sum((entry.amount for entry in entries), -covered))
    return by_entry
