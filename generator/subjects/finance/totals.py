"""Adds up the entries of a ledger, and defines what each total includes.

"Passing" money is neither earned nor spent, such as a loan. The mappings called ``passing`` have its sums by
side, owner and category, where a side is "income" or "expense". An owner is also called an entity.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Container, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from operator import attrgetter
from typing import NamedTuple

from generator.core.values.item import DisclosureItem
from generator.core.values.nature import Nature
from generator.core.values.table import ZERO, known_sum
from generator.subjects.finance.ledger_file import LedgerFile, kind_of
from generator.subjects.finance.rows import EntryKind, LedgerEntry

_MOVEMENTS = ("income", "expense", "moved", "passed_in", "passed_out")
SIDES = ("income", "expense")


@dataclass(frozen=True, slots=True)
class EntityTotals:
    """The totals of one accounting entity: opening + ``change`` = closing.

    ``moved`` is net transfers. Money that is neither income nor expense, such as a loan, is in ``passed_in``
    or ``passed_out``. The balances are None if that of one account is unknown.
    """

    entity: str
    opening: Decimal | None
    income: Decimal
    expense: Decimal
    moved: Decimal
    closing: Decimal | None
    passed_in: Decimal = ZERO
    passed_out: Decimal = ZERO

    @property
    def money_in(self) -> Decimal:
        """Return all that came in, including loans, but without the village's own transfers."""
        return self.income + self.passed_in

    @property
    def money_out(self) -> Decimal:
        """Return all that went out, including repayments, but without the village's own transfers."""
        return self.expense + self.passed_out

    @property
    def change(self) -> Decimal:
        """Return all that came in, less all that went out."""
        return self.money_in - self.money_out + self.moved


def added_up(entity: str, parts: Sequence[EntityTotals], factor: Decimal | int = 1) -> EntityTotals:
    """Return the sum of ``parts`` of one period, times ``factor``."""
    opening = known_sum((part.opening for part in parts), factor)
    closing = known_sum((part.closing for part in parts), factor)
    movements = {name: factor * sum((getattr(part, name) for part in parts), ZERO) for name in _MOVEMENTS}
    return EntityTotals(entity, opening=opening, closing=closing, **movements)


def without_passing(totals: EntityTotals, passing: Mapping[tuple[str, str, str], Decimal]) -> EntityTotals:
    """Return ``totals`` with exactly the money in ``passing`` left out of income and expense."""
    came, went = _passing_sums(totals, passing)
    return replace(
        totals,
        income=totals.money_in - came,
        expense=totals.money_out - went,
        passed_in=came,
        passed_out=went,
    )


def _passing_sums(
    totals: EntityTotals, passing: Mapping[tuple[str, str, str], Decimal]
) -> tuple[Decimal, Decimal]:
    """Return the money in ``passing`` that came in and that went out for the entity of ``totals``."""
    sums = dict.fromkeys(SIDES, ZERO)
    for (side, entity, _category), amount in passing.items():
        # A ledger that keeps no balance by entity has one total, without a name.
        if totals.entity in ("", entity):
            sums[side] += amount
    return sums["income"], sums["expense"]


def total_of(owners: Iterable[EntityTotals], figure: str) -> Decimal:
    """Return the sum of one ``figure`` of ``EntityTotals``, such as "income" or "money_in"."""
    return sum(map(attrgetter(figure), owners), ZERO)


def with_all_money(
    ledger: DisclosureItem, owners: Iterable[EntityTotals], passing: Mapping[tuple[str, str, str], Decimal]
) -> tuple[tuple[EntityTotals, ...], dict[tuple[str, str, str], Decimal]]:
    """Return totals whose two sides are money in and money out, and the ``passing`` money that joined them.

    A statement also lists its internal transfers as passing money. Those become moved money, as in a ledger.
    """
    joined = {
        key: amount for key, amount in passing.items() if kind_of(ledger, key[2], key[0]) is EntryKind.PASSING
    }
    transfers = {key: amount for key, amount in passing.items() if key not in joined}
    neutral = []
    for owner in owners:
        came, went = _passing_sums(owner, transfers)
        income = owner.money_in - came
        expense = owner.money_out - went
        moved = owner.moved + came - went
        neutral.append(EntityTotals(owner.entity, owner.opening, income, expense, moved, owner.closing))
    return tuple(neutral), joined


def moved_away(
    ledger: DisclosureItem, owners: Iterable[EntityTotals], passing: Mapping[tuple[str, str, str], Decimal]
) -> Decimal:
    """Return the net money that left the books but is still the village's: invested, or in other accounts."""
    away = -total_of(owners, "moved")
    for (side, _owner, category), amount in passing.items():
        if ledger.category_rules.natures.get(category) is Nature.INVESTED:
            away += -amount if side == "income" else amount
    return away


class CategoryTotals:
    """The sums of one file's entries, in its unit. A reversal is subtracted under its own category.

    Each entry is in either ``counted`` or ``passing``, and a transfer is in neither.
    """

    def __init__(self, file: LedgerFile) -> None:
        self._ledger = file.resource.item.ledger or file.resource.item
        # Income and expense by side, owner, category as filed, and category as written.
        self.counted: dict[tuple[str, str, str, str], Decimal] = {}
        # The money that is neither earned nor spent, by side, owner and standard category.
        self.passing: dict[tuple[str, str, str], Decimal] = {}
        # The part of ``counted`` that may not be earned or spent, by side and the village's word, if any.
        self.unclassified: dict[tuple[str, str], Decimal] = {}
        # The numbers of entries in ``counted`` and in ``passing``, by side.
        self.counts: Counter[str] = Counter()
        self.passing_counts: Counter[str] = Counter()
        self._add_entries(file.entries)
        if file.needs_categories:
            self._add_unclassified([entry for entry in file.entries if entry.kind is EntryKind.UNCLASSIFIED])

    def add_lines(self, lines: Mapping[tuple[str, str, str], Decimal], apart: Container[str]) -> None:
        """Add a statement's sums by side, owner and label. Those with a label in ``apart`` are passing."""
        for (side, owner, label), amount in lines.items():
            if label in apart or kind_of(self._ledger, label, side) is EntryKind.PASSING:
                self.passing[side, owner, label] = amount
            else:
                self.counted[side, owner, label, label] = amount

    def _add_entries(self, entries: Sequence[LedgerEntry]) -> None:
        for entry in entries:
            side = "income" if entry.is_income else "expense"
            filed = (side, entry.owner, entry.filed_as)
            if entry.kind is EntryKind.PASSING:
                self.passing[filed] = self.passing.get(filed, ZERO) + entry.amount
                self.passing_counts[side] += 1
            else:
                written = (*filed, entry.written_category)
                self.counted[written] = self.counted.get(written, ZERO) + entry.amount
                self.counts[side] += 1

    def _add_unclassified(self, entries: Sequence[LedgerEntry]) -> None:
        for side in SIDES:
            for entry in entries:
                if entry.is_income == (side == "income"):
                    key = (side, entry.custom_category)
                    self.unclassified[key] = self.unclassified.get(key, ZERO) + entry.amount


class TableTotals(NamedTuple):
    """The totals of one ledger or statement, in its unit."""

    owners: tuple[EntityTotals, ...]
    categories: CategoryTotals
