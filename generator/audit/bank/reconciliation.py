"""One entity's month beside the bank's: what is outstanding, and whether the money agrees."""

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

    ``later`` are the lines that have matched it since. One without any has a ``reference`` to explain it by.
    """

    line: MoneyLine
    amount: Decimal
    later: Match = ()
    reference: str = ""
    explanation: Explanation | None = None

    @property
    def is_struck_out(self) -> bool:
        """Return whether the ledger itself took it back, so that it was never on its way to the bank."""
        return bool(self.later) and all(line.row for line in (self.line, *self.later))


class Reconciliation(NamedTuple):
    """``lacking`` are the accounts without a statement; then no balance is compared.

    ``matches`` have a line in the month or span it; those ``vouched`` rest on a person's word. ``payees``
    are first met in it. It ``is_last`` unless the next month has all its statements, which may begin
    otherwise than these end, by ``gap``.
    """

    entity: str
    month: Period
    statements: Sequence[Statement]
    ledger: LedgerMonth
    lacking: Mapping[BankAccount, str]
    outstanding: Sequence[Outstanding]
    matches: Sequence[Match]
    vouched: Mapping[Match, Explanation]
    payees: Sequence[PayeeQuestion]
    is_last: bool
    gap: Decimal

    @property
    def bank_balance(self) -> Decimal:
        """Return what the bank says was there at the month's end."""
        return sum((statement.closing for statement in self.statements), ZERO)

    @property
    def difference(self) -> Decimal:
        """Return the bank's adjusted balance less the ledger's."""
        under_way = sum(x.amount if x.line.row else -x.amount for x in self.outstanding)
        return self.bank_balance + under_way - self.ledger.closing

    @property
    def unmatched(self) -> list[Outstanding]:
        """Return the lines of this month and earlier ones that nothing has matched."""
        return [item for item in self.outstanding if not item.later]

    @property
    def open_items(self) -> list[Outstanding]:
        """Return those that hold up the month. Words excuse only a new payment, still safe at the bank."""
        return [
            x
            for x in self.unmatched
            if not (self.is_last and x.explanation and x.line in self.ledger.lines and x.amount < 0)
        ]

    def is_under_way(self, line: MoneyLine) -> bool:
        """Return whether the next month may well bring the other side of an unmatched ``line``."""
        is_charge = line.kind in CHARGES and not line.row
        return self.is_last and (is_charge or (self.month.end - line.day).days < NEAR_DAYS)

    @property
    def agrees(self) -> bool:
        """Return whether the money agrees, whoever was paid."""
        return not (self.lacking or self.gap or self.difference or self.open_items)
