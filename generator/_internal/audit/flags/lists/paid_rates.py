"""Works out at which rates a village's lists pay."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import replace
from decimal import Decimal
from typing import NamedTuple

from generator._internal.audit.flags.lists.list_entries import (
    ListEntry,
    scheme_of,
    subsidy_lists,
    welfare_lists,
)
from generator._internal.checks.books.village_books import Books
from generator._internal.model.resource import Resource

# Each household gets what it is found to need, which may be less than the standard.
_MEANS_TESTED = ("低保", "临时救助")


class Rate(NamedTuple):
    """What is paid for a ``unit`` of a ``scheme``; one that ``is_derived`` comes from the amounts."""

    scheme: str
    year: int
    unit: str
    rate: Decimal
    is_derived: bool


def paid_rates(books: Books) -> dict[Rate, list[ListEntry]]:
    """Return the entries by their rate. What another list adds for the same quantity counts for the first."""
    spans: dict[tuple[str, int], list[ListEntry]] = defaultdict(list)
    places: dict[object, int] = {}
    for scheme, resource, entries in _lists(books):
        start = resource.period.start
        own = spans[scheme, start.year]
        for entry in (one for one in entries if one.quantity):
            key = scheme, start if entry.unit == "月" else start.year, entry.household, entry.quantity
            at = places.setdefault(key, len(own))
            if at < len(own) and own[at].resource is not resource:
                own[at] = replace(own[at], amount=own[at].amount + entry.amount, rate=None)
            else:
                own.append(entry)
    found: dict[tuple[str, int, str, Decimal, bool], list[ListEntry]] = defaultdict(list)
    for (scheme, year), own in spans.items():
        for entry in own:
            rate = round(entry.amount / entry.quantity, 2) if entry.rate is None else entry.rate
            found[scheme, year, entry.unit, rate, entry.rate is None].append(entry)
    return {Rate(*key): found[key] for key in sorted(found)}


def _lists(books: Books) -> Iterator[tuple[str, Resource, list[ListEntry]]]:
    """Yield entries with their scheme; welfare goes by its category, and by the months of all persons."""
    yield from ((scheme_of(resource), resource, entries) for resource, entries in books.once(subsidy_lists))
    for resource, entries in books.once(welfare_lists):
        for entry in entries:
            if (category := entry.row.text("类别")) not in _MEANS_TESTED:
                persons = entry.row.number("保障人数") or 1
                each = entry if persons == 1 else replace(entry, quantity=entry.quantity * persons, rate=None)
                yield category, resource, [each]
