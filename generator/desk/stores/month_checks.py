"""The results of checking one village's month. They hold no rows, so the desk can cache a county's worth."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from enum import Enum, auto
from typing import NamedTuple

from generator.check.bank_marks.lines import Override
from generator.core.values.table import ZERO


class Figures(NamedTuple):
    """A month's totals over all accounts. A figure that is not known is None."""

    opening: Decimal | None = None
    money_in: Decimal | None = None
    money_out: Decimal | None = None
    closing: Decimal | None = None


class BankState(Enum):
    """How a month's ledger compares with the bank's statements."""

    ABSENT = auto()
    UNDIVIDED = auto()  # the ledger does not separate cash from bank
    PARTIAL = auto()  # another account's statement is missing
    DIFFERS = auto()
    AGREES = auto()


@dataclass(frozen=True, slots=True)
class Unmatched:
    """A transaction that only the ledger, or only the bank, has."""

    day: date
    amount: Decimal
    is_in_ledger: bool


@dataclass(frozen=True, slots=True)
class Refusal:
    """Why a statement cannot be filed, and what its uploader could confirm to allow that."""

    problem: str
    override: Override | None
    # The names of the ledger's books, if the uploader has to choose one.
    choices: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class BankCheck:
    """A month's comparison with the bank. ``refusals`` are keyed by the number of the waiting statement."""

    state: BankState = BankState.ABSENT
    # How far the bank's closing balances are from the ledger's.
    difference: Decimal = ZERO
    unmatched: tuple[Unmatched, ...] = ()
    refusals: Mapping[int, Refusal] = field(default_factory=dict)
    # The numbers of the waiting statements whose own months' ledgers mix cash with the bank's money.
    undivided: frozenset[int] = frozenset()


@dataclass(frozen=True, slots=True)
class MonthCheck:
    """A month's figures, the balance at the end of the month before, and what to read before submitting."""

    figures: Figures
    last_closing: Decimal | None
    bank: BankCheck
    notices: tuple[str, ...] = ()
    is_barred: bool = False
