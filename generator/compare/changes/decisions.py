"""Finds changes that matter whatever their amount: to an election's result or counts, or to a rule."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from enum import StrEnum

from generator.check.elections.ballots import Ballots
from generator.compare.changes.meanings import (
    ClauseMoved,
    EnteredOffice,
    LeftOffice,
    Meaning,
    RulesReplaced,
)
from generator.compare.changes.rows.file_diff import TableChange
from generator.core.values.item import DisclosureItem


class Decision(StrEnum):
    """What the villagers decided."""

    ELECTION = "election"
    # Votes, ballots or voters changed, and no stated outcome did.
    TALLY = "tally"
    RULE = "rule"


def decision_of(
    item: DisclosureItem | None, tables: Sequence[TableChange], meanings: Sequence[Meaning]
) -> Decision | None:
    """Return the kind of decision that a change altered or withdrew, if any."""
    if item is None:
        return None
    if any(isinstance(meaning, LeftOffice | EnteredOffice) for meaning in meanings):
        return Decision.ELECTION
    if any(isinstance(meaning, ClauseMoved | RulesReplaced) for meaning in meanings):
        return Decision.RULE
    if item.layout == "election" and any(_changes_outcome(table, item) for table in tables):
        return Decision.ELECTION
    if item.layout == "election" and any(_changes_counts(table, item) for table in tables):
        return Decision.TALLY
    if item.cadence == "standing" and any(table.schema.is_rule_book for table in tables):
        return Decision.RULE
    return None


def _changes_outcome(table: TableChange, item: DisclosureItem) -> bool:
    """Return whether a stated outcome changed. Votes alone never say who won."""
    if not table.part:
        return item.schema.name_of("outcome") in set(_edited_fields(table))
    column = table.schema.name_of("outcome") or ""
    columns = table.difference.columns
    if columns.before and columns.after and column in (*columns.added, *columns.removed):
        return True
    outcomes = set(_edited_values(table, column))
    ballots = item.check(Ballots)
    return ballots.elected in outcomes if ballots and table.part == ballots.results else bool(outcomes)


def _changes_counts(table: TableChange, item: DisclosureItem) -> bool:
    counts = {field.name for field in item.all_fields if field.type == "integer"}
    return not counts.isdisjoint(_edited_fields(table))


def _edited_fields(table: TableChange) -> Iterator[str]:
    """Yield the names of the edited columns of a part, or of a document's edited top-level fields."""
    for _kind, row, changed in table.entered.by_line():
        if table.part:
            yield from (cell.column for cell in changed or table.difference.cells_of(row))
        else:
            yield row.cells[0]


def _edited_values(table: TableChange, column: str) -> Iterator[str]:
    for _kind, row, changed in table.entered.by_line():
        for cell in changed or table.difference.cells_of(row):
            if cell.column == column:
                yield from (cell.before, cell.after)
