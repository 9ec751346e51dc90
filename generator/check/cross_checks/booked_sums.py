"""Matches the amounts that a table states with ledger entries: linked entries first, then unlinked ones.

For example, a lease says that 6,000 was received. The clerk linked an entry of 4,000 to the lease, and
another of 1,500 names the tenant, so 500 is missing. The "pool" is the entries that fit only by category
and date, and is drawn on last. A "thing" is a contract, project, fund or debt.

The columns read here are 开始日 (start date), 年租金 (yearly rent) and those that ``table_sums`` names.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import timedelta
from decimal import Decimal
from functools import cached_property, partial
from math import inf
from operator import attrgetter

from generator.check.cross_checks.links import links_of, stated_cell, stated_refs
from generator.check.cross_checks.table_sums import DIVIDEND, READERS, RENT, BookingKind, TableSum, drawn_up
from generator.check.cross_checks.things import UNSPECIFIED, CitedThing
from generator.check.cross_checks.village_books import Books, months_between
from generator.check.phrases.wording import are_alike
from generator.core.values.table import ZERO
from generator.subjects.finance.rows import LedgerEntry

# For each ledger entry, the part of its amount that has been allocated.
Shares = dict[LedgerEntry, Decimal]
# Interest and taxes may be linked to a contract or a loan, but are not part of its amount.
_BESIDE = ("利息", "税费")
_MONTH = timedelta(31)


@dataclass(slots=True, eq=False)
class BookedSum:
    """An amount ``stated`` in a table, the entries allocated to it, and the rest that is ``missing``."""

    stated: TableSum
    missing: Decimal
    # The entries that the clerk linked.
    linked: Shares = field(default_factory=dict)
    # The entries whose description or amount fits.
    guessed: Shares = field(default_factory=dict)
    # The entries of which only the category and the date fit.
    pooled: Shares = field(default_factory=dict)
    # Linked or guessed money in the same period that exceeds what the table's rows state.
    surplus: Shares = field(default_factory=dict)

    @property
    def entries(self) -> list[LedgerEntry]:
        """Return the linked, guessed and surplus entries in date order, without the pooled ones."""
        return sorted({**self.linked, **self.guessed, **self.surplus}, key=attrgetter("day"))

    @property
    def booked(self) -> Decimal:
        """Return the total allocated from linked, guessed and surplus entries, without the pooled ones."""
        return total(self.linked) + total(self.guessed) + total(self.surplus)

    def is_comparable(self, books: Books) -> bool:
        """Return whether the ledger is available for every month in which the missing money could be."""
        table_sum = self.stated
        since = table_sum.since
        until = max(table_sum.since, table_sum.until)
        # At least a twelfth of the rent, or one monthly instalment, is in the ledger.
        if table_sum.kind is RENT and 12 * (self.booked + total(self.pooled)) >= table_sum.amount:
            # Rent that is paid in instalments may arrive in any month since the lease began.
            since = min(since, max(table_sum.start, table_sum.row.day("开始日") or table_sum.start))
            if self._is_next_part(books):
                until = max(until, drawn_up(books, table_sum.row))
        is_broken = bool(books.gaps) and not set(books.gaps).isdisjoint(
            months_between(table_sum.start, until)
        )
        return books.covers(since, until) and not is_broken

    def _is_next_part(self, books: Books) -> bool:
        """Return whether the missing rent is an instalment due around the months that have no ledger yet."""
        row = self.stated.row
        days = [entry.day for entry in (*self.entries, *self.pooled) if entry.amount == self.missing]
        if not days:
            return False
        yearly_rent = max(row.number("年租金") or 0, self.stated.amount)
        due = max(days) + timedelta(int(365 * self.missing / yearly_rent))
        return books.last_day - _MONTH <= due <= drawn_up(books, row) + _MONTH


def total(shares: Mapping[LedgerEntry, Decimal]) -> Decimal:
    """Return the sum of the allocated amounts."""
    return sum(shares.values(), ZERO)


def booked_sums(books: Books, item: str) -> Sequence[BookedSum]:
    """Return the amounts that an item's tables state, each with the ledger entries allocated to it.

    Within one item, no money in the ledger is allocated twice.
    """
    known = books.once(_known)
    if item not in known:
        known[item] = _Sharing(books, item, guesses=True).with_pool() if books.resources(item) else []
    return known[item]


def linked_sums(books: Books, item: str) -> Sequence[BookedSum]:
    """Return the amounts that an item's tables state, each with only the entries that the clerk linked."""
    return _Sharing(books, item, guesses=False).sums


def _known(_books: Books) -> dict[str, Sequence[BookedSum]]:
    # The cache of ``booked_sums``, which ``books.once`` keeps for each village.
    return {}


