"""Follows each advance or loan in the ledger through its repayments."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from decimal import Decimal

from generator.audit.flags.likeness import NEIGHBOURS, same_payee
from generator.check.cross_checks.links import links_of, same_matter, says
from generator.check.cross_checks.things import UNSPECIFIED
from generator.check.cross_checks.village_books import Books
from generator.core.values.nature import Nature
from generator.subjects.finance.net_entries import Vouchers
from generator.subjects.finance.rows import LedgerEntry, Row

# The kinds (种类) in the table of debts that are owed to the village: receivables and other claims.
OWED_TO_US = ("应收款", "其他债权")


@dataclass(slots=True, eq=False)
class Advance:
    """Money that the village advanced or lent."""

    entry: LedgerEntry
    left: Decimal  # the amount still outstanding
    debt: Row | None  # its newest row in the table of debts
    is_guessed: bool  # whether only its description suggests that it is a loan
    returns: list[LedgerEntry] = field(default_factory=list)

    @property
    def rows(self) -> list[Row]:
        """Return the rows of the advance, its debt and its repayments."""
        return [self.entry.row, *filter(None, [self.debt]), *(entry.row for entry in self.returns)]


def advances_of(books: Books) -> Sequence[Advance]:
    """Return the ledger's advances, less what later entries brought back; ask through ``books.once``."""
    links = links_of(books)
    advances = list[Advance]()
    owing = list[Advance]()
    for entry in books.ledger.net_entries:
        link = links[entry]
        inflow = entry.amount if entry.is_income else -entry.amount
        if inflow < 0 and not entry.is_income and is_lent(books, entry):
            debt = next((thing.row for thing in link.things if thing.item == "debts"), None)
            natures = entry.row.resource.item.category_rules.natures
            advances.append(Advance(entry, entry.amount, debt, entry.category not in natures))
            owing.append(advances[-1])
        elif inflow > 0 and owing:
            for advance in _repaid_by(books, entry, owing[-4 * NEIGHBOURS :]):
                if share := min(inflow, advance.left):
                    advance.left -= share
                    inflow -= share
                    advance.returns.append(entry)
                if not advance.left:
                    owing.remove(advance)
    return advances


def is_lent(books: Books, entry: LedgerEntry) -> bool:
    """Return whether a payment is a loan by its nature, or lacking one by its summary."""
    link = links_of(books)[entry]
    if link.nature or not says(entry, "advance"):
        return link.nature is Nature.LENT
    return not says(entry, "repayment") and all(thing.row.text("种类") in OWED_TO_US for thing in link.things)


def _repaid_by(books: Books, entry: LedgerEntry, owing: Sequence[Advance]) -> list[Advance]:
    """Return the advances that ``entry`` may repay, likeliest first."""
    links = links_of(books)
    link = links[entry]
    is_return = link.nature in (Nature.RECOVERED, Nature.LENT)
    if not is_return and entry.is_income and entry.category not in UNSPECIFIED:
        return []
    # The advances whose voucher the entry cites.
    vouched = [
        ledger_entry
        for ref in link.refs
        for ledger_entry in Vouchers([advance.entry for advance in owing]).named(ref, entry.day)
    ]
    signs: dict[Advance, tuple[bool, ...]] = {}
    for advance in owing:
        is_named = advance.entry in vouched or not set(link.things).isdisjoint(links[advance.entry].things)
        payee = same_payee(books, advance.entry, entry)
        likeness = is_named, bool(payee), advance.left == abs(entry.amount), same_matter(advance.entry, entry)
        may_repay = is_return or (advance.is_guessed and any(likeness))
        if is_named or (may_repay and payee is not False):
            signs[advance] = likeness
    return sorted(signs, key=signs.__getitem__, reverse=True)
