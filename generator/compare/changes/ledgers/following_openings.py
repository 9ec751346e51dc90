"""Marks the opening balances of a ledger that only repeat what the book's earlier rows give.

A balance is "restated" if a row that only states an already published balance was added or removed. An edited
opening balance "agrees" if it now matches the earlier rows, as when February's closing balance was corrected
from 500 to 450 and March now opens with 450. Neither is a mistake of its own.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace
from decimal import Decimal
from itertools import chain

from generator.compare.changes.ledgers.brought_forward import BroughtForward
from generator.compare.changes.record_change import RecordChange
from generator.compare.changes.rows.balance_changes import BalanceChange
from generator.compare.changes.rows.file_diff import TableChange
from generator.compare.changes.rows.table_diff import RowAt
from generator.compare.changes.rows.text_table import are_readable, cell_number
from generator.compare.changes.village_state import RecordVersion, VillageState
from generator.core.values.table import ZERO


class FollowingOpenings:
    """Compares the opening balances in the files of one ``item`` with the balances brought forward."""

    def __init__(self, item: str, before: VillageState, after: VillageState) -> None:
        self._old_records = before.records
        self._before = BroughtForward(before, item)
        self._after = BroughtForward(after, item)

    def marked(self, change: RecordChange) -> RecordChange:
        """Return a change with its restated balances and its agreeing opening balances marked."""
        tables = (
            self._with_agreeing(change, self._with_restated(change, table)) for table in change.rows.tables
        )
        return replace(change, rows=replace(change.rows, tables=tuple(tables)))

    def _with_agreeing(self, change: RecordChange, table: TableChange) -> TableChange:
        effects = (replace(effect, agrees=self._agrees(change, effect)) for effect in table.entered.effects)
        return replace(table, entered=replace(table.entered, effects=tuple(effects)))

    def _agrees(self, change: RecordChange, effect: BalanceChange) -> bool:
        """Return whether an opening balance now equals the one brought forward, or changed by as much."""
        old = change.before
        new = change.after
        if old is None or new is None or not effect.opening or effect.is_new or effect.cell is None:
            return False
        # If a period was added or withdrawn, no correction of it reports the difference.
        if self._before.periods_before(old.period) != self._after.periods_before(new.period):
            return False
        # ``cell`` is the column and the line of the opening balance.
        book = self._after.book_at(new, effect.cell[1])
        brought = self._after.into_file(new, book.name) if book else None
        if book is None or brought is None:
            return False
        if book.opening in (None, brought):
            return True
        return self._before.into_file(old, book.name) == brought - effect.opening

    def _with_restated(self, change: RecordChange, table: TableChange) -> TableChange:
        """Return a table's change in which rows that only state a known balance are ``repeats``."""
        entered = table.entered
        # A row that restates another book, or the balance of another date, is paired as an edited row.
        labels = {*table.schema.ledger_columns.book, table.schema.name_of("date")}
        replaced = [row for row in entered.changed if {cell.column for cell in row.cells} <= labels]
        new_rows = (*entered.added, *(row.after for row in replaced))
        old_rows = (*entered.removed, *(row.before for row in replaced))
        old_files = (change.before, *map(self._old_records.get, change.sources))
        new = dict(_restated(new_rows, table, [change.after], self._after, self._before))
        old = dict(_restated(old_rows, table, old_files, self._before, self._after))
        openings = {("added", row.line): [new[row]] for row in entered.added if row in new}
        openings |= {("removed", row.line): [-old[row]] for row in entered.removed if row in old}
        for row in replaced:
            if row.before in old and row.after in new:
                openings["changed", row.after.line] = [-old[row.before], new[row.after]]
        effects = list(entered.effects)
        for opening in chain.from_iterable(openings.values()):
            effects = list(_without_opening(effects, opening))
        repeats = entered.repeats.union(openings)
        return replace(table, entered=replace(entered, repeats=repeats, effects=tuple(effects)))


def _restated(
    rows: Iterable[RowAt],
    table: TableChange,
    files: Iterable[RecordVersion | None],
    brought_forward: BroughtForward,
    other: BroughtForward,
) -> Iterator[tuple[RowAt, Decimal]]:
    """Yield each of ``rows`` that only brings a balance forward in one of ``files``, with that balance."""
    names = table.difference.columns.names
    column = table.schema.ledger_columns.balance
    if column not in names:
        return
    balances = ((row, row.cells[names.index(column)]) for row in rows)
    stating = {(row.line, cell_number(text)): row for row, text in balances if text and are_readable(text)}
    for version in filter(None, files if stating else ()):
        for book in brought_forward.books_in(version).values():
            if book.opening_row is None or book.opening is None:
                continue
            row = stating.get((book.opening_row.line, book.opening))
            if row is not None and brought_forward.only_repeats(version, book, other):
                yield row, book.opening


def _without_opening(effects: list[BalanceChange], opening: Decimal) -> Iterator[BalanceChange]:
    """Yield ``effects`` without the ``opening`` balance of one book that entered or left the file."""
    added_or_removed = (effect for effect in effects if effect.is_new or effect.is_gone)
    explaining = next((effect for effect in added_or_removed if effect.opening == opening), None)
    for effect in effects:
        if effect is not explaining:
            yield effect
        elif effect.closing != opening:
            yield BalanceChange(effect.series, effect.unit, ZERO, effect.closing - opening)
