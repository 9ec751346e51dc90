"""The red flag for a payment that was later refunded, which the rules on net amounts do not see."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from decimal import Decimal

from generator.audit.flags.evidence.shown_payees import bank_lines
from generator.audit.flags.red_flag import LARGE_EXPENSE, RedFlag
from generator.check.cross_checks.links import links_of, words_in
from generator.check.cross_checks.officers import OFFICER_ITEMS, officers_named
from generator.check.cross_checks.parties import parties_of
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.check.figures import money
from generator.core.language import N_, _
from generator.core.values.flag import Flag, NotCompared
from generator.core.values.table import ZERO
from generator.subjects.finance.rows import Row


class PaidAndReturned(RedFlag):
    """A large payment came back after a long time, or from an officer."""

    name = "paid-and-returned"
    kind = N_("Diverting funds")
    title = N_("Money was paid out and came back later")
    question = N_("Who held this money until it came back, and why was it paid?")
    rule = N_(
        "At least ¥{large_expense:,} of a payment was refunded after {days} days. "
        "If the payee has the same name as an official, the rule applies even to a refund on the next day. "
        "If neither the description nor the bank statement shows a refund, "
        "the entry may be just a bookkeeping correction, so it is noted but not flagged."
    )
    example = N_("¥30,000.00 paid for saplings on 10 February 2026 is refunded in full on 10 May 2026.")
    why = N_(
        "The two entries cancel out, so no other rule sees them, yet the money was in other hands for a time."
    )
    innocent = N_(
        "The work or purchase was cancelled; an overpayment came back after settlement or audit; "
        "a payout failed."
    )
    look_at = N_("The bank slips for the payment and the refund, and the original contract and approval.")
    needs = (LEDGER,)
    parties_ahead = 0
    also_reads = OFFICER_ITEMS

    large_expense: Decimal = LARGE_EXPENSE
    days: int = 30

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each such payment that is no loan or deposit."""
        for entry in books.ledger.net_entries:
            if entry.is_income or not entry.row.reversals or links_of(books)[entry].nature:
                continue
            allowed = 0 if officers_named(books, parties_of(books, entry).payee, entry.day) else self.days
            back = [reversal for reversal in entry.row.reversals if (reversal.day - entry.day).days > allowed]
            amount = sum((reversal.amount for reversal in back), ZERO)
            if not back or amount < self.large_expense:
                continue
            sentence = _("On {day}, ¥{paid} was paid; by {last}, ¥{amount} was reversed or refunded.")
            sentence = sentence.format(
                day=entry.day, paid=money(entry.booked), last=back[-1].day, amount=money(amount)
            )
            # Drop the row's reversals, so that the flag does not report them as deducted from its amount.
            rows = [replace(entry.row, reversals=()), *(reversal.row for reversal in back)]
            if any(_has_moved(books, reversal.row) for reversal in back):
                yield self.flag(rows, amount, sentence, is_likely=True)
            else:
                yield self.gap(rows, amount, sentence)


def _has_moved(books: Books, row: Row) -> bool:
    """Return whether a reversal's description or the bank statement shows that money really came back."""
    if words_in(row.role("lead"), "refund"):
        return True
    return any(line.amount > 0 for line in bank_lines(books, row))
