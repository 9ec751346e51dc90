"""Separates edits made by a person from the resulting changes to balances and totals.

For example, a clerk corrects one expense, and the ten running balances below it change too. The expense is
the manual change, and the ten balances are only counted, in ``followed``. A "statement" is a summary table
whose rows are opening balances, income, expenses, closing balances and their totals.
"""

from __future__ import annotations

from collections.abc import Container, Iterator
from dataclasses import dataclass, replace
from decimal import Decimal
from operator import itemgetter
from typing import NamedTuple

from generator.check.arithmetic.balances import PeriodBalance
from generator.check.arithmetic.totals import Total
from generator.compare.changes.rows.balance_changes import (
    BalanceChange,
    BalanceSummary,
    effects_of,
    summarise_balances,
)
from generator.compare.changes.rows.running_numbers import step_between
from generator.compare.changes.rows.table_diff import CellChange, RowAt, RowChange, TableDiff
from generator.compare.changes.rows.text_table import ZERO, TextTable, are_readable, cell_number
from generator.core.values.item import DisclosureItem, TableSchema
from generator.core.values.table import OF_WHICH
from generator.read.formats.cells.units import money_factor
from generator.read.tables.standard_words import standard_word
from generator.subjects.finance.ledger_file import kind_of
from generator.subjects.finance.rows import EntryKind

MONEY_ROLES = ("income", "expense", "amount")
_AMOUNT_ROLES = (*MONEY_ROLES, "opening", "balance", "closing")


class AmountChange(NamedTuple):
    """The change of a money column: ``net`` is the change of its sum, ``moved`` the gross change."""

    column: str
    unit: str
    net: Decimal
    moved: Decimal
    # The change includes a transfer, a loan or the like, so it is not the change of income or spending.
    is_mixed: bool = False


@dataclass(frozen=True, slots=True)
class ManualChanges:
    """The rows and cells that a person changed, and their effect on amounts and balances."""

    added: tuple[RowAt, ...]
    removed: tuple[RowAt, ...]
    changed: tuple[RowChange, ...]
    # The change of each money column.
    moves: tuple[AmountChange, ...] = ()
    # The change of each account's balances.
    effects: tuple[BalanceChange, ...] = ()
    # The number of derived cells that changed as a result. They are not listed.
    followed: int = 0
    # The changed row numbers, and the voucher numbers that shifted with them. ``changed`` omits both.
    renumbered: tuple[CellChange, ...] = ()
    # The number of changed amounts that are not numbers, and so are not included in any sum.
    unreadable: int = 0
    # For a financial statement, the check that says which rows are income, expenses, balances and totals.
    statement: PeriodBalance | None = None
    # The kind and line, as in ``by_line``, of each row that only repeats a figure of other rows.
    repeats: frozenset[tuple[str, int]] = frozenset()

    def counted(self, difference: TableDiff) -> ManualChanges:
        """Return these changes without the rows of a statement that would count the same money twice.

        These are the balances, totals and "of which" rows that were added or removed along with ordinary
        rows.
        """
        if (check := self.statement) is None:
            return self
        names = difference.columns.names
        kind = names.index(check.kind)
        label = names.index(check.label)
        side = itemgetter(kind, *(names.index(name) for name in check.by if name in names))

        def entries(rows: tuple[RowAt, ...]) -> tuple[RowAt, ...]:
            flows = [row for row in rows if row.cells[kind] in (check.income, check.expense)]
            flows = [row for row in flows if not row.cells[label].startswith(OF_WHICH)]
            totals = {(side(row.cells), check.total) for row in flows if row.cells[label] != check.total}
            return tuple(row for row in flows if (side(row.cells), row.cells[label]) not in totals) or rows

        return replace(self, added=entries(self.added), removed=entries(self.removed))

    def own(self, difference: TableDiff) -> ManualChanges:
        """Return the rows whose money counts towards the amount of a correction.

        These are the ``counted`` rows without the ``repeats``. A statement's closing balances and "of which"
        rows count only if no other amount changed.
        """
        counted = self.counted(difference)
        changed = counted.changed
        if (check := self.statement) is not None:
            kind = difference.columns.names.index(check.kind)
            label = difference.columns.names.index(check.label)
            entries = tuple(
                row
                for row in changed
                if row.after.cells[kind] != check.closing and not row.after.cells[label].startswith(OF_WHICH)
            )
            has_amounts = any(cell.column == check.amount for row in entries for cell in row.cells)
            if has_amounts or counted.added or counted.removed:
                changed = entries
        if not self.repeats:
            return replace(counted, changed=changed)
        added = tuple(row for row in counted.added if ("added", row.line) not in self.repeats)
        removed = tuple(row for row in counted.removed if ("removed", row.line) not in self.repeats)
        changed = tuple(row for row in changed if ("changed", row.after.line) not in self.repeats)
        return replace(counted, added=added, removed=removed, changed=changed)

    def by_line(self) -> list[tuple[str, RowAt, tuple[CellChange, ...]]]:
        """Return each row with what became of it ("removed", "changed", "added") and its changed cells."""
        rows: list[tuple[str, RowAt, tuple[CellChange, ...]]] = [("removed", row, ()) for row in self.removed]
        rows += (("changed", row.after, row.cells) for row in self.changed)
        rows += (("added", row, ()) for row in self.added)
        return sorted(rows, key=lambda entry: entry[1].line)

    def __bool__(self) -> bool:
        return bool(self.added or self.removed or self.changed or self.renumbered)


