"""Decides which reconciliation marks are still valid for the current ledger.

A mark is the public record that one month agreed with the bank. It contains no data from the bank: only a
digest of the month's ledger rows, and the rows of other months that the reconciliation relied on.
"""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from typing import NamedTuple

from generator.check.bank_marks.bank_ledger import bank_ledger
from generator.check.bank_marks.lines import MoneyLine
from generator.check.cross_checks.village_books import LEDGER, Books, months_between
from generator.read.registers.marks_file import Mark, read_marks


class Reconciled(NamedTuple):
    """What a ledger's page says about its reconciliation with the bank.

    ``day`` is the date of the latest reconciliation. ``entities`` are the names of the reconciled books, or
    empty if all were. ``explained`` counts the transactions that were explained instead of matched.
    """

    day: date
    entities: tuple[str, ...]
    explained: int = 0


def line_name(line: MoneyLine) -> str:
    """Return the date and amount by which a reconciliation mark refers to a row of another month."""
    return f"{line.day}({line.amount:+,.2f})"


def standing_marks(books: Books) -> Iterator[Mark]:
    """Yield each reconciliation mark whose month is unchanged, as are all earlier reconciled months.

    The rows of other months that the reconciliation relied on must also still be in the ledger.
    """
    marks = read_marks(books.package.marks)
    if not marks:
        return
    for entity, months in books.once(bank_ledger).items():
        names = None
        for period, month in months.items():
            mark = marks.get((period.text, entity))
            if mark is None:
                continue
            if not month.has_digest(mark.digest):
                # A difference in this month carries over into all later months, so their marks are void too.
                break
            # ``mark.later`` lists the ``line_name`` of each row of another month that the mark relies on.
            if mark.later and names is None:
                names = {line_name(line) for other in months.values() for line in other.lines}
            if set(mark.later.split()) <= (names or set()):
                yield mark


def reconciled_pages(books: Books) -> dict[str, Reconciled]:
    """Return the reconciliation status of each ledger file, by path. ``books`` must not be masked.

    A file is left out unless at least one of its accounting entities is reconciled for all its months.
    """
    marks = {(mark.month, mark.entity): mark for mark in standing_marks(books)}
    if not marks:
        return {}
    pages = {}
    for resource in books.resources(LEDGER):
        periods = list(months_between(resource.period.start, resource.period.end))
        entities = {
            entity: month.name
            for entity, months in books.once(bank_ledger).items()
            for month in map(months.get, periods)
            if month and resource.path in month.paths
        }
        marked = [entity for entity in entities if all((period.text, entity) in marks for period in periods)]
        if not marked:
            continue
        page_marks = [marks[period.text, entity] for period in periods for entity in marked]
        names = tuple(entities[entity] for entity in marked) if len(marked) < len(entities) else ()
        explained = sum(mark.explained or 0 for mark in page_marks)
        pages[resource.path] = Reconciled(max(mark.day for mark in page_marks), names, explained)
    return pages