class _Sharing:
    """Allocates ledger entries to the amounts that one item's tables state, most certain matches first."""

    def __init__(self, books: Books, item: str, *, guesses: bool) -> None:
        self._books = books
        self._item = item
        self._links = links_of(books)
        self._used: Shares = {}
        self.sums = [
            BookedSum(table_sum, max(table_sum.amount - table_sum.elsewhere, ZERO))
            for table_sum in READERS[item](books)
        ]
        of_thing = self._links.entries_of if guesses else books.once(_stated_entries).__getitem__
        self._candidates: dict[BookedSum, list[LedgerEntry]] = {}
        for booked in self.sums:
            entries = dict.fromkeys(entry for thing in booked.stated.things for entry in of_thing(thing))
            counted = [entry for entry in entries if self._counts(booked.stated.kind, entry)]
            earlier = [entry for entry in counted if entry.day < booked.stated.start]
            counted = [entry for entry in counted if entry.day >= booked.stated.start] + earlier
            # First the entries that are linked to this row alone, then those with several links, then
            # guesses. Within each group, entries dated before the row's period come last.
            self._candidates[booked] = sorted(
                counted, key=lambda entry: len(self._links[entry].stated_things) or inf
            )
        for fits in (self._is_all_of, self._is_in_time, self._is_near):
            for booked in self._short:
                for entry in self._candidates[booked]:
                    if fits(booked.stated, entry):
                        shares = booked.linked if self._links[entry].stated_things else booked.guessed
                        self._take(booked, [entry], shares)
        if not guesses:
            self._leave_surplus()

    def with_pool(self) -> Sequence[BookedSum]:
        """Allocate unlinked entries to the amounts that are not yet covered, and return all amounts."""
        for booked_sum in self._short:
            same = self._books.once(_by_amount).get(booked_sum.missing, ())
            stated = booked_sum.stated
            free = (entry for entry in same if entry not in self._used and self._is_free(stated, entry))
            fitting = [
                entry for entry in free if self._fits(stated.kind, entry) or entry.category in UNSPECIFIED
            ]
            fitting.sort(key=lambda entry: not self._is_in_time(stated, entry))
            self._take(booked_sum, fitting, booked_sum.guessed)
        for kind in dict.fromkeys(booked_sum.stated.kind for booked_sum in self._short):
            self._draw_on_pool(kind)
        self._leave_surplus()
        return self.sums

    def _draw_on_pool(self, kind: BookingKind) -> None:
        side = self._books.ledger.incomes if kind.is_income else self._books.ledger.payments
        pool = [
            entry
            for entry in side
            if self._fits(kind, entry) and self._left(entry) > 0 and entry not in self._running_costs
        ]
        short = [booked_sum for booked_sum in self._short if booked_sum.stated.kind == kind]
        # A row whose shortfall equals the whole table's is probably the unpaid one, so allocate to it last.
        lacking = sum(booked_sum.missing for booked_sum in short) - sum(map(self._left, pool))
        short.sort(
            key=lambda booked_sum: (
                booked_sum.missing == lacking,
                booked_sum.stated.start,
                booked_sum.missing,
            )
        )
        # Rent that was paid in another year counts for this year only if its link, its period or its exact
        # amount says so. Its category alone is not enough.
        for fits in (self._is_in_time,) if kind is RENT else (self._is_in_time, self._is_near):
            for booked_sum in (booked_sum for booked_sum in short if booked_sum.missing):
                stated = booked_sum.stated
                timely = filter(partial(fits, stated), pool)
                free = [entry for entry in timely if self._left(entry) and self._is_free(stated, entry)]
                free.sort(key=partial(self._remoteness, stated.row.role("lead"), booked_sum.missing))
                self._take(booked_sum, free, booked_sum.pooled)

    def _remoteness(
        self, name: str, missing: Decimal, entry: LedgerEntry
    ) -> tuple[bool, bool, bool, Decimal]:
        """Return a sort key that puts the likeliest entries for an amount first, so the clerk sees those."""
        is_like = are_alike(name, entry.summary)
        return bool(self._links[entry].things), not is_like, entry.amount > missing, -entry.amount

    @cached_property
    def _running_costs(self) -> set[LedgerEntry]:
        """Return the grant entries that the table of operating funds uses up, so special funds cannot.

        Amounts that both tables list are an exception: they are the same grant, reported twice.
        """
        if self._item != "special_funds":
            return set()
        special_funds = {(booked_sum.stated.end, booked_sum.stated.amount) for booked_sum in self.sums}
        operating_funds = booked_sums(self._books, "operating_funds")
        totals = defaultdict[object, Decimal](Decimal)
        taken: defaultdict[LedgerEntry, Decimal] = defaultdict(Decimal)
        for other_sum in operating_funds:
            totals[other_sum.stated.end] += other_sum.stated.amount
        for other_sum in operating_funds:
            end = other_sum.stated.end
            if special_funds.isdisjoint([(end, other_sum.stated.amount), (end, totals[end])]):
                for entry, share in (other_sum.guessed | other_sum.pooled).items():
                    taken[entry] += share
        return {entry for entry, share in taken.items() if share == entry.amount}

    @property
    def _short(self) -> list[BookedSum]:
        return [booked_sum for booked_sum in self.sums if booked_sum.missing]

    def _left(self, entry: LedgerEntry) -> Decimal:
        return entry.amount - self._used.get(entry, ZERO)

    def _take(self, booked_sum: BookedSum, entries: Iterable[LedgerEntry], shares: Shares) -> None:
        for entry in entries:
            if share := min(self._left(entry), booked_sum.missing):
                shares[entry] = shares.get(entry, ZERO) + share
                self._used[entry] = self._used.get(entry, ZERO) + share
                booked_sum.missing -= share
            if not booked_sum.missing:
                return

    def _leave_surplus(self) -> None:
        for booked_sum in self.sums:
            for entry in self._candidates[booked_sum]:
                if (
                    self._left(entry)
                    and self._is_in_time(booked_sum.stated, entry)
                    and self._is_surplus(booked_sum, entry)
                ):
                    booked_sum.surplus[entry] = self._left(entry)
                    self._used[entry] = entry.amount

    def _is_surplus(self, booked_sum: BookedSum, entry: LedgerEntry) -> bool:
        """Return whether an entry's leftover money belongs to ``booked_sum`` on better evidence than a name.

        That evidence is a stated link, a fitting category, or an allocated payment of the same amount. Linked
        interest and taxes never count.
        """
        link = self._links[entry]
        if link.stated_things:
            return link.category not in _BESIDE
        return (
            self._fits(booked_sum.stated.kind, entry)
            or entry.amount in (booked_sum.linked | booked_sum.guessed).values()
        )

    def _counts(self, kind: BookingKind, entry: LedgerEntry) -> bool:
        """Return whether a linked entry is money of ``kind``: a contract's deposit is not rent."""
        nature = entry.row.resource.item.category_rules.natures.get(entry.category)
        is_other = entry.category in _BESIDE or (nature is not None and nature not in kind.categories)
        return entry.is_income == kind.is_income and (kind.repeats or not is_other)

    def _fits(self, kind: BookingKind, entry: LedgerEntry) -> bool:
        """Return whether the entry's category, stated or guessed, is one that ``kind`` is booked under.

        An entry whose category is neither stated nor guessable fits every kind.
        """
        if not kind.categories or entry.category in kind.categories:
            return not kind.categories or self._links[entry].nature in (None, *kind.categories)
        link = self._links[entry]
        return (link.nature or link.category) in ("", *kind.categories)

    def _is_free(self, stated: TableSum, entry: LedgerEntry) -> bool:
        """Return whether an entry may be allocated to ``stated``, because no link claims it for another row.

        The entry must also be on the same side (income or expense), and near enough in time. A guessed link
        counts as such a claim only if the entry is outside the period of ``stated``.
        """
        if entry.is_income != stated.kind.is_income:
            return False
        if self._is_in_time(stated, entry):
            things = self._links[entry].stated_things
        elif self._is_near(stated, entry):
            things = self._links[entry].things
        else:
            return False
        # The table of debts lists money that other tables list too, so an entry that is linked to a debt
        # remains available to them.
        others = [thing.item for thing in things if thing.has_side(entry)]
        if self._item in others:
            return False
        return stated.kind.repeats or all(item == "debts" for item in others)

    def _is_all_of(self, stated: TableSum, entry: LedgerEntry) -> bool:
        """Return whether an entry in the right period pays the whole stated amount, or is a refund.

        Refunds are allocated in this first pass too, so that the remaining entries can make up for them.
        """
        return (entry.amount == stated.amount or entry.amount < 0) and self._is_in_time(stated, entry)

    def _is_in_time(self, stated: TableSum, entry: LedgerEntry) -> bool:
        """Return whether an entry belongs to the period of ``stated``.

        For rent and dividends, use the period that the entry says it pays for, if it names one. Otherwise use
        its date.
        """
        period = self._links[entry].period if stated.kind in (RENT, DIVIDEND) else None
        if period is None:
            return stated.start <= entry.day <= stated.end
        return period.overlaps(stated.row.resource.period)

    def _is_near(self, stated: TableSum, entry: LedgerEntry) -> bool:
        if self._is_in_time(stated, entry):
            return True
        if rent := stated.row.number("年租金"):
            # An earlier payment of two years' rent or more may cover this period too.
            if entry.day < stated.start and entry.amount >= 2 * rent:
                return True
            # If the row covers one calendar year, exclude rent that the clerk assigned to another period.
            is_one_year = stated.amount <= rent and (stated.row.day("开始日") or stated.start).month == 1
            if is_one_year and stated_cell(self._books, entry, "for_period"):
                return False
        return stated.is_near(entry.day)


def _stated_entries(books: Books) -> defaultdict[CitedThing, list[LedgerEntry]]:
    by_thing = defaultdict[CitedThing, list[LedgerEntry]](list)
    links = links_of(books)
    for entry in books.ledger.net_entries:
        if entry.amount and stated_refs(books, entry):
            for thing in links[entry].stated_things:
                by_thing[thing].append(entry)
    return by_thing


def _by_amount(books: Books) -> Mapping[Decimal, Sequence[LedgerEntry]]:
    by_amount: dict[Decimal, list[LedgerEntry]] = {}
    for entry in books.ledger.net_entries:
        by_amount.setdefault(entry.amount, []).append(entry)
    return by_amount
