"""The result of comparing one owner's month with the bank: the outstanding items, and whether they agree.

A line has a ``row`` if it is from the ledger, and none if it is from the bank. An item is *under way* if
one side has it and the other does not yet, as with a cheque that has not cleared.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from decimal import Decimal
from typing import NamedTuple

from generator.audit.bank.bank_files import Explanation
from generator.audit.bank.pair_lines import NEAR_DAYS
from generator.audit.bank.payees import PayeeQuestion
from generator.check.bank_marks.bank_ledger import LedgerMonth
from generator.check.bank_marks.lines import CHARGES, BankAccount, Match, MoneyLine, Statement
from generator.core.values.period import Period
from generator.core.values.table import ZERO


class Outstanding(NamedTuple):
    """The ``amount`` that only the side of ``line`` had at a month's end (未达账项).

    ``later`` are the lines that have matched it since. If there are none, a person can explain the item by
    its ``reference``.
    """

    line: MoneyLine
    amount: Decimal
    later: Match = ()
    reference: str = ""
    explanation: Explanation | None = None

    @property
    def is_struck_out(self) -> bool:
        """Return whether the ledger reversed the entry, which therefore was never in transit."""
        return bool(self.later) and all(line.row for line in (self.line, *self.later))


class Reconciliation(NamedTuple):
    """One owner's ledger and bank statements for one month."""

    entity: str
    month: Period
    statements: Sequence[Statement]
    ledger: LedgerMonth
    # The accounts without a statement, with their references. If there are any, no balance is compared.
    lacking: Mapping[BankAccount, str]
    outstanding: Sequence[Outstanding]
    matches: Sequence[Match]  # those that have a line in the month, or span it
    vouched: Mapping[Match, Explanation]  # the matches that rely on a person's explanation
    payees: Sequence[PayeeQuestion]  # the pairs of names that first appear in this month
    is_last: bool  # false if the next month has all its statements
    gap: Decimal  # the difference between the closing balances and the next month's opening balances

    @property
    def bank_balance(self) -> Decimal:
        """Return the bank's balance at the end of the month."""
        return sum((statement.closing for statement in self.statements), ZERO)

    @property
    def difference(self) -> Decimal:
        """Return the bank's adjusted balance less the ledger's."""
        under_way = sum(item.amount if item.line.row else -item.amount for item in self.outstanding)
        return self.bank_balance + under_way - self.ledger.closing

    @property
    def unmatched(self) -> list[Outstanding]:
        """Return the lines of this month and earlier ones that nothing has matched."""
        return [item for item in self.outstanding if not item.later]

    @property
    def open_items(self) -> list[Outstanding]:
        """Return the unmatched items that keep the month from agreeing.

        An explanation excuses only a payment of the latest month whose money is still at the bank.
        """
        return [
            item
            for item in self.unmatched
            if not (self.is_last and item.explanation and item.line in self.ledger.lines and item.amount < 0)
        ]

    def is_under_way(self, line: MoneyLine) -> bool:
        """Return whether the counterpart of an unmatched ``line`` is likely to appear next month."""
        is_charge = line.kind in CHARGES and not line.row
        return self.is_last and (is_charge or (self.month.end - line.day).days < NEAR_DAYS)

    @property
    def agrees(self) -> bool:
        """Return whether the amounts agree, regardless of questions about payees."""
        return not (self.lacking or self.gap or self.difference or self.open_items)
