"""The red flag on dividends that differ from the plan."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal

from generator.audit.flags.income.sum_flag import SumFlag, is_listed_as_owed
from generator.check.cross_checks.booked_sums import BookedSum, booked_sums
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.core.language import N_
from generator.core.values.flag import Flag, NotCompared
from generator.core.values.table import ZERO


class DividendDiffers(SumFlag):
    """The ledger paid another dividend than was decided."""

    name = "dividend-differs"
    kind = N_("Dividends differ from the ledger")
    title = N_("The ledger's dividends differ from the plan")
    question = N_("How much was paid in dividends, and to whom?")
    rule = N_(
        "The dividends in the ledger exceed the distribution plan by ¥{least:,} or more. "
        "The rule also flags a shortfall of that size two months after payment began (or six months after "
        "the vote, if no payment date is given), unless the table of debts lists a payable for that amount."
    )
    example = N_(
        "Payment of a ¥50,000.00 dividend began in April, "
        "but the ledger shows only ¥42,000.00 paid by the end of the year."
    )
    why = N_("Any excess was paid without the members' approval, and any shortfall may have been withheld.")
    innocent = N_(
        "Dividends for earlier years were paid late; some members have not collected theirs; "
        "the township paid them."
    )
    look_at = N_("The signed list of dividends and the bank's payment list.")
    needs = (LEDGER, "distribution")
    also_reads = ("debts",)
    tables = ("distribution",)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each plan of which less or more was paid."""
        yield from super().find(books)
        for booked_sum in booked_sums(books, "distribution"):
            yield from self.exceeding(books, booked_sum, booked_sum.stated.column, booked_sum.stated.amount)

    def excused(self, books: Books, booked_sum: BookedSum) -> Decimal:
        """Return the whole missing amount if it is not yet due, or is listed as a debt."""
        if booked_sum.stated.until > books.as_of or is_listed_as_owed(books, booked_sum):
            return booked_sum.missing
        return ZERO
