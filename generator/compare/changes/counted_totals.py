"""Compares what counts as income and spending, which words.csv and the mappings decide.

words.csv assigns a village's own categories to standard ones, and a mapping in mappings.yaml says what a
file's columns mean. If a category is reassigned from income to loans, the total income falls although no
ledger was edited.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from decimal import Decimal

from generator.check.arithmetic.ledger_transfers import with_transfers
from generator.check.arithmetic.own_words import category_column, with_standard_words
from generator.check.arithmetic.table_totals import totals_of
from generator.compare.changes.amounts import amounts_at_lines
from generator.compare.changes.meanings import CountedTotals, TotalsChanged
from generator.compare.changes.record_change import Cause, RecordChange
from generator.compare.changes.village_state import RecordVersion, VillageState
from generator.core.values.resource import Package, Resource, WordLine
from generator.core.values.table import ZERO
from generator.read.formats.cells.units import money_factor
from generator.subjects.finance.balances import unit_of
from generator.subjects.finance.ledger_file import LedgerFile
from generator.subjects.finance.totals import SIDES, total_of


def with_totals(change: RecordChange, before: VillageState, after: VillageState) -> RecordChange:
    """Return a change with the totals before and after, if words.csv or a mapping altered them."""
    item = change.subject.item
    if (
        item is None
        or category_column(item)[1] is None
        or change.causes.isdisjoint((Cause.WORDS, Cause.MAPPING))
    ):
        return change
    if change.after is None or before.words is None or after.words is None:
        return change
    files = _period_files(change.after, after)
    if not files:
        return change
    new = _classified(files, after.words)
    # The later file with the earlier words separates the effect of the words from that of any edit.
    old = _classified(files, before.words)
    reclassified = _reclassified(old, new, {})
    edited = {line: amount for table in change.rows.tables for line, amount in amounts_at_lines(table)}
    amount = _reclassified(old, new, edited) if edited else reclassified
    if not reclassified and Cause.MAPPING not in change.causes:
        return change
    if change.before is not None and not (change.sources or change.successors):
        files = _period_files(change.before, before)
        if not files:
            return change
        old = _classified(files, before.words)
    was = _totals(old, before.words)
    now = _totals(new, after.words)
    is_same = (was.money_in, was.money_out) == (now.money_in, now.money_out)
    if unit_of(old) != unit_of(new) or (is_same and not reclassified):
        return change
    return replace(change, meanings=(*change.meanings, TotalsChanged(was, now, amount)))


def _period_files(version: RecordVersion, state: VillageState) -> list[Resource]:
    """Return a file, followed by the others of its period, which may hold the other halves of transfers."""
    resource = state.resource(version)
    if resource is None:
        return []
    records = state.of_item(version.subject.name)
    others = (record for record in records if record.period == version.period and record.path != version.path)
    return [resource, *filter(None, map(state.resource, others))]


def _classified(files: Sequence[Resource], words: Sequence[WordLine]) -> Resource:
    package = Package(files[0].village, tuple(files), (), (), words=tuple(words))
    return with_transfers(with_standard_words(package)).resources[0]


def _totals(resource: Resource, words: Sequence[WordLine] = ()) -> CountedTotals:
    totals = totals_of(LedgerFile(resource), words)
    factor = money_factor(unit_of(resource)) or ZERO
    income, expense = (factor * total_of(totals.owners, side) for side in SIDES)
    return CountedTotals(income, expense, is_classified=not totals.categories.unclassified)


def _reclassified(old: Resource, new: Resource, edited: Mapping[int, Decimal]) -> Decimal:
    """Return the money in yuan that counts in only one of two readings of the same file.

    A ledger's row counts once, so the amounts that ``edited`` has by line are left out.
    """
    if not new.item.is_ledger:
        was = _totals(old)
        now = _totals(new)
        return abs(was.money_in - now.money_in) + abs(was.money_out - now.money_out)
    old_entries, new_entries = (
        {(entry.row.index, entry.amount) for entry in LedgerFile(resource).counted(with_passing=False)}
        for resource in (old, new)
    )
    factor = money_factor(unit_of(new)) or ZERO
    moved = ZERO
    # These are the entries that count as income or spending in only one of the two.
    for index, amount in old_entries ^ new_entries:
        counted = edited.get(new.table.lines[index], ZERO)
        moved += max(ZERO, factor * abs(amount) - counted)
    return moved
