"""Marks the figures of a statement that changed by exactly as much as the entries which they add up.

The proof is arithmetic, so it needs neither the publication log nor standard categories.

A "statement" is a summary table, such as a quarter's income and spending by category. If a road repair in the
ledger is corrected by 50 yuan, and the statement's repairs and total then change by 50, there is only one
mistake. A "shift" is what one edit did to a balance (see ``money_steps``).
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from decimal import Decimal
from typing import NamedTuple

from generator.check.arithmetic.balances import PeriodBalance
from generator.check.arithmetic.cross_table import CrossTotal
from generator.compare.changes.money_steps import (
    Explained,
    MoneyStep,
    Shift,
    adding_up_to,
    edited_shifts,
    netted,
    unlisted_shifts,
)
from generator.compare.changes.rows.file_diff import TableChange, effects_in
from generator.compare.changes.rows.table_diff import RowAt
from generator.compare.changes.rows.text_table import ZERO, are_readable, cell_number
from generator.core.values.table import OF_WHICH
from generator.read.formats.cells.units import money_factor

_FLOWS = ("income", "expense")
# With more shifts than this, those of one category are added up first.
_MOST_APART = 10


class _Source(NamedTuple):
    """A shift that the step at index ``cause`` made, within the statement's period or before it."""

    cause: int
    shift: Shift
    is_earlier: bool


class _Figure(NamedTuple):
    """The change of one figure in yuan, with the sign of its effect on the balance.

    ``side`` is "income", "expense", "opening" or "closing", or "" if the statement has no such rows. A figure
    ``is_entry`` unless other rows repeat or add up its money.
    """

    side: str
    amount: Decimal
    is_entry: bool = False


def explain_sums(steps: Sequence[MoneyStep], results: Sequence[Explained]) -> None:
    """Update the ``results`` of the statements among ``steps``."""
    statements = [index for index, step in enumerate(steps) if _is_edited_statement(step)]
    statements.sort(key=lambda index: (steps[index].subject.period, steps[index].order))
    # By statement, the sources that its earlier versions have repeated already.
    repeated: dict[str, list[_Source]] = {}
    for index in statements:
        step = steps[index]
        used = repeated.setdefault(step.subject.path, [])
        sources = list(_sources(step, steps, results))
        for source in used:
            if source in sources:
                sources.remove(source)
        if sources:
            used += _Statement(results[index], sources).explain()


def _is_edited_statement(step: MoneyStep) -> bool:
    item = step.subject.item
    if item is None or not step.may_follow or not item.has_check(CrossTotal):
        return False
    return len(step.rows.tables) == 1 and not step.rows.tables[0].difference.columns.is_changed


def _sources(
    statement: MoneyStep, steps: Sequence[MoneyStep], results: Sequence[Explained]
) -> Iterator[_Source]:
    """Yield what changed, since a statement was published, in the records that it adds up or continues."""
    subject = statement.subject
    assert subject.item is not None
    summed = {rule.item for rule in subject.item.rules(CrossTotal)}
    for index, step in enumerate(steps):
        other = step.subject
        is_in_time = statement.since_line < step.order[0] and step.order <= statement.order
        if other.item is None or other.village != subject.village or not is_in_time:
            continue
        # The commit that adds a record corrects nothing.
        if any(not table.difference.columns.before for table in step.rows.tables):
            continue
        is_earlier = other.period.end < subject.period.start
        if other.name in summed and other.period.start <= subject.period.end:
            shifts = [*edited_shifts(step.rows), *unlisted_shifts(step), *_opening_shifts(results[index])]
        elif other.name == subject.name and is_earlier:
            shifts = list(_own_shifts(results[index]))
        else:
            continue
        if len(shifts) > _MOST_APART:
            shifts = netted(shifts)
        yield from (_Source(index, shift, is_earlier) for shift in shifts)


def _opening_shifts(ledger: Explained) -> Iterator[Shift]:
    if not ledger.opened:
        return
    for effect in effects_in(ledger.rows):
        if effect.opening:
            yield Shift("opening", (money_factor(effect.unit) or ZERO) * effect.opening)


def _own_shifts(statement: Explained) -> Iterator[Shift]:
    """Yield the changes of a statement that repeat nothing, and that the next statement opens with."""
    for table in statement.rows.tables:
        for place, figures in _changed_figures(table):
            if place not in table.entered.repeats:
                balance_figures = (figure for figure in figures or () if figure.side in (*_FLOWS, "opening"))
                yield from (Shift(figure.side, figure.amount) for figure in balance_figures)


