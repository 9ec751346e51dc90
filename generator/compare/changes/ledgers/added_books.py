"""Finds the files that add money to a period whose ledger already existed.

For example, March's bank account is published, and a file with March's cash is added later. See ``book_rows``
for "book".
"""

from __future__ import annotations

from dataclasses import replace

from generator.compare.changes.ledgers.book_rows import read_books
from generator.compare.changes.ledgers.brought_forward import BroughtForward
from generator.compare.changes.meanings import BookAdded
from generator.compare.changes.record_change import RecordChange
from generator.compare.changes.village_state import VillageState
from generator.core.values.table import ZERO
from generator.read.formats.cells.units import money_factor
from generator.subjects.finance.balances import unit_of


def with_added_books(change: RecordChange, before: VillageState, after: VillageState) -> RecordChange:
    """Return the change of a new ledger file, with its books if it alters a period's published figures."""
    version = change.after
    assert version is not None
    earlier = before.of_item(change.subject.name)
    remaining = {other.period for other in after.of_item(change.subject.name) if other is not version}
    if not any(other.period.overlaps(version.period) and other.period in remaining for other in earlier):
        return change
    edited = (record for record in before.records.values() if record.subject.name == change.subject.name)
    if any(record.period.overlaps(version.period) and before.resource(record) is None for record in edited):
        # The new file may only have the rows of a version that cannot be read.
        return change
    resource = after.resource(version)
    if resource is None or not (factor := money_factor(unit_of(resource))):
        return change
    old = BroughtForward(before, change.subject.name)
    new = BroughtForward(after, change.subject.name)
    meanings = []
    for book in read_books({change.key: resource}).values():
        money_in = factor * sum((row.net for row in book.entries if row.net > 0), ZERO)
        money_out = factor * sum((-row.net for row in book.entries if row.net < 0), ZERO)
        is_known = old.continues(version.period, book.name) or new.only_repeats(version, book, old)
        # The balance of a known book was already published, in an earlier period or another part of this one.
        amount = money_in + money_out if is_known else factor * book.worth
        closing = None if book.closing is None else factor * book.closing
        if amount:
            meanings.append(BookAdded(tuple(book.name), amount, money_in, money_out, closing))
    return replace(change, meanings=tuple(meanings))
