"""The changes of meaning that a list of edited cells does not show.

For example, correcting one vote count may put another person in office. A "book" is the entries of one owner
in one account (see ``ledgers.book_rows``).
"""

from __future__ import annotations

from dataclasses import dataclass, field
from decimal import Decimal
from typing import NamedTuple

from generator.core.values.period import Period
from generator.core.values.table import ZERO

# All free text of a meaning is in its ``names``, so that one function can mask every kind. ``amount`` is the
# money in yuan that the change moved, beyond what the edited rows moved.


@dataclass(frozen=True, slots=True)
class AccountRenamed:
    """A book has another name, and the same owner. ``names`` are the old name and the new one."""

    names: tuple[str, ...]
    amount: Decimal = ZERO


@dataclass(frozen=True, slots=True)
class OwnerChanged:
    """A whole book has another owner. ``names`` are the old owner and the new one, or "" if not stated."""

    names: tuple[str, ...]
    amount: Decimal


@dataclass(frozen=True, slots=True)
class BookAdded:
    """A file was added to a period that already had a ledger. ``names`` are its owner and its account."""

    names: tuple[str, ...]
    amount: Decimal
    money_in: Decimal
    money_out: Decimal
    closing: Decimal | None


@dataclass(frozen=True, slots=True)
class EntriesLeft:
    """``count`` of a ledger's removed entries are now in another ``period`` of their book."""

    period: Period
    count: int
    names: tuple[str, ...] = ()
    amount: Decimal = ZERO


@dataclass(frozen=True, slots=True)
class EntriesArrived:
    """``count`` of a ledger's added entries were in another ``period``, whose record's key is ``source``."""

    period: Period
    count: int
    source: str = field(repr=False)
    names: tuple[str, ...] = ()
    amount: Decimal = ZERO


class CountedTotals(NamedTuple):
    """A table's totals in yuan, without transfers, loans and other passing money.

    They may be called income and expense only if every entry has a standard category (``is_classified``).
    """

    money_in: Decimal
    money_out: Decimal
    is_classified: bool


@dataclass(frozen=True, slots=True)
class TotalsChanged:
    """Other money counts as income or spending, because words.csv or a mapping changed."""

    before: CountedTotals
    after: CountedTotals
    amount: Decimal
    names: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class ColumnRedefined:
    """A schema gave a column another name or unit. ``names`` are the old name and unit, then the new ones."""

    names: tuple[str, ...]
    amount: Decimal = ZERO


@dataclass(frozen=True, slots=True)
class ColumnRecounted:
    """A schema added, dropped or gave another role to the money column that ``names`` has."""

    names: tuple[str, ...]
    amount: Decimal


@dataclass(frozen=True, slots=True)
class RefusedBySchema:
    """An unchanged record fails its edited schema, and so leaves the site with all its money."""

    amount: Decimal
    names: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class ClauseMoved:
    """A clause is under another one in a nested list. ``names`` are the clause and its old and new parent."""

    names: tuple[str, ...]
    amount: Decimal = ZERO


@dataclass(frozen=True, slots=True)
class RulesReplaced:
    """Another text is in force. ``editions`` are the dates of the old and the new text, if different."""

    editions: tuple[Period, ...]
    names: tuple[str, ...] = ()
    amount: Decimal = ZERO


@dataclass(frozen=True, slots=True)
class LeftOffice:
    """The elections no longer show the persons ``names`` to be in office."""

    names: tuple[str, ...]
    amount: Decimal = ZERO


@dataclass(frozen=True, slots=True)
class EnteredOffice:
    """The elections now show the persons ``names`` to be in office."""

    names: tuple[str, ...]
    amount: Decimal = ZERO


@dataclass(frozen=True, slots=True)
class BatchRefiled:
    """A subsidy payment has another period, kind or scheme. ``names`` are the old title and the new one.

    ``total`` is what it paid, and ``recipients`` is None for a table of totals.
    """

    names: tuple[str, ...]
    amount: Decimal
    total: Decimal
    recipients: int | None


Meaning = (
    AccountRenamed
    | OwnerChanged
    | BookAdded
    | EntriesLeft
    | EntriesArrived
    | TotalsChanged
    | ColumnRedefined
    | ColumnRecounted
    | RefusedBySchema
    | ClauseMoved
    | RulesReplaced
    | LeftOffice
    | EnteredOffice
    | BatchRefiled
)
