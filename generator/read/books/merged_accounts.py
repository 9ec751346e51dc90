"""Notes a published ledger that is shown in another book than the one that its file names.

Versions up to 0.8 ignored a line such as "Account: Cash", and let an account with a new name continue an
earlier one. Such a ledger keeps its books until it is edited.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from typing import Any

from generator.core.language import _
from generator.core.values.finding import Finding, Place
from generator.core.values.resource import Resource
from generator.core.values.table import Table
from generator.read.grids.rows.shared_books import book_rows
from generator.read.tables.row_doubts import NOTE


def ignored_labels(table: Table, as_published: Table) -> frozenset[frozenset[str]]:
    """Return for each book the names and numbers that only today's reading, ``table``, has."""
    ignored = as_published.unstated - table.unstated
    columns = [name for name in table.schema.ledger_columns.book if name in ignored]
    if not columns:
        return frozenset()
    digits = [number.digits for number in table.book_numbers]
    return frozenset(frozenset((*names, *digits)) for names in table.keys(columns))


def with_checked_labels(
    ledger: Resource, earlier: Collection[tuple[Any, ...]], labelled: set[frozenset[str]]
) -> Resource:
    """Return ``ledger`` with a note if its ignored labels name more new books than it is shown with.

    A stated balance settles the question. ``labelled`` collects the labels that stand for one of the
    ``earlier`` books.
    """
    labels = ledger.filing.ignored_labels - labelled
    new_labels = [label for label in labels if not any(map(label.issubset, earlier))]
    books = set(ledger.table.keys(ledger.table.schema.ledger_columns.book))
    states_balance = any(row.is_opening or row.balance is not None for row in book_rows(ledger.table))
    if len(new_labels) > len(books.difference(earlier)) and not states_balance:
        return with_merge_note(ledger)
    labelled.update(labels)
    return ledger


def with_merge_note(ledger: Resource) -> Resource:
    """Return ``ledger`` with the note, which it has already if its books were matched before."""
    note = Finding.of(
        NOTE,
        Place(ledger.path),
        problem=_("The file names an owner or account that is counted here as part of another"),
        answer=_("If it is a book of its own, add its “Opening balance” as a row"),
    )
    return ledger if note in ledger.findings else replace(ledger, findings=(*ledger.findings, note))
