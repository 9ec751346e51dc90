"""The link between a sum that a table states and the ledger's entries.

A *stated sum* is money that a table says came in or went out, such as a contract's 已收. Its *link* is the
ledger's entries that were taken for that money. An entry is *declared* if it cites the row's key, as in
「（合同 2024-03）」, and else only *likely*. A row's *matter* is the thing that it is about: a pond.

How an entry is shared out among rows is a guess, unless its own words give the parts. So figures are told
only of the links that ``together`` returns, in which the rows that share an entry are one.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from operator import attrgetter

from generator._internal.checks.books import stated_sums as kinds
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.stated_sums import ZERO, StatedSum
from generator._internal.checks.books.village_books import Books

_DAY = attrgetter("day")


@dataclass(slots=True, eq=False)
class Link:
    """The ``entries`` that make up a stated sum, and how much of them is ``booked`` towards it.

    ``surplus`` is what the ledger has for the same matter beyond the stated sum, by entry: a second payment
    for one road. ``likely`` are the entries and the surplus that cite no key. A link ``is_weak`` if a person
    has to see whether those are the stated money. ``has_keys`` says that the ledger cites rows of this table.
    ``rivals`` are entries that went to another row and fit this one as well, each with that row's sum.
    Those that went ``elsewhere`` fit it less well, and name its matter or its party.
    Of a ``mixed`` entry an unknown part is other money; the part of a ``read`` one was read from its words.
    The ``outside`` ones are booked before or after the row's time, and do not say that they are for it.
    The ``shared`` ones are other rows' too. A link for several rows has their links as ``joined``.
    The ``contrary`` ones name another place or payer. The ``refused`` ones have the missing amount, and are
    not counted for that reason. The ``unrelated`` ones go on to name something else, in the words given.
    """

    stated: StatedSum
    entries: list[LedgerEntry] = field(default_factory=list)
    booked: Decimal = ZERO
    surplus: dict[LedgerEntry, Decimal] = field(default_factory=dict)
    likely: set[LedgerEntry] = field(default_factory=set)
    has_keys: bool = False
    is_weak: bool = False
    rivals: dict[LedgerEntry, StatedSum] = field(default_factory=dict)
    elsewhere: dict[LedgerEntry, StatedSum] = field(default_factory=dict)
    mixed: set[LedgerEntry] = field(default_factory=set)
    read: set[LedgerEntry] = field(default_factory=set)
    outside: set[LedgerEntry] = field(default_factory=set)
    shared: set[LedgerEntry] = field(default_factory=set)
    contrary: set[LedgerEntry] = field(default_factory=set)
    unrelated: dict[LedgerEntry, list[str]] = field(default_factory=dict)
    refused: list[LedgerEntry] = field(default_factory=list)
    joined: Sequence[Link] = ()

    @property
    def sums(self) -> list[StatedSum]:
        """Return what each of its rows states."""
        return [link.stated for link in self.joined or (self,)]

    @property
    def rows(self) -> list[Row]:
        """Return the rows that state the sum."""
        return [stated.row for stated in self.sums]

    @property
    def is_likely(self) -> bool:
        """Return whether its figures rest on more than keys and the ledger's amounts."""
        return bool(self.likely or self.mixed or self.read or self.outside)

    @property
    def missing(self) -> Decimal:
        """Return what the table states and the ledger lacks."""
        return self.stated.amount - self.booked

    @property
    def total(self) -> Decimal:
        """Return all that the ledger has for the matter."""
        return sum(self.surplus.values(), self.booked)

    @property
    def all_entries(self) -> list[LedgerEntry]:
        """Return the entries and the surplus, by day."""
        return sorted(dict.fromkeys((*self.entries, *self.surplus)), key=lambda entry: entry.day)

    @property
    def is_outdated(self) -> bool:
        """Return whether all the surplus came after the table was drawn up."""
        day = min(self.stated.stated_on or date.max, self.stated.row.resource.period.end)
        return all(entry.day > day for entry in self.surplus)

    def take(self, entry: LedgerEntry, amount: Decimal) -> None:
        """Count ``amount`` of ``entry`` towards what is missing; only the rest is surplus."""
        if share := min(amount, self.missing):
            self.booked += share
            if entry not in self.entries:
                self.entries.append(entry)
        if amount > share:
            self.surplus[entry] = amount - share

    def is_comparable(self, books: Books) -> bool:
        """Return whether the ledger is known wherever the missing money could stand."""
        return all(
            books.covers(*link.stated.needed) and not kinds.may_come_later(books, link.stated, link.booked)
            for link in self.joined or (self,)
        )

    def has_stopped(self, books: Books) -> bool:
        """Return whether nothing but its size suggests that the missing money came after the ledger's end."""
        if not self.entries or not all(
            books.covers(*one.needed) and not kinds.may_come_later(books, one, ZERO) for one in self.sums
        ):
            return False
        last = max(self.entries, key=_DAY)
        is_running = last.day >= books.last_day.replace(day=1) or any(
            not self.missing % entry.amount for entry in self.entries
        )
        return not is_running or sum(entry.booked - entry.amount for entry in self.entries) >= self.missing


def together(links: Sequence[Link]) -> list[Link]:
    """Return ``links`` with one joint link in place of those that share entries."""
    groups = {link: [link] for link in links}
    first: dict[object, Link] = {}
    for link in links:
        for entry in link.shared:
            ours, theirs = groups[link], groups[first.setdefault(claim_of(link, entry), link)]
            if ours is not theirs:
                small, large = sorted((ours, theirs), key=len)
                large += small
                groups.update(dict.fromkeys(small, large))
    ordered: dict[Link, list[Link]] = {}
    for link in links:
        ordered.setdefault(groups[link][0], []).append(link)
    return [_joint(group) if len(group) > 1 else group[0] for group in ordered.values()]


def claim_of(link: Link, entry: LedgerEntry) -> object:
    """Return what is equal for the links of one column of one table that take ``entry``."""
    stated = link.stated
    return entry, stated.item, stated.column, "" if stated.kind is kinds.WORKS else stated.row.resource.stem


def _joint(links: Sequence[Link]) -> Link:
    stated = replace(links[0].stated, amount=sum((link.stated.amount for link in links), ZERO))
    joint = Link(stated, joined=links, has_keys=links[0].has_keys, is_weak=any(one.is_weak for one in links))
    joint.booked = sum((link.booked for link in links), ZERO)
    rows = set(joint.rows)
    for link in links:
        joint.entries += link.entries
        joint.likely |= link.likely
        joint.mixed |= link.mixed
        joint.read |= link.read
        joint.outside |= link.outside
        joint.unrelated |= link.unrelated
        joint.refused += link.refused
        joint.rivals |= {entry: one for entry, one in link.rivals.items() if one.row not in rows}
        joint.elsewhere |= {entry: one for entry, one in link.elsewhere.items() if one.row not in rows}
        for entry, left in link.surplus.items():
            # What one row leaves of a shared entry may be what another lacks.
            if moved := min(left, joint.missing) if entry in link.shared else ZERO:
                joint.booked += moved
                joint.entries.append(entry)
            if left > moved:
                joint.surplus[entry] = joint.surplus.get(entry, ZERO) + left - moved
    joint.entries = list(dict.fromkeys(joint.entries))
    # One party may hand in the money of several.
    fitting = {entry for link in links for entry in link.all_entries if entry not in link.contrary}
    joint.contrary = set(joint.all_entries) - fitting
    return joint
