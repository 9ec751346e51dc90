"""Works out at which rates a village's lists pay.

The units are 亩 (mu) and 月 (month). 保障人数 is the number of people whom a welfare payment covers.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import replace
from decimal import Decimal
from typing import NamedTuple

from generator.audit.flags.lists.list_entries import (
    ListEntry,
    is_back_payment,
    scheme_of,
    subsidy_lists,
    welfare_lists,
)
from generator.check.cross_checks.village_books import Books
from generator.core.values.resource import Resource

# These pay each household according to its needs, which may be less than the standard.
_MEANS_TESTED = ("低保", "临时救助")


class Rate(NamedTuple):
    """The amount that is paid per ``unit`` of a ``scheme``."""

    scheme: str
    year: int
    unit: str
    rate: Decimal
    is_derived: bool  # whether it was calculated from the amounts, because the list states no rate
    is_assumed: bool = False  # whether the rows omit the number of months or people that they are for


def paid_rates(books: Books) -> dict[Rate, list[ListEntry]]:
    """Return the entries by rate. A top-up for the same quantity on another list is added to the first."""
    spans: dict[tuple[str, int], list[ListEntry]] = defaultdict(list)
    places: dict[object, int] = {}
    for scheme, resource, entries in sorted(
        _lists(books), key=lambda scheme_list: is_back_payment(scheme_list[1])
    ):
        start = resource.period.start
        scheme_entries = spans[scheme, start.year]
        is_top_up = is_back_payment(resource)
        for entry in entries:
            if not entry.quantity:
                continue
            is_monthly = entry.unit == "月" or (resource.period.kind == "month" and entry.unit != "亩")
            key = scheme, start if is_monthly else start.year, entry.household, entry.quantity
            if is_top_up and key not in places:
                # The row may be only the difference from a payment whose list has expired.
                continue
            index = places.setdefault(key, len(scheme_entries))
            if index < len(scheme_entries) and scheme_entries[index].resource is not resource:
                first = scheme_entries[index]
                scheme_entries[index] = replace(first, amount=first.amount + entry.amount, rate=None)
            else:
                scheme_entries.append(entry)
    by_rate: dict[tuple[str, int, str, Decimal, bool], list[ListEntry]] = defaultdict(list)
    for (scheme, year), scheme_entries in spans.items():
        for entry in scheme_entries:
            by_rate[scheme, year, entry.unit, _rate_of(entry), entry.rate is None].append(entry)
    return {Rate(*key): by_rate[key] for key in sorted(by_rate)}


def rates_of_rows(books: Books) -> dict[Rate, list[ListEntry]]:
    """Return the entries by the rate of each row alone. A row of a monthly list counts as one month."""
    by_rate: dict[tuple[str, int, str, Decimal, bool, bool], list[ListEntry]] = defaultdict(list)
    for scheme, resource, entries in _lists(books):
        year = resource.period.start.year
        is_monthly = resource.period.kind == "month" and not is_back_payment(resource)
        is_welfare = resource.item.name == "welfare_list"
        for written in entries:
            entry = written
            is_assumed = is_welfare and not entry.row.number("保障人数")
            if is_monthly and not entry.quantity and entry.unit in ("", "月"):
                entry = replace(entry, quantity=Decimal(1), unit="月")
                is_assumed = is_assumed or entry.rate is None
            # An amount per person or household may be for any number of months.
            if entry.quantity and (entry.rate is not None or entry.unit in ("亩", "月")):
                key = (scheme, year, entry.unit, _rate_of(entry), entry.rate is None, is_assumed)
                by_rate[key].append(entry)
    return {Rate(*key): by_rate[key] for key in sorted(by_rate)}


def _rate_of(entry: ListEntry) -> Decimal:
    return round(entry.amount / entry.quantity, 2) if entry.rate is None else entry.rate


def _lists(books: Books) -> Iterator[tuple[str, Resource, list[ListEntry]]]:
    """Yield entries with their scheme. For welfare, that is the category, and quantities are per person."""
    yield from ((scheme_of(resource), resource, entries) for resource, entries in books.once(subsidy_lists))
    for resource, entries in books.once(welfare_lists):
        for entry in entries:
            if (category := entry.row.text("类别")) not in _MEANS_TESTED:
                persons = entry.row.number("保障人数") or 1
                if persons == 1:
                    yield category, resource, [entry]
                else:
                    yield category, resource, [replace(entry, quantity=entry.quantity * persons, rate=None)]
