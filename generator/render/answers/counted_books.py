"""Chooses the tables that a village's yearly sums count: its ledgers, or statements that cover more.

A ledger lists single entries, and a statement has only the sums of a period. For example, a quarter's
statement is counted instead of the ledgers if only two of its three months have one.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from generator.check.arithmetic.balances import RunningBalance
from generator.check.arithmetic.own_words import set_apart
from generator.core.values.item import DisclosureItem
from generator.core.values.resource import Resource
from generator.read.formats.cells.units import money_factor
from generator.render.answers.remarks.caveats import entities_of
from generator.render.answers.time_spans import STATEMENTS, counted_once, files_of, months_of
from generator.render.data.item_coverage import coverage_of, item_coverage
from generator.render.data.ledger_summary import LedgerSummary, as_ledger
from generator.render.data.village_data import VillageData
from generator.subjects.finance.balances import unit_of
from generator.subjects.finance.coverage import Coverage


def keeps_village_money(item: DisclosureItem) -> bool:
    """Return whether an item is a ledger of the village's own books, rather than of one fund or scheme."""
    return item.has_check(RunningBalance) and bool(item.schema.name_of("entity"))


def counted_books(village_data: VillageData, ledger: str) -> Coverage:
    """Return the coverage of the item ``ledger`` and the statements together. No day is counted twice."""
    return village_data.once(_counted_books, ledger)


def _counted_books(village_data: VillageData, ledger: str) -> Coverage:
    ledgers = money_tables(village_data, ledger)
    statements = money_tables(village_data, STATEMENTS)
    stated = counted_once(
        [statement for statement in statements if _covers_more(village_data, statement, ledgers)]
    )
    rest = [
        resource
        for resource in ledgers
        if not any(resource.period.overlaps(other.period) for other in stated)
    ]
    return coverage_of(
        village_data, ledger or STATEMENTS, sorted(stated + rest, key=lambda resource: resource.period)
    )


def money_tables(village_data: VillageData, item: str) -> list[Resource]:
    """Return an item's public tables of money, including those that are held back."""
    tables = []
    for table in village_data.items.get(item, ()):
        is_listed = table.is_held_back or table.path in village_data.summaries
        if is_listed and not table.item.is_private and money_factor(unit_of(table)):
            tables.append(table)
    return tables


def _covers_more(village_data: VillageData, statement: Resource, ledgers: Sequence[Resource]) -> bool:
    """Return whether a statement has all that the ledgers of its days have, and a month that they lack."""
    year = statement.period.end.year
    if not statement.item.ledger and any(ledger.period.end.year == year for ledger in ledgers):
        return False
    within = [ledger for ledger in ledgers if ledger.period.overlaps(statement.period)]
    if not within:
        return True
    empty = item_coverage(village_data, within[0].item.name).empty_months(year)
    if statement.period.months <= months_of(resource.period for resource in within) | empty:
        return False
    if statement.is_held_back or not village_data.is_whole(statement):
        return False
    named = entities_of(files_of(village_data, statement))
    return not named or named >= entities_of(within)


def counted_summaries(village_data: VillageData, tables: Iterable[Resource]) -> tuple[LedgerSummary, ...]:
    """Return the summaries of published tables, with the lines of a statement as categories."""
    apart = village_data.once(_categories_set_apart)
    return tuple(as_ledger(village_data.summaries[table.path], apart) for table in tables)


def _categories_set_apart(village_data: VillageData) -> set[str]:
    # In a county's old schemas a statement has no ledger, so its summary has not set these categories apart.
    items = village_data.config.catalogue.latest()
    return {name for item in items if item.category_rules.natures for name in set_apart(item)}
