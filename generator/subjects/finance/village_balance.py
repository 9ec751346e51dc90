"""Follows a village's accounts from period to period, however many files they are written in."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from decimal import Decimal
from itertools import combinations, groupby
from typing import Any, NamedTuple

from generator.core.values.book_kinds import OwnerKind, owner_rank
from generator.core.values.period import Period
from generator.core.values.resource import Resource
from generator.core.values.table import ZERO, known_sum
from generator.read.formats.cells.units import money_factor
from generator.subjects.finance.balances import Flow, Series, Turnover, unit_of
from generator.subjects.finance.books import Book, Owner, book_in
from generator.subjects.finance.continued_books import Account, continued_books, is_refiled


class AccountBalance(NamedTuple):
    """An account's balances in the last table that lists it. An unknown balance is None.

    ``series`` are the account's cells in the columns ``by``.
    """

    source: Resource
    by: tuple[str, ...]
    series: Series
    opening: Decimal | None
    closing: Decimal | None
    # The earlier files of a split period, in order. ``opening`` is that of the first.
    earlier_parts: tuple[AccountBalance, ...] = ()

    @property
    def paths(self) -> list[str]:
        """Return the paths of the files that have the account's rows."""
        return [balance.source.path for balance in (*self.earlier_parts, self)]

    @property
    def key(self) -> Account:
        """Return what identifies the account in every period."""
        return self.source.book_set, self.series

    @property
    def book(self) -> Book:
        """Return the owner and the account that the cells name."""
        return book_in(map(self.source.table.schema.field_named, self.by), self.series)

    @property
    def yuan(self) -> Decimal | None:
        """Return the closing balance in 元, whichever unit of money its table uses."""
        return self._in_yuan(self.closing)

    @property
    def opening_yuan(self) -> Decimal | None:
        """Return the opening balance in 元."""
        return self._in_yuan(self.opening)

    @property
    def cells(self) -> dict[str, Any]:
        """Return the cells that identify the account, by column."""
        return dict(zip(self.by, self.series, strict=True))

    def name(self, role: str) -> str:
        """Return the account's "entity" or "account"; "" if its table keeps no balances by that column."""
        return str(self.cells.get(self.source.item.schema.name_of(role) or "", ""))

    def _in_yuan(self, amount: Decimal | None) -> Decimal | None:
        return known_sum([amount], money_factor(unit_of(self.source)) or 1)


class OpeningChange(NamedTuple):
    """The 元 by which ``accounts`` open with more than earlier periods left them; None if that is unknown."""

    accounts: Sequence[AccountBalance]
    excess: Decimal | None


class VillageBalance(NamedTuple):
    """The balance of each of a village's accounts at the end of a period.

    ``listed`` are the accounts in that period's tables. An account that only earlier tables have, and that no
    other account took over, is either ``carried`` or ``omitted``. The total includes a carried account's last
    balance. Pages name an omitted account beside the total, without adding it. Only ``Ledger.balances``
    carries accounts.
    """

    listed: Sequence[AccountBalance] = ()
    omitted: Sequence[AccountBalance] = ()
    carried: Sequence[AccountBalance] = ()
    # The openings that may include an account which is not listed. This is empty if all accounts are listed.
    unexplained: Sequence[OpeningChange] = ()
    # The listed accounts whose opening has gained exactly the money of accounts that were merged into them.
    heirs: Sequence[AccountBalance] = ()

    @property
    def counted(self) -> list[AccountBalance]:
        """Return the accounts that the total includes."""
        return [*self.listed, *self.carried]

    @property
    def accounts(self) -> list[AccountBalance]:
        """Return the counted accounts, and then the omitted ones."""
        return [*self.counted, *self.omitted]

    @property
    def total(self) -> Decimal | None:
        """Return the 元 in all counted accounts; None if none is listed, or if one balance is unknown."""
        return yuan_in(self.counted) if self.listed else None

    @property
    def only_owners(self) -> tuple[str, ...]:
        """Return the owners that the total counts, if it lacks the village's own money; otherwise ().

        That is so if all of them are groups, or if one of the village's bodies is omitted altogether.
        """
        counted: set[Owner] = set()
        for account in self.counted:
            owner = account.book.owner
            # A book without a stated owner may belong to any of the village's bodies.
            if not owner.name or (owner.kind is not OwnerKind.GROUP and not self.omitted):
                return ()
            counted.add(owner)
        absent = {account.book.owner for account in self.omitted if account.closing} - counted
        has_own_books = any(owner.kind is not OwnerKind.GROUP for owner in counted)
        lacks_a_body = any(owner.name and owner.kind is not OwnerKind.GROUP for owner in absent)
        if has_own_books and not lacks_a_body:
            return ()
        return tuple(sorted(sorted(owner.name for owner in counted), key=owner_rank))


def accounts_in(
    table: Resource, by: tuple[str, ...], flows: Iterable[Flow | Turnover]
) -> list[AccountBalance]:
    """Return the balances of the accounts that a table lists."""
    return [AccountBalance(table, by, flow.series, flow.opening, flow.closing) for flow in flows]


