"""Red flags for an auction that did not end in a contract or a sale with its winner.

See ``projects`` for the columns of a tender. 处置收入 is what the sale of an asset brought in.
"""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, timedelta

from generator.audit.flags.red_flag import RedFlag
from generator.audit.flags.works.auctions import auctions_of, yearly_rent
from generator.check.cross_checks.newest_rows import newest_rows
from generator.check.cross_checks.table_sums import posting_days
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.check.figures import money
from generator.core.language import N_, _
from generator.core.values.flag import Flag, NotCompared
from generator.core.values.table import ZERO


class LetToOther(RedFlag):
    """What was auctioned is let to somebody who did not win."""

    name = "let-to-other"
    kind = N_("Sham tender")
    title = N_("The tenant is not the auction's winner")
    question = N_("Why was the contract not signed with the winner? Which meeting agreed to this?")
    rule = N_(
        "Within a year of an auction, a property with a similar name is let to someone else, and the winner "
        "has no contract. The flag's amount is the difference between the winning bid and the annual rent."
    )
    example = N_("A week after a pond is auctioned for ¥24,000, it is let to a losing bidder.")
    why = N_(
        "The auction is a formality: "
        "the property goes to somebody chosen beforehand, and the collective bears the loss."
    )
    innocent = N_(
        "The winner withdrew, or a relative or partner signed; "
        "it is a different property with a similar name."
    )
    look_at = N_("Compare the contract with the notice, and ask the winner.")
    needs = ("tenders",)
    also_reads = ("contracts",)

    def find(self, books: Books) -> Iterator[Flag]:
        """Yield a flag for each such auction."""
        for tender, price, _opened, leases, others in books.once(auctions_of):
            if others and not leases:
                rent = yearly_rent(others)
                sentence = _(
                    "“{name}” was won at ¥{price}; in the table of contracts, "
                    "a property with a similar name is let to someone other than the winner. "
                ).format(name=tender.text("项目"), price=money(price))
                yield self.flag(
                    [tender, *others], price - rent if 0 < rent < price else None, sentence, is_likely=True
                )


class AuctionWithoutContract(RedFlag):
    """No contract and no disposal follows an auction."""

    name = "auction-without-contract"
    kind = N_("Income not booked")
    title = N_("An auction was won, and no contract or disposal was found")
    question = N_("Where is the contract? Has the money been received, and which ledger entry records it?")
    rule = N_(
        "After a lease or sale is auctioned, there is no contract with the winner, no matching proceeds in "
        "the table of fixed assets, and no income of that amount in the ledger. If no signing date is given, "
        "the rule waits {days} days after the bids were opened and then checks the tables from that date on."
    )
    example = N_("A pond is auctioned in June for ¥24,000, but it is not in that year's table of contracts.")
    why = N_("Nobody compares an unlisted contract with the ledger, so the income may never be booked.")
    innocent = N_(
        "The table was drawn up before the signing; the property has another name; "
        "the sale was of timber, fish or other goods that are not fixed assets."
    )
    look_at = N_(
        "Ask the winner whether a contract was signed and who got the money, "
        "and ask to see their contract and receipts."
    )
    needs = ("tenders",)
    also_reads = ("contracts", "assets", LEDGER)

    days: int = 60

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each auction that left no trace; a gap if the tables may yet show one."""
        for tender, price, opened, leases, others in books.once(auctions_of):
            signed = tender.day("合同签订日") or opened + timedelta(self.days)
            assets = (row for row in newest_rows(books, "assets") if row.resource.period.end >= opened)
            proceeds = sum((row.number("处置收入") or ZERO for row in assets), ZERO)
            if leases or others or proceeds >= price or signed > books.as_of:
                continue
            sentence = _(
                "“{name}” was won on {day} at ¥{price}; "
                "no contract or proceeds for it were found in the tables. "
            ).format(name=tender.text("项目"), day=opened, price=money(price))
            is_booked = any(
                income.amount == price and income.day >= opened for income in books.ledger.incomes
            )
            if proceeds or is_booked or not _has_contracts_of(books, signed):
                yield self.gap([tender], price, sentence)
            else:
                yield self.flag([tender], price, sentence, is_likely=True)


def _has_contracts_of(books: Books, day: date) -> bool:
    posted = books.once(posting_days)
    return not books.unusable("contracts") and any(
        min(resource.period.end, posted.get(("contracts", resource.stem), books.as_of)) >= day
        for resource in books.resources("contracts")
    )