def find_manual_changes(
    difference: TableDiff,
    before: TextTable,
    after: TextTable,
    schema: TableSchema,
    item: DisclosureItem | None,
) -> ManualChanges:
    """Return the manual part of ``difference``; the checks of ``item`` say which cells are derived."""
    manual = _without_new_numbers(difference, schema)
    amounts = {field.name for field in schema.fields if field.is_numeric and field.role in _AMOUNT_ROLES}
    unreadable = sum(
        cell.column in amounts and not are_readable(cell.before, cell.after)
        for rows in (difference.added, difference.removed, difference.changed)
        for row in rows
        for cell in difference.cells_of(row)
    )
    if item is not None and item.check_names and schema is item.schema:
        old = summarise_balances(before, difference.columns.before, item)
        new = summarise_balances(after, difference.columns.after, item)
        if old is not None and new is not None:
            manual = _without_balances(manual, new)
            manual = replace(manual, effects=() if unreadable else effects_of(old, new))
            manual = replace(manual, repeats=_lone_balances(manual, old, new))
        if total := item.check(Total):
            manual = _without_totals(manual, difference, total)
        if (check := item.check(PeriodBalance)) and {check.kind, check.label} <= {*difference.columns.names}:
            manual = replace(manual, statement=check)
    return with_amounts(replace(manual, unreadable=unreadable), difference, schema, item)


def with_amounts(
    manual: ManualChanges, difference: TableDiff, schema: TableSchema, item: DisclosureItem | None
) -> ManualChanges:
    """Return ``manual`` with the change of each money column."""
    mixed = set(_mixed_columns(manual, difference, item)) if item and item.is_ledger else set()
    moves = (
        change._replace(is_mixed=change.column in mixed)
        for change in amount_changes(manual, difference, schema)
    )
    return replace(manual, moves=tuple(moves))


def _mixed_columns(manual: ManualChanges, difference: TableDiff, ledger: DisclosureItem) -> Iterator[str]:
    """Yield the column of each edited amount whose stated category does not show it to be earned or spent."""
    schema = ledger.schema
    name = schema.name_of("category")
    if name is None or name not in difference.columns.names:
        return
    field = schema.field_named(name)
    position = difference.columns.names.index(name)
    rows: list[RowAt | RowChange] = [*manual.added, *manual.removed, *manual.changed]
    for row in rows:
        versions = [row] if isinstance(row, RowAt) else [row.before, row.after]
        words = {version.cells[position] for version in versions} - {"", field.default}
        for column, was, now in _money_cells(row, difference, schema):
            side = schema.field_named(column).role
            kinds = {kind_of(ledger, standard_word(ledger, field, word, side, ()), side) for word in words}
            if was != now and kinds - {EntryKind.STANDARD}:
                yield column


def with_typed_openings(
    manual: ManualChanges, difference: TableDiff, series: Container[str]
) -> ManualChanges:
    """Return ``manual`` with the opening balances of ``series`` marked as edited, not carried forward."""
    effects = []
    for effect in manual.effects:
        is_typed = effect.series in series and effect.cell
        effects.append(replace(effect, is_typed=True) if is_typed else effect)
    typed = {effect.cell for effect in effects if effect.is_typed}
    if not typed:
        return manual
    wanted = typed | {(cell.column, row.after.line) for row in manual.changed for cell in row.cells}
    rows = (
        replace(row, cells=tuple(cell for cell in row.cells if (cell.column, row.after.line) in wanted))
        for row in difference.changed
    )
    return replace(manual, changed=tuple(row for row in rows if row.cells), effects=tuple(effects))


def weight_of(row: RowAt | RowChange, difference: TableDiff, schema: TableSchema) -> Decimal:
    """Return the largest absolute change among a row's money cells, in yuan."""
    factors = {field.name: money_factor(field.unit) or ZERO for field in schema.fields}
    cells = _money_cells(row, difference, schema)
    return max((abs(now - was) * factors[name] for name, was, now in cells), default=ZERO)


def largest_of(edits: ManualChanges, difference: TableDiff, schema: TableSchema) -> list[RowAt | RowChange]:
    """Return the manually changed rows, largest amount first, ties in order of line."""
    rows: list[RowAt | RowChange] = [*edits.changed, *edits.added, *edits.removed]
    return sorted(rows, key=lambda row: (-weight_of(row, difference, schema), _line(row)))


