"""Separates opening balances that were edited from those that only carry an earlier change forward.

For example, an expense in March is raised by 50 yuan, so March closes 50 lower. That change of a closing
balance is a "move". If April's opening balance also falls by 50, it "carries" the move and is not counted
again. A "run" is the list of moves that add up to one such change. See ``rows.balance_changes`` for "series".
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from decimal import Decimal
from itertools import groupby
from typing import NamedTuple

from generator.compare.changes.money_steps import Explained, MoneyStep, When, adding_up_to, unlisted_shifts
from generator.compare.changes.rows.balance_changes import BalanceChange
from generator.compare.changes.rows.file_diff import TableChange, effects_in
from generator.compare.changes.rows.manual_changes import with_typed_openings
from generator.compare.changes.rows.row_updates import has_own_edits
from generator.core.values.table import ZERO
from generator.read.formats.cells.units import money_factor

# A file's slug, and the label of a balance in that file.
_Series = tuple[str, str]
# The key for books that were paired across files, whose slugs and labels a later file need not share.
_ANY_SERIES = ("*", "*")


class _Move(NamedTuple):
    """The amount by which the step at index ``cause`` changed a closing balance, beyond what it carried."""

    when: When
    cause: int
    amount: Decimal


def explain_openings(steps: Sequence[MoneyStep]) -> list[Explained]:
    """Return a result for each of ``steps``. Those of one record must be passed oldest first.

    An opening balance was carried forward if it changed by the same amount as earlier files had changed
    until then, whether in the same step or in an earlier one.
    """
    results = [Explained(step.rows) for step in steps]
    items: dict[tuple[str, str], list[int]] = {}
    for index, step in enumerate(steps):
        has_repeats = any(table.entered.repeats for table in step.rows.tables)
        if effects_in(step.rows) or has_repeats or any(unlisted_shifts(step)):
            items.setdefault((step.subject.village, step.subject.name), []).append(index)
    for indexes in items.values():
        _explain_item(steps, indexes, results)
    return results


def _explain_item(steps: Sequence[MoneyStep], indexes: Iterable[int], results: list[Explained]) -> None:
    def period_of(index: int) -> str:
        # A stem such as "2026-03--book-cash" has the period before the "--".
        return steps[index].subject.stem.partition("--")[0]

    def step_order(index: int) -> tuple[str, When, bool, str]:
        # A later part of a period carries the balance of the parts before it, so it must come after them.
        step = steps[index]
        agrees = any(effect.agrees for effect in effects_in(step.rows))
        return period_of(index), step.order, agrees, step.subject.slug if agrees else ""

    moves = _Moves()
    for _period, of_period in groupby(sorted(indexes, key=step_order), period_of):
        moves.start_period()
        edited = _EditedOpenings()
        for index in of_period:
            step = steps[index]
            effects = effects_in(step.rows)
            runs = [moves.take(step, effect) for effect in effects]
            carried = [
                (effect, _carried(step, effect, run)) for effect, run in zip(effects, runs, strict=True)
            ]
            result = edited.explain(step, carried)
            result.causes = sorted({move.cause for run in runs for move in run})
            results[index] = result
            for cause in result.causes:
                results[cause].followers.append(index)
            if not result.only_follows:
                moves.add(index, step, carried)


def _carried(step: MoneyStep, effect: BalanceChange, run: Sequence[_Move]) -> Decimal:
    # A single comparison may not include the correction that an agreeing balance follows.
    is_carried = bool(run) or (effect.agrees and step.when is None)
    return effect.opening if is_carried else ZERO


class _Moves:
    """The changes of closing balances in one item, which later opening balances may carry forward."""

    def __init__(self) -> None:
        self._by_series: defaultdict[_Series, list[_Move]] = defaultdict(list)
        self._unused: defaultdict[_Series, list[_Move]] = defaultdict(list)
        self._of_any_book: list[tuple[str, _Move]] = []
        # By path, the moves that a file has carried forward already.
        self._taken: defaultdict[str, set[_Move]] = defaultdict(set)

    def start_period(self) -> None:
        """Make all moves available again, because each later period carries them once."""
        self._unused = defaultdict(list, {series: sorted(moves) for series, moves in self._by_series.items()})

    def add(self, index: int, step: MoneyStep, carried: Iterable[tuple[BalanceChange, Decimal]]) -> None:
        """Record what the step at ``index`` changed, beyond what it ``carried``."""
        for effect, amount in carried:
            if effect.closing != amount:
                series = _ANY_SERIES if step.is_by_book else (step.subject.slug, effect.series)
                move = _Move(step.order, index, effect.closing - amount)
                self._by_series[series].append(move)
                self._of_any_book.append((step.subject.path, move))
        for amount in _unlisted_moves(step):
            self._of_any_book.append((step.subject.path, _Move(step.order, index, amount)))

    def take(self, step: MoneyStep, effect: BalanceChange) -> list[_Move]:
        """Return the moves that add up to the change of an opening balance; empty if none do."""
        run = self._of_same_series(step, effect)
        path = step.subject.path
        if effect.agrees and not run:
            # The book itself gives this balance, so the files and their labels do not matter.
            others = (move for source, move in self._of_any_book if source != path)
            unused = sorted(move for move in others if move not in self._taken[path])
            run = _take_moves(unused, effect.opening, step.order)
        self._taken[path].update(run)
        return run

    def _of_same_series(self, step: MoneyStep, effect: BalanceChange) -> list[_Move]:
        candidates = [(step.subject.slug, effect.series), _ANY_SERIES]
        if step.is_by_book:
            candidates += self._unused
        for series in candidates:
            if run := _take_moves(self._unused[series], effect.opening, step.order):
                return run
        return []


def _unlisted_moves(step: MoneyStep) -> Iterator[Decimal]:
    """Yield by how much an added or withdrawn file changed each of its books."""
    by_book: defaultdict[tuple[str, ...], Decimal] = defaultdict(Decimal)
    for shift in unlisted_shifts(step):
        by_book[shift.book] += shift.amount
    return filter(None, by_book.values())


def _take_moves(unused: list[_Move], opening: Decimal, when: When) -> list[_Move]:
    """Remove from ``unused`` and return the balance changes up to ``when`` that add up to ``opening``.

    Usually all of them are needed, but a clerk may have carried only some corrections forward so far. The
    result is empty if none matches.
    """
    earlier = [move for move in unused if opening and move.when <= when]
    taken = [earlier[index] for index in adding_up_to(opening, [move.amount for move in earlier])]
    for move in taken:
        unused.remove(move)
    return taken


class _EditedOpenings:
    """Adds up the edited opening balances of one period. Money that moves between two books counts once."""

    def __init__(self) -> None:
        self._unmatched: dict[tuple[When, Decimal], _Series] = {}

    def explain(self, step: MoneyStep, carried: Sequence[tuple[BalanceChange, Decimal]]) -> Explained:
        """Return the result of a step. ``carried`` pairs each balance with what earlier periods explain."""
        unexplained = ZERO
        into_new_series = ZERO
        out_of_old_series = ZERO
        is_edited = False
        typed = set()
        for balance, earlier in carried:
            if not balance.opening:
                continue
            moved = (money_factor(balance.unit) or ZERO) * (balance.opening - earlier)
            is_edited = is_edited or bool(moved)
            if not (earlier or balance.is_new):
                typed.add(balance.series)
            if self._is_other_half(step, balance, moved):
                continue
            unexplained += abs(moved)
            if balance.is_new:
                into_new_series += abs(moved)
            if balance.is_gone:
                out_of_old_series += abs(moved)
        tables = tuple(
            replace(table, entered=with_typed_openings(table.entered, table.difference, typed))
            for table in step.rows.tables
        )
        rows = replace(step.rows, tables=tables)
        is_passed_on = all(balance.opening == balance.closing for balance, _earlier in carried)
        # The rows of a statement give its opening balance, and are counted themselves.
        if any(map(_has_edited_opening_rows, tables)):
            return Explained(rows)
        only_follows = step.may_follow and is_passed_on and not (is_edited or has_own_edits(rows))
        # A book that takes the place of another one has that book's balance, which counts once.
        return Explained(rows, unexplained - min(into_new_series, out_of_old_series), only_follows)

    def _is_other_half(self, step: MoneyStep, balance: BalanceChange, moved: Decimal) -> bool:
        """Return whether another book's opening balance changed by the opposite amount in the same step."""
        series = (step.subject.path, balance.series)
        # True if the opposite amount is waiting, and belongs to a different book.
        if self._unmatched.get((step.order, -moved), series) != series:
            del self._unmatched[step.order, -moved]
            return True
        self._unmatched[step.order, moved] = series
        return False


def _has_edited_opening_rows(table: TableChange) -> bool:
    check = table.entered.statement
    if check is None:
        return False
    kind = table.difference.columns.names.index(check.kind)
    rows = (row for row in table.entered.changed if row.after.cells[kind] == check.opening)
    return any(cell.column == check.amount for row in rows for cell in row.cells)
