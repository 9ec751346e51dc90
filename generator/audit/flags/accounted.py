"""Finds the routine or obligatory payments, which need no meeting of their own."""

from __future__ import annotations

from decimal import Decimal

from generator.audit.flags.likeness import PAY
from generator.check.cross_checks.links import links_of
from generator.check.cross_checks.village_books import Books
from generator.core.values.nature import Nature
from generator.core.values.table import ZERO
from generator.subjects.finance.rows import LedgerEntry

# A series is regular from this many months on.
REGULAR_MONTHS = 3
# Utilities, taxes and interest.
_BILLED = ("水电费", "税费", "利息")
# Other rules compare the ledger with these tables.
_OWED = ("debts", "distribution", "land_compensation")
# For each kind of payment, the kind of income that it gives back or passes on.
_CAME_AS = {
    Nature.REPAID: Nature.BORROWED,
    Nature.DEPOSIT: Nature.DEPOSIT,
    Nature.PASSED_ON: Nature.PASSED_ON,
}


def regular(books: Books) -> set[LedgerEntry]:
    """Return the payments whose category and amount come month after month; ask through ``books.once``."""
    series: dict[tuple[str, Decimal], list[LedgerEntry]] = {}
    for entry in books.ledger.payments:
        series.setdefault((entry.category, entry.amount), []).append(entry)
    monthly = (
        payments
        for payments in series.values()
        if len({ledger_entry.day.replace(day=1) for ledger_entry in payments}) >= REGULAR_MONTHS
    )
    return {entry for payments in monthly for entry in payments}


def accounted(books: Books, entry: LedgerEntry) -> bool:
    """Return whether ``entry`` is regular, or due without a decision."""
    return entry in books.once(regular) or is_due(books, entry)


def is_due(books: Books, entry: LedgerEntry) -> bool:
    """Return whether ``entry`` is pay, a bill, a transfer, owed according to a table, or money passed on."""
    link = links_of(books)[entry]
    if (entry.category or link.category) in (*PAY, *_BILLED, "内部转账"):
        return True
    is_owed = link.nature is not Nature.LENT and any(thing.item in _OWED for thing in link.things)
    return is_owed or (link.nature in _CAME_AS and entry in books.once(_given_back))


def is_decided(books: Books, entry: LedgerEntry) -> bool:
    """Return whether ``entry`` is linked to a meeting or a project, whose amount other rules check."""
    link = links_of(books)[entry]
    return bool(link.meetings) or any(thing.item == "projects" for thing in link.things)


def _given_back(books: Books) -> set[LedgerEntry]:
    """Return the repayments, deposits and passed-on money, as far as such money came in."""
    links = links_of(books)
    held = dict.fromkeys(Nature, ZERO)
    returned = set[LedgerEntry]()
    for entry in books.ledger.incomes:
        if nature := links[entry].nature:
            held[nature] += entry.amount
    for entry in books.ledger.payments:
        if (nature := links[entry].nature) in _CAME_AS and entry.amount <= held[_CAME_AS[nature]]:
            held[_CAME_AS[nature]] -= entry.amount
            returned.add(entry)
    return returned