def _line(row: RowAt | RowChange) -> int:
    return row.line if isinstance(row, RowAt) else row.after.line


def _without_new_numbers(difference: TableDiff, schema: TableSchema) -> ManualChanges:
    """Separate renumbering from real edits: changed row numbers, and voucher numbers shifted equally."""
    changed: list[RowChange] = []
    renumbered: list[CellChange] = []
    for row in difference.changed:
        numbers = [cell for cell in row.cells if cell.column in difference.key]
        if numbers and (step := step_between(numbers[0].before, numbers[0].after)):
            vouchers = (cell for cell in row.cells if cell.column == schema.name_of("voucher"))
            numbers += [cell for cell in vouchers if step_between(cell.before, cell.after) == step]
        renumbered += numbers
        if cells := tuple(cell for cell in row.cells if cell not in numbers):
            changed.append(RowChange(row.before, row.after, cells))
    return ManualChanges(difference.added, difference.removed, tuple(changed), renumbered=tuple(renumbered))


def _without_balances(manual: ManualChanges, new: BalanceSummary) -> ManualChanges:
    """Return ``manual`` without the changes to derived balances, which ``followed`` counts instead.

    A balance is derived from the rows above or the previous period. A change involving a non-number is kept.
    """
    changed = []
    followed = 0
    for row in manual.changed:
        cells = [
            cell
            for cell in row.cells
            if not (new.explains(cell.column, row.after.line) and are_readable(cell.before, cell.after))
        ]
        followed += len(row.cells) - len(cells)
        if cells:
            changed.append(replace(row, cells=tuple(cells)))
    return replace(manual, changed=tuple(changed), followed=manual.followed + followed)


def _lone_balances(
    manual: ManualChanges, old: BalanceSummary, new: BalanceSummary
) -> frozenset[tuple[str, int]]:
    """Return the rows whose only edit is a book's first stated balance, changed to match edited entries.

    No earlier balance in the file derives such a balance, but it implies the same opening as before.
    """
    cells = {cell for series, cell in new.stated.items() if old.opening.get(series) == new.opening[series]}
    return frozenset(
        ("changed", row.after.line)
        for row in manual.changed
        if all((cell.column, row.after.line) in cells for cell in row.cells)
    )


def _without_totals(manual: ManualChanges, difference: TableDiff, check: Total) -> ManualChanges:
    """Return ``manual`` without the changed amounts of total rows, provided that another row changed too."""
    names = difference.columns.names
    if check.label not in names:
        return manual
    position = names.index(check.label)
    totals = [row for row in manual.changed if row.after.cells[position] == check.total]
    others = [row for row in manual.changed if row.after.cells[position] != check.total]
    if not totals or not (others or manual.added or manual.removed):
        return manual
    changed = list(others)
    followed = 0
    for row in totals:
        cells: list[CellChange] = [cell for cell in row.cells if cell.column not in check.of]
        followed += len(row.cells) - len(cells)
        if cells:
            changed.append(replace(row, cells=tuple(cells)))
    changed.sort(key=lambda row: row.after.line)
    return replace(manual, changed=tuple(changed), followed=manual.followed + followed)


def amount_changes(
    manual: ManualChanges, difference: TableDiff, schema: TableSchema
) -> Iterator[AmountChange]:
    """Yield the net and gross change of each edited money column.

    For a financial statement, changes are grouped by the kind of row, such as income or expense.
    """
    manual = manual.counted(difference)
    names = difference.columns.names
    steps: dict[str, dict[str, list[Decimal]]] = {field.name: {} for field in schema.fields}
    for rows, sign in ((manual.added, 1), (manual.changed, 1), (manual.removed, -1)):
        for row in rows:
            cells = row.cells if isinstance(row, RowAt) else row.after.cells
            kind = cells[names.index(check.kind)] if (check := manual.statement) else ""
            is_known = check and kind in (check.opening, check.income, check.expense, check.closing)
            for name, was, now in _money_cells(row, difference, schema):
                steps[name].setdefault(kind if is_known else name, []).append(sign * (now - was))
    for field in schema.fields:
        for name, amounts in steps[field.name].items():
            if any(amounts):
                yield AmountChange(name, field.unit, sum(amounts, ZERO), sum(map(abs, amounts), ZERO))


def _money_cells(
    row: RowAt | RowChange, difference: TableDiff, schema: TableSchema
) -> Iterator[tuple[str, Decimal, Decimal]]:
    """Yield (column, old, new) for each readable money cell. For an added or removed row, old is zero."""
    money = [field.name for field in schema.fields if field.is_numeric and field.role in MONEY_ROLES]
    for cell in difference.cells_of(row):
        if cell.column in money and are_readable(cell.before, cell.after):
            yield cell.column, cell_number(cell.before), cell_number(cell.after)
