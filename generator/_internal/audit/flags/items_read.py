"""Tells all the items that a red flag reads: those that it names, and those that are read with them."""

from __future__ import annotations

from generator._internal.audit.flags.red_flag import RedFlag
from generator._internal.checks.books.minutes.meetings import MEETING_ITEMS
from generator._internal.checks.books.stated_sums import READERS
from generator._internal.checks.books.village_books import LEDGER

_ONLY_PAID, _BOTH_WAYS = ("projects", "distribution"), ("debts", "land_compensation")
# The tables of one side share out the ledger's entries among them, so each bears on the others' links.
PAID = (*_ONLY_PAID, *_BOTH_WAYS)
RECEIVED = tuple(item for item in READERS if item not in _ONLY_PAID)
# Other records hold decisions too, and a project and its grant each tell of money that bypassed the ledger.
_READ_WITH = {"meeting": MEETING_ITEMS, "special_funds": ("projects",), "projects": ("special_funds",)}


def items_read(red_flag: RedFlag) -> tuple[str, ...]:
    """Return the items of which a held-back table may change what ``red_flag`` finds."""
    named = (*red_flag.needs, *red_flag.also_reads)
    found = [*named, *(other for item in named for other in _READ_WITH.get(item, ()))]
    # A table of both sides that is only read besides does not tell which side a rule is about.
    telling = {*red_flag.needs, *(item for item in red_flag.also_reads if item not in _BOTH_WAYS)}
    for side in (PAID, RECEIVED):
        if LEDGER in named and not telling.isdisjoint(side):
            found += side
    return tuple(dict.fromkeys(found))
