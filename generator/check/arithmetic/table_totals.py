"""Gives the totals of any money table: of a ledger's entries, or of a statement's lines."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal

from generator.check.arithmetic.balances import PeriodBalance, balance_check, flows_of
from generator.check.arithmetic.own_words import category_column, set_apart
from generator.check.arithmetic.stray_totals import entry_rows
from generator.core.values.item import DisclosureItem
from generator.core.values.resource import Resource, WordLine
from generator.core.values.table import ZERO
from generator.read.tables.standard_words import standard_word
from generator.subjects.finance.ledger_file import LedgerFile, kind_of
from generator.subjects.finance.rows import EntryKind
from generator.subjects.finance.totals import (
    SIDES,
    CategoryTotals,
    EntityTotals,
    TableTotals,
    added_up,
    total_of,
    without_passing,
)


def totals_of(file: LedgerFile, words: Sequence[WordLine] = ()) -> TableTotals:
    """Return a table's totals. ``words`` are the lines of words.csv, which classify a statement's lines."""
    resource = file.resource
    owners = _entity_totals(resource)
    categories = CategoryTotals(file)
    if ledger := resource.item.ledger:
        categories.add_lines(statement_lines(resource), set_apart(ledger))
        categories.unclassified = _unclassified_lines(resource, owners, ledger, words)
    if categories.passing:
        owners = tuple(without_passing(owner, categories.passing) for owner in owners)
    return TableTotals(owners, categories)


def statement_lines(resource: Resource) -> dict[tuple[str, str, str], Decimal]:
    """Return a statement's income and spending by side, entity and label; nothing for another table."""
    check = resource.item.check(PeriodBalance)
    table = resource.table
    if check is None or not check.kind:
        return {}
    sides = dict(zip((check.income, check.expense), SIDES, strict=True))
    kinds = table.column(check.kind)
    labels = table.column(check.label)
    amounts = table.amounts(check.amount)
    entities = table.values.get(table.schema.name_of("entity") or "", [""] * len(table))
    sums: dict[tuple[str, str, str], Decimal] = {}
    for row in entry_rows(resource.item, table):
        if kinds[row] in sides and amounts[row]:
            key = (sides[kinds[row]], entities[row], labels[row] or "")
            sums[key] = sums.get(key, ZERO) + amounts[row]
    return sums


def _unclassified_lines(
    statement: Resource, owners: Sequence[EntityTotals], ledger: DisclosureItem, words: Sequence[WordLine]
) -> dict[tuple[str, str], Decimal]:
    """Return a statement's money that has no standard category of ``ledger``, by side and label."""
    _name, column = category_column(statement.item)
    if column is None:
        return {}
    # The part of a total that no line explains stays under the empty label.
    sums = {(side, ""): total_of(owners, side) for side in SIDES}
    for (side, _entity, label), amount in statement_lines(statement).items():
        if label in ("", column.default):
            continue
        sums[side, ""] -= amount
        if kind_of(ledger, standard_word(ledger, column, label, side, words), side) is EntryKind.UNCLASSIFIED:
            sums[side, label] = sums.get((side, label), ZERO) + amount
    return {key: amount for key, amount in sums.items() if amount}


def _entity_totals(resource: Resource) -> tuple[EntityTotals, ...]:
    entity_name = resource.item.schema.name_of("entity")
    check = balance_check(resource.item)
    by = check.by if check else ()
    position = by.index(entity_name) if entity_name and entity_name in by else None
    parts: dict[str, list[EntityTotals]] = {}
    for flow in flows_of(resource):
        entity = str(flow.series[position]) if position is not None else ""
        totals = EntityTotals(entity, flow.opening, flow.income, flow.expense, flow.moved, flow.closing)
        parts.setdefault(entity, []).append(totals)
    return tuple(added_up(entity, accounts) for entity, accounts in parts.items())