def joined_parts(accounts: Iterable[AccountBalance]) -> list[AccountBalance]:
    """Return the accounts of one period's files, with one balance for a book that is split among them."""
    joined: list[AccountBalance] = []
    places: dict[Account, int] = {}
    for account in accounts:
        place = places.setdefault(account.key, len(joined)) if account.source.filing.split else len(joined)
        if place == len(joined):
            joined.append(account)
            continue
        other = joined[place]
        parts = [*other.earlier_parts, other._replace(earlier_parts=()), account]
        *earlier, last = sorted(parts, key=lambda part: part.source.part_index)
        joined[place] = last._replace(opening=earlier[0].opening, earlier_parts=tuple(earlier))
    return joined


def follow_accounts(
    tables: Iterable[tuple[Resource, Sequence[AccountBalance]]],
) -> Iterator[tuple[Period, VillageBalance]]:
    """Yield each period of one item's ``tables``, oldest first, with the balance at its end."""
    earlier: dict[Account, AccountBalance] = {}
    ordered = sorted(tables, key=_period_of)
    for period, group in groupby(ordered, key=_period_of):
        files = list(group)
        first_file, _accounts = files[0]
        listed = joined_parts(account for _file, accounts in files for account in accounts)
        for file, _accounts in files:
            for series, former_set in file.filing.taken_over.items():
                if former := earlier.pop((former_set, series), None):
                    earlier[file.book_set, series] = former
        balance = _balance_after(earlier, listed, first_file.item.schema.unnamed_book)
        earlier = {account.key: account for account in balance.accounts}
        yield period, balance


def _period_of(table: tuple[Resource, Sequence[AccountBalance]]) -> Period:
    return table[0].period


def _balance_after(
    earlier: Mapping[Account, AccountBalance], listed: Sequence[AccountBalance], unnamed: Sequence[str]
) -> VillageBalance:
    """Return a balance that omits the ``earlier`` accounts which are neither listed, renamed nor merged."""
    present = {account.key: account for account in listed}
    if earlier.keys() <= present.keys():
        return VillageBalance(listed)
    closings = {key: account.yuan for key, account in earlier.items()}
    openings = {key: account.opening_yuan for key, account in present.items()}
    if is_refiled(closings, openings, unnamed):
        return VillageBalance(listed)

    closed = {key: closing for key, closing in closings.items() if key not in present}
    opened = {key: opening for key, opening in openings.items() if key not in earlier}
    successions = list(continued_books(closed, opened, unnamed))
    replaced = {key for old, _new in successions for key in old}
    successors = {key for _old, new in successions for key in new}
    # Every other listed account succeeds itself, or nothing if it is new.
    successions += [([key] if key in earlier else [], [key]) for key in present if key not in successors]

    changes = []
    for old, new in successions:
        brought = known_sum(map(closings.get, old), -1)
        excess = known_sum([*map(openings.get, new), brought])
        if excess != 0:
            changes.append(OpeningChange([present[key] for key in new], excess))
    absent = [earlier[key] for key in closed if key not in replaced]
    return _without_merged(VillageBalance(listed, absent, unexplained=changes))


def _without_merged(balance: VillageBalance) -> VillageBalance:
    """Remove the omitted accounts whose money is exactly what another account's opening has gained."""
    omitted = list(balance.omitted)
    unexplained = []
    heirs: list[AccountBalance] = []
    for change in balance.unexplained:
        fitting = (group for group in groups_of(omitted) if yuan_in(group) == change.excess)
        merged = {account.key for account in next(fitting, ())}
        omitted = [account for account in omitted if account.key not in merged]
        if merged:
            heirs += change.accounts
        else:
            unexplained.append(change)
    return balance._replace(omitted=omitted, unexplained=unexplained, heirs=heirs)


def groups_of(accounts: Sequence[AccountBalance]) -> Iterator[Sequence[AccountBalance]]:
    """Yield the accounts with money that may have been moved together: one, two, one owner's, or all."""
    funded = [account for account in accounts if account.closing]
    yield from combinations(funded, 1)
    yield from combinations(funded, 2)
    by_owner: dict[str, list[AccountBalance]] = {}
    for account in funded:
        by_owner.setdefault(account.name("entity"), []).append(account)
    for group in (*by_owner.values(), funded):
        if len(group) > 2:
            yield group


def yuan_in(accounts: Iterable[AccountBalance]) -> Decimal | None:
    """Return the 元 with which ``accounts`` closed; None if one balance is unknown."""
    return known_sum(account.yuan for account in accounts)


def by_entity(accounts: Iterable[AccountBalance]) -> dict[str, Decimal | None]:
    """Return the 元 that each accounting entity has in ``accounts``; None where that is unknown."""
    sums: dict[str, Decimal | None] = {}
    for account in accounts:
        entity = account.name("entity")
        sums[entity] = known_sum((sums.get(entity, ZERO), account.yuan))
    return sums
