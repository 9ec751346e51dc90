"""The red flag on a project that the ledger paid more than its table states.

The limits are 已付 (paid so far), and 结算价 (final price) or else 合同价 (contract price).
"""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal

from generator.audit.flags.income.sum_flag import SumFlag
from generator.check.cross_checks.booked_sums import BookedSum, booked_sums
from generator.check.cross_checks.meetings import Result, meetings_of
from generator.check.cross_checks.table_sums import (
    drawn_up,
)
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.core.language import N_
from generator.core.values.flag import Flag, NotCompared
from generator.core.values.table import ZERO


class ProjectOverpaid(SumFlag):
    """The ledger's payments on a project exceed its 已付 or its price."""

    name = "project-overpaid"
    kind = N_("One contract paid twice")
    title = N_("The ledger shows more paid for a project than the project table does")
    question = N_("What was the extra payment for?")
    rule = N_(
        "A project's payments, including those made outside the village's books, "
        "exceed the amount reported as paid, or the final price (the contract price, if there is no final "
        "price yet), by ¥{least:,} or more. Payments made after the table was prepared are compared only "
        "with the price. Increases approved by a meeting are added to the contract price."
    )
    example = N_(
        "The same road was paid for in July and again in September. "
        "The project table shows ¥50,000.00 paid, but the ledger shows ¥100,000.00."
    )
    why = N_(
        "When a project is paid for twice under different descriptions, "
        "each payment looks correct on its own."
    )
    innocent = N_(
        "An approved change; the table of projects is not yet up to date; "
        "other costs cite this project's number too."
    )
    look_at = N_("The contract, the settlement, change orders and each payment's invoice.")
    needs = (LEDGER, "projects")
    also_reads = ("meeting",)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each project that was paid too much."""
        for booked_sum in booked_sums(books, "projects"):
            row = booked_sum.stated.row
            limits = list[tuple[Decimal, str]]()
            early = sum(
                share for entry, share in booked_sum.surplus.items() if entry.day <= drawn_up(books, row)
            )
            if row.text("已付") and early >= self.least:
                limits.append((booked_sum.stated.amount, "已付"))
            if price := row.number("结算价"):
                limits.append((price, "结算价"))
            elif price := row.number("合同价"):
                paid = booked_sum.booked + booked_sum.stated.elsewhere
                if paid > price + _added(books, booked_sum):
                    limits.append((price, "合同价"))
            if limits:
                limit, column = min(limits, key=lambda limit_and_column: limit_and_column[0])
                yield from self.exceeding(books, booked_sum, column, limit)


# Returns the increases of the price that meetings have approved and not revoked.
def _added(books: Books, booked_sum: BookedSum) -> Decimal:
    added = ZERO
    for row in meetings_of(books).decided(booked_sum.stated.things[0]).rows:
        if row.role("result") == Result.ADDED:
            added += row.number(row.table.schema.name_of("amount")) or ZERO
        elif row.role("result") == Result.REVOKED:
            added = ZERO
    return added
