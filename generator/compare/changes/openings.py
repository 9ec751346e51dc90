"""Separates opening balances that were edited from those that only carry an earlier change forward."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from itertools import groupby
from typing import NamedTuple

from generator.compare.changes.rows.balance_changes import BalanceChange
from generator.compare.changes.rows.file_diff import FileChanges, effects_in, is_entered
from generator.compare.changes.rows.manual_changes import with_typed_openings
from generator.core.values.table import ZERO
from generator.read.formats.cells.units import money_factor
from generator.read.record_path import RecordPath

_MOST_COMBINED = 10
# A file's slug, and the label of a balance in that file.
_Series = tuple[str, str]
# The key for books that were paired across files, whose slugs and labels a later file need not share.
_ANY_SERIES = ("*", "*")


class BalanceStep(NamedTuple):
    """The changed ``rows`` of a record. ``when`` orders the steps of several comparisons.

    ``may_follow`` is false if the step is a change even when no row was edited.
    """

    subject: RecordPath
    rows: FileChanges
    may_follow: bool
    is_by_book: bool = False
    when: tuple[float, date] = (0, date.min)


@dataclass(slots=True)
class Explained:
    """A step's ``rows`` with the edited opening balances marked, and by how many yuan those changed.

    ``followers`` are the indexes of the steps that carried this step's change forward.
    """

    rows: FileChanges
    opened: Decimal = ZERO
    only_follows: bool = False
    followers: list[int] = field(default_factory=list)


class _Move(NamedTuple):
    """The amount by which the step at index ``cause`` changed a closing balance, beyond what it carried."""

    when: tuple[float, date]
    cause: int
    amount: Decimal


def explain_openings(steps: Sequence[BalanceStep]) -> list[Explained]:
    """Return a result for each of ``steps``. Those of one record must be passed oldest first.

    An opening balance was carried forward if it changed by the same amount as earlier periods had changed
    until then, whether in the same step or in an earlier one.
    """
    results = [Explained(step.rows) for step in steps]
    items: dict[tuple[str, str], list[int]] = {}
    for index, step in enumerate(steps):
        if effects_in(step.rows):
            items.setdefault((step.subject.village, step.subject.name), []).append(index)
    for indexes in items.values():
        _explain_item(steps, indexes, results)
    return results


def _explain_item(steps: Sequence[BalanceStep], indexes: Iterable[int], results: list[Explained]) -> None:
    def period_of(index: int) -> str:
        return steps[index].subject.stem.partition("--")[0]

    moves: defaultdict[_Series, list[_Move]] = defaultdict(list)
    for _period, of_period in groupby(sorted(indexes, key=period_of), period_of):
        unused = defaultdict(list, {series: sorted(earlier) for series, earlier in moves.items()})
        edited = _EditedOpenings()
        for index in of_period:
            step = steps[index]
            effects = effects_in(step.rows)
            taken = [_carried_moves(unused, step, effect) for effect in effects]
            carried = [sum((move.amount for move in run), ZERO) for run in taken]
            for cause in {move.cause for run in taken for move in run}:
                results[cause].followers.append(index)
            results[index] = edited.explain(step, list(zip(effects, carried, strict=True)))
            for effect, amount in zip(effects, carried, strict=True):
                if effect.closing != amount and not results[index].only_follows:
                    series = _ANY_SERIES if step.is_by_book else (step.subject.slug, effect.series)
                    moves[series].append(_Move(step.when, index, effect.closing - amount))


def _carried_moves(
    unused: defaultdict[_Series, list[_Move]], step: BalanceStep, effect: BalanceChange
) -> list[_Move]:
    candidates = [(step.subject.slug, effect.series), _ANY_SERIES]
    if step.is_by_book:
        candidates += unused
    runs = (_take_moves(unused[series], effect.opening, step.when) for series in candidates)
    return next(filter(None, runs), [])


def _take_moves(unused: list[_Move], opening: Decimal, when: tuple[float, date]) -> list[_Move]:
    """Remove from ``unused`` and return the balance changes up to ``when`` that add up to ``opening``.

    Usually all of them are needed. But a clerk may have carried only some corrections forward so far, so
    subsets of the last ``_MOST_COMBINED`` changes are tried too. The result is empty if none matches.
    """
    earlier = [move for move in unused if opening and move.when <= when]
    by_sum: dict[Decimal, list[_Move]] = {ZERO: []}
    for move in earlier[-_MOST_COMBINED:]:
        by_sum = {total + move.amount: [*moves, move] for total, moves in by_sum.items()} | by_sum
    taken = by_sum.get(opening, earlier if sum(move.amount for move in earlier) == opening else [])
    for move in taken:
        unused.remove(move)
    return taken


class _EditedOpenings:
    """Adds up the edited opening balances of one period. Money that moves between two books counts once."""

    def __init__(self) -> None:
        self._unmatched: dict[tuple[tuple[float, date], Decimal], _Series] = {}

    def explain(self, step: BalanceStep, carried: Sequence[tuple[BalanceChange, Decimal]]) -> Explained:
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
        only_follows = step.may_follow and is_passed_on and not (is_edited or is_entered(rows))
        # A book that takes the place of another one has that book's balance, which counts once.
        return Explained(rows, unexplained - min(into_new_series, out_of_old_series), only_follows)

    def _is_other_half(self, step: BalanceStep, balance: BalanceChange, moved: Decimal) -> bool:
        series = (step.subject.path, balance.series)
        if self._unmatched.get((step.when, -moved), series) != series:
            del self._unmatched[step.when, -moved]
            return True
        self._unmatched[step.when, moved] = series
        return False
