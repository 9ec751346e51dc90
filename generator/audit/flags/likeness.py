"""What two payments have in common, and what keeps them apart."""

from __future__ import annotations

from collections.abc import Iterable
from decimal import Decimal
from operator import attrgetter

from generator.check.cross_checks.links import links_of
from generator.check.cross_checks.parties import parties_of
from generator.check.cross_checks.sameness import Sameness, sameness
from generator.check.cross_checks.village_books import Books
from generator.subjects.finance.rows import LedgerEntry

# The ledger's categories for officials' pay and for lost-work allowances.
PAY = ("干部报酬", "误工补贴")
# How many earlier payments one is compared with, so that time stays linear when most amounts are equal.
NEIGHBOURS = 12
in_order = attrgetter("day", "row.index")


def total_of(entries: Iterable[LedgerEntry]) -> Decimal:
    """Return the sum of the entries' amounts."""
    return sum((entry.amount for entry in entries), Decimal(0))


def same_payee(books: Books, first: LedgerEntry, second: LedgerEntry) -> bool | None:
    """Return whether one party received both; None if a payee is unknown, or the names leave it open."""
    first_payee = parties_of(books, first).payee
    second_payee = parties_of(books, second).payee
    payee_match = sameness(first_payee, second_payee) if first_payee and second_payee else Sameness.NEAR
    return None if payee_match is Sameness.NEAR else payee_match >= Sameness.LIKELY


def are_distinct(books: Books, first: LedgerEntry, second: LedgerEntry) -> bool:
    """Return whether two payments are for different periods, things or payees."""
    first_link = links_of(books)[first]
    second_link = links_of(books)[second]
    if first_link.period and second_link.period and first_link.period != second_link.period:
        return True
    first_things = first_link.stated_things
    second_things = second_link.stated_things
    if first_things and second_things and first_things != second_things:
        return True
    return same_payee(books, first, second) is False


def equal_amounts(entries: Iterable[LedgerEntry]) -> list[list[LedgerEntry]]:
    """Return the groups of two or more entries whose amounts differ by at most 1 yuan, each by date."""
    groups: list[list[LedgerEntry]] = []
    for entry in sorted(entries, key=attrgetter("amount")):
        if not groups or entry.amount - groups[-1][0].amount > 1:
            groups.append([])
        groups[-1].append(entry)
    return [sorted(group, key=in_order) for group in groups if len(group) > 1 and group[0].amount > 0]
