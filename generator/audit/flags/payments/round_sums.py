"""The red flag on large round payments that no record accounts for."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal

from generator.audit.flags.accounted import accounted
from generator.audit.flags.evidence.attached_invoices import with_receipts
from generator.audit.flags.payments.advances import is_lent
from generator.audit.flags.payments.no_receipt import has_period_receipts
from generator.audit.flags.red_flag import RedFlag
from generator.check.cross_checks.links import links_of
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.check.figures import money
from generator.core.language import N_, _
from generator.core.values.flag import Flag, NotCompared


class RoundSum(RedFlag):
    """A large round payment that was matched with no record."""

    name = "round-sum"
    kind = N_("Booking without an invoice")
    title = N_("A payment in round thousands with no supporting record")
    question = N_("How was this round sum calculated?")
    rule = N_(
        "A payment of at least ¥{least:,}, in an exact multiple of 1,000, is booked as other spending "
        "and has no receipt, meeting or link. If it is in another category, or the village does not normally "
        "attach receipts, it is noted but not flagged. Pay, monthly costs, loans and deposits are excluded."
    )
    example = N_(
        "Other payments have invoices, but a “coordination fee” of exactly ¥8,000.00, "
        "paid on 5 March 2026, has no receipt."
    )
    why = N_(
        "Real costs are seldom exact multiples of 1,000. Without supporting documents, "
        "the amount may have been decided first and a justification found afterwards."
    )
    innocent = N_("An agreed lump sum; a fixed gift or award.")
    look_at = N_("The agreement, bid or settlement, who was paid, and where the goods or the work are.")
    needs = (LEDGER,)
    reads_parties = False
    also_reads = ("projects", "debts", "distribution", "land_compensation", "meeting")

    least: Decimal = Decimal(5000)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag or a gap for each such payment."""
        for entry in books.ledger.payments:
            if entry.amount < self.least or entry.booked % 1000 or entry.row.receipts:
                continue
            link = links_of(books)[entry]
            if (
                link.nature
                or is_lent(books, entry)
                or link.things
                or link.meetings
                or accounted(books, entry)
                or has_period_receipts(books, entry)
            ):
                continue
            sentence = _("On {day}, exactly ¥{amount} was paid without a receipt.").format(
                day=entry.day, amount=money(entry.booked)
            )
            # The category is "other spending", and some of the village's payments have receipts.
            stands_out = entry.category == "其他支出" and books.once(with_receipts)
            yield (self.flag if stands_out else self.gap)([entry.row], entry.amount, sentence)
