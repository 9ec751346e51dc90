"""The red flag for a payment that no receipt backs."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, timedelta
from decimal import Decimal
from itertools import groupby

from generator.audit.flags.accounted import accounted
from generator.audit.flags.evidence.attached_invoices import with_receipts
from generator.audit.flags.likeness import total_of
from generator.audit.flags.payments.advances import is_lent
from generator.audit.flags.red_flag import RedFlag
from generator.check.cross_checks.links import links_of
from generator.check.cross_checks.named_party import is_business
from generator.check.cross_checks.parties import parties_of
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.check.figures import money
from generator.core.language import N_, ngettext
from generator.core.values.flag import Flag, NotCompared
from generator.subjects.finance.rows import LedgerEntry

# The days within which a ledger's last receipts may still be scanned.
_SCANNED_WITHIN = 60
# Payments in these categories have no invoice.
_GIVEN = ("福利慰问", "分红")


class NoReceipt(RedFlag):
    """A payment without a receipt, in a month whose like payments have one."""

    name = "no-receipt"
    kind = N_("Booking without an invoice")
    title = N_("Other payments have receipts, but this one does not")
    question = N_("Where is the receipt for this payment?")
    rule = N_(
        "A payment of at least ¥{least:,} has no receipt, "
        "although at least two thirds of the month's other payments (or of those above ¥{large:,}) have "
        "one. A payment that is less than ten times ¥{least:,} and is not made "
        "to a business is noted but not flagged. Pay, welfare gifts, monthly costs and loans are excluded."
    )
    example = N_(
        "In March 2026, the payments for cement and sand have invoices, "
        "but a ¥3,650.00 payment for “materials” has none."
    )
    why = N_(
        "In a village that usually attaches receipts, "
        "a payment without one may have been booked on the basis of an informal note."
    )
    innocent = N_("A farmer cannot issue an invoice; the receipt has not been scanned yet.")
    look_at = N_(
        "What is attached to the voucher: "
        "an invoice, a receipt or an informal note, and whether the payee signed."
    )
    needs = (LEDGER,)
    parties_ahead = 0

    least: Decimal = Decimal(200)
    large: Decimal = Decimal(5000)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield one flag or gap for a month; its largest payment without a receipt comes first."""
        backed = {payment.entry for payment in books.once(with_receipts)}
        if not backed:
            return
        scanned_to = max((entry.day for entry in backed), default=date.min)
        due_to = max(scanned_to, books.as_of - timedelta(_SCANNED_WITHIN))
        for period, entries in groupby(books.ledger.payments, lambda entry: entry.row.resource.period):
            month = [entry for entry in entries if entry.day <= due_to]
            having = [entry for entry in month if entry in backed]
            if not having or has_period_receipts(books, having[0]):
                continue
            lacking = [entry for entry in month if entry not in backed and self._needs_one(books, entry)]
            # Seen from one payment without a receipt, two thirds of the others must have one.
            if len(having) < 2 * max(len(lacking) - 1, 1):
                # The village may attach receipts only to its large payments.
                having = [entry for entry in having if entry.amount > self.large]
                lacking = [entry for entry in lacking if entry.amount > self.large]
            if not having or not lacking or len(having) < 2 * (len(lacking) - 1):
                continue
            lacking.sort(key=lambda entry: -entry.amount)
            sentence = ngettext(
                "In {period}, {count} payment totalling ¥{amount} has no receipt, "
                "unlike {others} of the comparable payments.",
                "In {period}, {count} payments totalling ¥{amount} have no receipt, "
                "unlike {others} of the comparable payments.",
                len(lacking),
            ).format(
                period=period.title, count=len(lacking), amount=money(total_of(lacking)), others=len(having)
            )
            is_due = any(
                entry.amount >= 10 * self.least or is_business(parties_of(books, entry).payee)
                for entry in lacking
            )
            report = self.flag if is_due else self.gap
            yield report([entry.row for entry in lacking], total_of(lacking), sentence, subject=period.text)

    def _needs_one(self, books: Books, entry: LedgerEntry) -> bool:
        if entry.amount < self.least or entry.category in _GIVEN:
            return False
        return not (links_of(books)[entry].nature or is_lent(books, entry) or accounted(books, entry))


def has_period_receipts(books: Books, entry: LedgerEntry) -> bool:
    """Return whether receipts are attached to the whole table that contains ``entry``."""
    stem = entry.row.resource.stem
    return any(
        line.receipts and (line.item, line.stem) == (LEDGER, stem) for line in books.package.publications
    )
