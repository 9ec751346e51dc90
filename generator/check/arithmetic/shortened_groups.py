"""Asks whether a group's new book continues the one that is stored under the group's number alone.

Version 0.6 stored a title's 东三组 (East Group 3) as 三组. If both names were kept as books, the same money
could be counted twice.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal
from itertools import groupby

from generator.check.arithmetic.balances import flows_of, known_flows
from generator.check.figures import money
from generator.core.values.book_kinds import owner_identity, short_group_name
from generator.core.values.finding import Finding, Place
from generator.core.values.resource import Resource
from generator.subjects.finance.balances import Flow, Series


def unproved_whole_name(ledger: Resource, ledgers: Sequence[Resource]) -> Iterator[Finding]:
    """Yield an error for a new book that may be an earlier one, but does not open with that one's balance."""
    roles = [field.role for field in ledger.table.schema.book_fields]
    if ledger.is_held_back or roles[:1] != ["entity"]:
        return
    for flow in known_flows(ledger):
        if _short_book(flow.series) and (last := _unexplained_closing(flow.series, ledger, ledgers)):
            earlier, closed = last
            yield Finding.of(
                "book-doubt",
                Place(ledger.path, flow.opening_line),
                name=flow.series[0],
                opening=money(flow.opening),
                earlier=closed.series[0],
                closing=money(closed.closing),
                period=earlier.period.title,
            )


def _unexplained_closing(
    book: Series, ledger: Resource, ledgers: Sequence[Resource]
) -> tuple[Resource, Flow] | None:
    """Return the last balance under the short name of a new ``book``, unless some book has taken it over."""
    short_book = _short_book(book)
    until_now = (resource for resource in reversed(ledgers) if resource.period.end <= ledger.period.end)
    # For each whole name, the opening balance of the earliest period that has been seen so far.
    openings: dict[Series, Decimal] = {}
    for period, group in groupby(until_now, key=lambda resource: resource.period):
        is_earlier = period != ledger.period
        flows = []
        for file in group:
            if file.is_held_back:
                return None  # the unreadable file may explain the balance
            flows += [(file, flow) for flow in flows_of(file)]
        if is_earlier and any(flow.series == book for _file, flow in flows):
            return None
        for file, flow in flows:
            if _identity(flow.series) != short_book:
                continue
            if not is_earlier or not isinstance(flow, Flow) or not flow.closing:
                return None
            is_taken_over = flow.closing in (*openings.values(), sum(openings.values()))
            return None if is_taken_over else (file, flow)
        for _file, flow in flows:
            if flow.opening is not None and _short_book(flow.series) == short_book:
                openings[flow.series] = flow.opening
    return None


def _short_book(book: Series) -> Series:
    """Return the identity that a book would have under its group's number alone; () if it has no other."""
    short_name = short_group_name(book[0] or "")
    return _identity((short_name, *book[1:])) if short_name else ()


def _identity(book: Series) -> Series:
    return owner_identity(book[0] or ""), *book[1:]
