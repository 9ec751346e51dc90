"""The red flag on spending that is split to stay under the threshold for a meeting.

In this module, ``line`` is that threshold in yuan, and a *chain* is a series of payments to one payee or
for one thing.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal

from generator.audit.flags.accounted import accounted, is_decided
from generator.audit.flags.likeness import NEIGHBOURS, are_distinct, same_payee, total_of
from generator.audit.flags.red_flag import LARGE_EXPENSE, RedFlag
from generator.check.cross_checks.links import is_about, matter_of, same_matter
from generator.check.cross_checks.meetings import meetings_of
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.check.figures import money
from generator.core.language import N_, _
from generator.core.values.flag import Flag, NotCompared
from generator.subjects.finance.rows import LedgerEntry

# A payment counts from this share of the threshold.
_COUNTS = Decimal("0.4")
# From this share, a payment is just under the threshold.
_JUST_UNDER = Decimal("0.8")
_SOON = 14


class SplitSpending(RedFlag):
    """Payments for one thing that each stay under the line for a decision, and together pass it."""

    name = "split-spending"
    kind = N_("Splitting a payment")
    title = N_("Several payments under the threshold that together exceed it")
    question = N_("Are these payments parts of a single purchase?")
    rule = N_(
        "Several payments to the same payee (or with similar descriptions, "
        "if the payee is unknown) are at most {days} days apart. "
        "Each is no more than ¥{large_expense:,}, but together they exceed that threshold. "
        "They are flagged if two of them reach 80 percent of the threshold, or if they are for the same "
        "thing within 14 days. Pay, monthly costs and payments linked to a meeting or project are excluded. "
        "If the county has not set a threshold, payments just under ¥{lower_line:,} are also checked."
    )
    example = N_(
        "Tiles are bought three times in one week, for ¥9,800, ¥9,500 and ¥9,200. "
        "Each payment is below the default threshold of ¥10,000, but together they total ¥28,500."
    )
    why = N_(
        "A payment above the threshold needs a meeting's approval. "
        "Splitting it into smaller payments avoids that requirement."
    )
    innocent = N_("Unrelated things that happened to be bought one after another.")
    look_at = N_(
        "Whether one seller issued the invoices, whether their numbers are consecutive, "
        "and whether the goods arrived in a single delivery."
    )
    needs = (LEDGER,)
    also_reads = ("projects", "meeting")

    large_expense: Decimal = LARGE_EXPENSE
    lower_line: Decimal = Decimal(5000)
    days: int = 45

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each such set of payments, or a gap where a meeting speaks of their matter."""
        is_set = "large_expense" in books.config.settings.thresholds
        asked = set[LedgerEntry]()
        for line in (self.large_expense,) if is_set else (self.large_expense, self.lower_line):
            for chain in self._chains(books, line):
                if asked.issuperset(chain) or not self._is_split(chain, line):
                    continue
                asked.update(chain)
                first = chain[0]
                rows = [entry.row for entry in chain]
                total = total_of(chain)
                sentence = _(
                    "{count} payments starting on {day} are each at most ¥{line} ({whose}), "
                    "but together total ¥{amount}."
                ).format(
                    day=first.day,
                    count=len(chain),
                    line=money(line),
                    whose=self.whose("large_expense", books.config),
                    amount=money(total),
                )
                if any(is_about(first, meeting) for meeting in meetings_of(books).in_time(first.day)):
                    yield self.gap(rows, total, sentence)
                else:
                    is_known = all(same_payee(books, first, entry) for entry in chain)
                    yield self.flag(rows, total, sentence, is_likely=not is_known)

    def _chains(self, books: Books, line: Decimal) -> list[list[LedgerEntry]]:
        chains: list[list[LedgerEntry]] = []
        least = line * _COUNTS
        for entry in (payment for payment in books.ledger.payments if least <= payment.amount <= line):
            if accounted(books, entry) or is_decided(books, entry):
                continue
            if chain := next(
                (chain for chain in chains[-NEIGHBOURS:] if self._follows(books, chain[-1], entry)), None
            ):
                chain.append(entry)
            else:
                chains.append([entry])
        return chains

    def _follows(self, books: Books, last: LedgerEntry, entry: LedgerEntry) -> bool:
        if (entry.day - last.day).days > self.days or are_distinct(books, last, entry):
            return False
        return same_payee(books, last, entry) or same_matter(last, entry)

    def _is_split(self, chain: Sequence[LedgerEntry], line: Decimal) -> bool:
        if total_of(chain) <= line:
            return False
        first, last = chain[0], chain[-1]
        is_soon = (last.day - first.day).days <= _SOON
        if line == self.large_expense and is_soon and matter_of(first) == matter_of(last):
            return True
        return sum(entry.amount >= line * _JUST_UNDER for entry in chain) > 1
