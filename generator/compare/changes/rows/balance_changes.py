"""Computes a money table's opening and closing balances, and finds the cells that are derived.

A *series* is a group of rows with a balance of its own, such as one account of a ledger.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal

from generator.check.arithmetic.balances import PeriodBalance, RunningBalance
from generator.compare.changes.rows.text_table import ZERO, TextTable, cell_number
from generator.core.values.item import DisclosureItem
from generator.core.values.running_balance import computed_balances, implied_opening

Series = tuple[str, ...]


@dataclass(frozen=True, slots=True)
class BalanceChange:
    """The change in the opening and closing balance of one series, such as an account."""

    # The series' label, or "" if there is only one series or the label would name a person.
    series: str
    unit: str
    opening: Decimal
    closing: Decimal
    # Whether the series appears only in the later version, or only in the earlier one.
    is_new: bool = field(default=False, compare=False)
    is_gone: bool = field(default=False, compare=False)
    # The column and line that give the opening balance in the later version.
    cell: tuple[str, int] | None = field(default=None, compare=False)
    # Whether the opening balance counts as edited by hand, because no earlier period explains its change.
    is_typed: bool = field(default=False, compare=False)
    # The old and the new closing balance, if both versions give the opening balance and the label says
    # whose balance it is.
    closings: tuple[Decimal, Decimal] | None = field(default=None, compare=False)
    # Whether the book's earlier rows give the new opening balance, or changed by as much.
    agrees: bool = field(default=False, compare=False)


@dataclass(frozen=True, slots=True)
class BalanceSummary:
    """The opening and closing balance of each series (such as an account) in one version of a table."""

    # A series is absent if the file gives no opening balance. Its closing balance is then counted from zero.
    opening: Mapping[Series, Decimal]
    closing: Mapping[Series, Decimal]
    # The column and line of each balance that follows from other cells, such as a correct running balance.
    following: frozenset[tuple[str, int]]
    unit: str = ""
    # For each column that names a series, whether its values are public.
    shown: tuple[bool, ...] = field(default=())
    # The column and line of each opening balance.
    stated: Mapping[Series, tuple[str, int]] = field(default_factory=dict)

    def explains(self, column: str, line: int) -> bool:
        """Return whether the balance in this cell can be derived from other cells."""
        return (column, line) in self.following


def summarise_balances(table: TextTable, names: Sequence[str], item: DisclosureItem) -> BalanceSummary | None:
    """Return the balances of each series in ``table``, whose columns are called ``names``.

    Returns None if the item has no balance check, or this version lacks a needed column or its totals.
    """
    if ledger := item.check(RunningBalance):
        return _ledger(table, names, item, ledger.by)
    if check := item.check(PeriodBalance):
        return _summary(table, names, item, check) if check.kind else _statement(table, names, item, check.by)
    return None


def effects_of(old: BalanceSummary, new: BalanceSummary) -> tuple[BalanceChange, ...]:
    """Return the change of each series whose opening or closing balance differs."""
    effects = []
    for series in dict.fromkeys((*old.closing, *new.closing)):
        opening = new.opening.get(series, ZERO) - old.opening.get(series, ZERO)
        closing = new.closing.get(series, ZERO) - old.closing.get(series, ZERO)
        if any(series in version.closing and series not in version.opening for version in (old, new)):
            # If either version has no opening balance, only income minus expenses can be compared.
            closing -= opening
            opening = ZERO
        if opening or closing:
            label = [part for part, is_shown in zip(series, new.shown, strict=True) if is_shown]
            is_new = series not in old.closing
            is_gone = series not in new.closing
            cell = new.stated.get(series)
            effect = BalanceChange(
                series=" ".join(label),
                unit=new.unit,
                opening=opening,
                closing=closing,
                is_new=is_new,
                is_gone=is_gone,
                cell=cell,
            )
            is_named = all(new.shown) and (any(label) or len(new.closing) == 1)
            is_stated = all(series in summary.opening and series in summary.closing for summary in (old, new))
            if is_named and is_stated:
                effect = replace(effect, closings=(old.closing[series], new.closing[series]))
            effects.append(effect)
    return tuple(effects)


# A table of entries, each with income, expense and a running balance.
def _ledger(
    table: TextTable, names: Sequence[str], item: DisclosureItem, by: Series
) -> BalanceSummary | None:
    roles = [item.schema.name_of(role) for role in ("income", "expense", "balance")]
    indexes = _places(names, (*by, *roles))
    if indexes is None:
        return None
    income, expense, balance = indexes[len(by) :]
    rows_by_series: dict[Series, list[tuple[Sequence[str], int]]] = {}
    for row, line in zip(table.rows(), table.lines, strict=True):
        series = tuple(row[index] for index in indexes[: len(by)])
        rows_by_series.setdefault(series, []).append((row, line))

    column = item.schema.ledger_columns.balance
    opening: dict[Series, Decimal] = {}
    closing: dict[Series, Decimal] = {}
    following = set()
    cells = {}
    for series, rows in rows_by_series.items():
        lines = [line for _row, line in rows]
        net_amounts = [cell_number(row[income]) - cell_number(row[expense]) for row, _line in rows]
        stated = [cell_number(row[balance]) if row[balance] else None for row, _line in rows]
        computed = computed_balances(net_amounts, stated, ZERO)
        for line, written, expected in zip(lines, stated, computed, strict=True):
            if line == lines[0] or written in (None, expected):
                following.add((column, line))
        if (implied := implied_opening(net_amounts, stated)) is not None:
            opening[series] = implied
            cells[series] = column, next(line for row, line in rows if row[balance])
        last = computed[-1] if stated[-1] is None else stated[-1]
        closing[series] = ZERO if last is None else last
    return replace(_balance_summary(item, by, column, opening, closing, following), stated=cells)


# A table in which each row has its own opening balance, income, expense and closing balance.
def _statement(
    table: TextTable, names: Sequence[str], item: DisclosureItem, by: Series
) -> BalanceSummary | None:
    roles = [item.schema.name_of(role) for role in ("opening", "income", "expense", "closing")]
    indexes = _places(names, (*by, *roles))
    if indexes is None:
        return None
    opening: dict[Series, Decimal] = {}
    closing: dict[Series, Decimal] = {}
    following = set()
    cells = {}
    for row, line in zip(table.rows(), table.lines, strict=True):
        series = tuple(row[index] for index in indexes[: len(by)])
        start, income, expense, end = (cell_number(row[index]) for index in indexes[len(by) :])
        if row[indexes[len(by)]]:
            opening[series] = opening.get(series, ZERO) + start
            cells[series] = str(roles[0]), line
        end = end if row[indexes[-1]] else start + income - expense
        closing[series] = closing.get(series, ZERO) + end
        following.add((str(roles[0]), line))
        if start + income - expense == end:
            following.add((str(roles[3]), line))
    return replace(_balance_summary(item, by, str(roles[3]), opening, closing, following), stated=cells)


# A table with one amount column, in which another column (``check.kind``) says what each row is.
def _summary(
    table: TextTable, names: Sequence[str], item: DisclosureItem, check: PeriodBalance
) -> BalanceSummary | None:
    by = check.by
    indexes = _places(names, (*by, check.kind, check.label, check.amount))
    if indexes is None:
        return None
    sums: dict[str, dict[Series, Decimal]] = {check.opening: {}, check.closing: {}}
    for row in table.rows():
        kind, label, amount = (row[index] for index in indexes[len(by) :])
        if label == check.total and kind in sums:
            if not amount:
                return None  # The file leaves this total empty, to be computed from the other rows.
            sums[kind][tuple(row[index] for index in indexes[: len(by)])] = cell_number(amount)
    opening, closing = sums[check.opening], sums[check.closing]
    return _balance_summary(item, by, check.amount, opening, closing, set())


def _balance_summary(
    item: DisclosureItem,
    by: Series,
    column: str,
    opening: Mapping[Series, Decimal],
    closing: Mapping[Series, Decimal],
    following: set[tuple[str, int]],
) -> BalanceSummary:
    shown = tuple(not item.schema.field_named(name).privacy for name in by)
    unit = item.schema.field_named(column).unit
    return BalanceSummary(opening, closing, frozenset(following), unit, shown)


def _places(names: Sequence[str], wanted: Sequence[str | None]) -> list[int] | None:
    """Return the positions of the ``wanted`` columns, or None if one is missing."""
    positions = {name: index for index, name in enumerate(names)}
    indexes = [positions[name] for name in wanted if name in positions]
    return indexes if len(indexes) == len(wanted) else None