class _Statement:
    """Matches the changed figures of one version of a statement with ``sources``."""

    def __init__(self, result: Explained, sources: Sequence[_Source]) -> None:
        self._result = result
        self._sources = sources
        # One edit of a ledger explains only one of the statement's entries.
        self._spent: set[int] = set()
        self._matched: set[int] = set()

    def explain(self) -> list[_Source]:
        """Update the result, and return the sources that the statement repeats."""
        result = self._result
        [table] = result.rows.tables
        rows = list(_changed_figures(table))
        repeats = {place for place, figures in rows if figures and all(map(self._matches, figures))}
        openings = [
            _Figure("opening", (money_factor(effect.unit) or ZERO) * effect.opening)
            for effect in table.entered.effects
            if effect.opening
        ]
        if result.opened and all(map(self._matches, openings)):
            result.opened = ZERO
        entered = replace(table.entered, repeats=frozenset(repeats))
        result.rows = replace(result.rows, tables=(replace(table, entered=entered),))
        if repeats and len(repeats) == len(rows) and not result.opened:
            result.only_follows = True
            result.causes = sorted({self._sources[index].cause for index in self._matched})
        return [self._sources[index] for index in self._matched]

    def _matches(self, figure: _Figure) -> bool:
        candidates = [index for index, source in enumerate(self._sources) if _may_change(source, figure)]
        if figure.is_entry:
            candidates = [index for index in candidates if index not in self._spent]
        for group in self._groups(candidates):
            amounts = [self._sources[index].shift.amount for index in group]
            taken = adding_up_to(figure.amount, amounts)
            # A figure that is not known to be income or expense may have either sign.
            if not (taken or figure.side):
                taken = adding_up_to(-figure.amount, amounts)
            if taken:
                self._matched.update(group[position] for position in taken)
                if figure.is_entry:
                    self._spent.update(group[position] for position in taken)
                return True
        return False

    def _groups(self, candidates: list[int]) -> list[list[int]]:
        """Return the ``candidates`` together and, if they are many, by category, by book and by both."""
        if len(candidates) <= _MOST_APART:
            return [candidates]
        groups: dict[object, list[int]] = {(): candidates}
        for index in candidates:
            shift = self._sources[index].shift
            owner = shift.book[:1]
            for key in ((shift.category,), (shift.book,), (owner,), (owner, shift.category)):
                groups.setdefault(key, []).append(index)
        return list(groups.values())


def _may_change(source: _Source, figure: _Figure) -> bool:
    if figure.side in _FLOWS:
        return source.shift.side == figure.side and not source.is_earlier
    if figure.side == "opening":
        return source.is_earlier or source.shift.side == "opening"
    return True


def _changed_figures(table: TableChange) -> Iterator[tuple[tuple[str, int], list[_Figure] | None]]:
    """Yield the place of each edited row with its changed figures; None if anything else in it changed."""
    entered = table.entered
    check = entered.statement
    for row in entered.added:
        yield ("added", row.line), _whole_row(row, table, 1)
    for row in entered.removed:
        yield ("removed", row.line), _whole_row(row, table, -1)
    factors = _money_factors(table)
    for change in entered.changed:
        place = "changed", change.after.line
        others = {cell.column for cell in change.cells} - factors.keys()
        if check is not None and others == {check.label}:
            # The only entry of a category moved to another one.
            yield place, [*_whole_row(change.before, table, -1), *_whole_row(change.after, table, 1)]
        elif others or not all(are_readable(cell.before, cell.after) for cell in change.cells):
            yield place, None
        else:
            amounts = (
                factors[cell.column] * (cell_number(cell.after) - cell_number(cell.before))
                for cell in change.cells
            )
            yield place, [_figure(change.after, table, amount) for amount in amounts]


def _whole_row(row: RowAt, table: TableChange, sign: int) -> list[_Figure]:
    factors = _money_factors(table)
    cells = (cell for cell in table.difference.cells_of(row) if cell.column in factors)
    amounts = (sign * factors[cell.column] * cell_number(cell.after) for cell in cells)
    return [_figure(row, table, amount) for amount in amounts if amount]


def _money_factors(table: TableChange) -> dict[str, Decimal]:
    return {field.name: factor for field in table.schema.fields if (factor := money_factor(field.unit))}


def _figure(row: RowAt, table: TableChange, amount: Decimal) -> _Figure:
    check = table.entered.statement
    if check is None:
        return _Figure("", amount)
    cells = dict(zip(table.difference.columns.names, row.cells, strict=True))
    side = _sides(check).get(cells[check.kind], "")
    label = cells[check.label]
    is_entry = side in _FLOWS and label != check.total and not label.startswith(OF_WHICH)
    return _Figure(side, -amount if side == "expense" else amount, is_entry)


def _sides(check: PeriodBalance) -> dict[str, str]:
    return {
        check.opening: "opening",
        check.income: "income",
        check.expense: "expense",
        check.closing: "closing",
    }
