"""The red flag for money that is booked as moved between accounts, and so is seen by no other rule.

A *run* is a group of transfer entries that ``unmatched_runs`` could not pair with their other halves.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import timedelta
from decimal import Decimal

from generator.audit.flags.red_flag import RedFlag
from generator.check.cross_checks.links import says
from generator.check.cross_checks.named_party import is_go_between
from generator.check.cross_checks.parties import is_ours, parties_of
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.check.figures import money
from generator.core.language import N_, _
from generator.core.values.flag import Flag, NotCompared
from generator.core.values.table import ZERO
from generator.subjects.finance.rows import LedgerEntry, Row
from generator.subjects.finance.unmatched_transfers import (
    Run,
    days_of_other_half,
    inflow,
    unmatched_runs,
)


class TransferUnmatched(RedFlag):
    """A transfer left one account and reached none, or the other way round."""

    name = "transfer-unmatched"
    kind = N_("Diverting funds")
    title = N_("A transfer between accounts has no matching entry")
    question = N_("Which account did this money go to or come from?")
    rule = N_(
        "Money booked as an internal transfer has no matching amount in another account within {days} days. "
        "Each year produces one flag. A transfer is noted but not flagged "
        "if it looks like a fixed-term deposit, or if the ledger for the surrounding days is missing."
    )
    example = N_("¥9,000 is drawn from the bank, and only ¥3,000 reaches the cash account.")
    why = N_(
        "An internal transfer is neither income nor spending, so the income and spending rules ignore it. "
        "Booking a payment as a transfer bypasses all of those rules."
    )
    innocent = N_(
        "The money went to an account that is not published (cash, or one that the township keeps); "
        "the category is wrong; the matching entry was booked late or not at all."
    )
    look_at = N_("Check the bank's slip, and the statement of the account that received the money.")
    needs = (LEDGER,)

    days: int = 7

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each year with such transfers; the largest comes first."""
        near = timedelta(self.days)
        years = dict[int, list[Run]]()
        for run in unmatched_runs(books.ledger.transfers, near):
            has_ledger = books.covers(*days_of_other_half(run, near))
            if has_ledger and not all(_is_deposit(books, entry) for entry in run):
                years.setdefault(run[0].day.year, []).append(run)
            else:
                yield self.gap(*_unmatched([run]))
        for year, runs in years.items():
            yield self.flag(*_unmatched(runs), subject=str(year))


def _unmatched(runs: Sequence[Run]) -> tuple[list[Row], Decimal, str]:
    """Return the rows, amount and message of a flag on these transfers."""
    nets = []
    for run in runs:
        if net := inflow(run):
            nets.append(net)
        else:
            # The money left an account and came back later, so count each entry by itself.
            nets += [inflow([entry]) for entry in run]
    left = -sum((net for net in nets if net < 0), ZERO)
    came = sum((net for net in nets if net > 0), ZERO)
    entries = sorted((entry for run in runs for entry in run), key=lambda entry: -abs(entry.amount))
    if left >= came:
        sentence = _("¥{amount} was transferred out with no matching transfer in. ")
    else:
        sentence = _("¥{amount} was transferred in with no matching transfer out. ")
    amount = max(left, came)
    return [entry.row for entry in entries], amount, sentence.format(amount=money(amount))


def _is_deposit(books: Books, entry: LedgerEntry) -> bool:
    party = parties_of(books, entry).payee
    return says(entry, "fixed_deposit") and (not party or is_go_between(party) or is_ours(books, party))
