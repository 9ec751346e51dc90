"""A village's books. Each holds the money of one owner in one account, and has its own balance."""

from __future__ import annotations

from collections.abc import Iterable
from decimal import Decimal
from functools import lru_cache
from typing import NamedTuple

from generator.core.values.book_kinds import AccountKind, OwnerKind, account_kind, owner_kind
from generator.core.values.item import Field

# The largest share of a balance that is taken for its interest: five years at five per cent.
MOST_INTEREST = Decimal("0.25")


class Owner(NamedTuple):
    """A body that owns money, under the village's own ``name``. The name is "" if no file states it."""

    name: str
    kind: OwnerKind


class MoneyAccount(NamedTuple):
    """A place where money is kept, under the village's own ``name``. The name is "" if no file states it."""

    name: str
    kind: AccountKind


class Book(NamedTuple):
    """The money of one owner in one account."""

    owner: Owner
    account: MoneyAccount

    @property
    def is_deposit(self) -> bool:
        """Return whether the book is a fixed deposit, which has no entries in most periods."""
        return self.account.kind is AccountKind.DEPOSIT


class BookTotals(NamedTuple):
    """One book's figures in one file, in its unit: opening + money in − money out + moved = closing.

    ``moved`` is the net amount of transfers from the village's other books. Unknown balances are None.
    """

    book: Book
    opening: Decimal | None
    money_in: Decimal
    money_out: Decimal
    moved: Decimal
    closing: Decimal | None


@lru_cache(maxsize=1_024)
def book_named(owner: str, account: str) -> Book:
    """Return the book with these names, and the kinds that the names state."""
    return Book(Owner(owner, owner_kind(owner)), MoneyAccount(account, account_kind(account)))


def book_in(fields: Iterable[Field], cells: Iterable[object]) -> Book:
    """Return the book that a row's ``cells`` name in the columns ``fields``."""
    pairs = zip(fields, cells, strict=True)
    names = {field.role: str(cell) for field, cell in pairs if cell and cell != field.default}
    return book_named(names.get("entity", ""), names.get("account", ""))
