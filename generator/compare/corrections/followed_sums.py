"""Marks the statements that agreed with their ledgers in the publications before and after a change.

Such a change only repeats the ledgers, even if no edited row adds up to it, as after a new mapping.

A "statement" is a summary table whose figures add up the entries of ledgers. ``changes.repeated_sums``
handles the usual case, in which the edited rows do add up to the change.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from generator.check.arithmetic.cross_table import CrossTotal
from generator.compare.changes.rows.table_diff import TableDiff
from generator.compare.corrections.correction_kinds import Correction, CorrectionKind
from generator.compare.corrections.followers import line_of
from generator.compare.corrections.shown_amounts import ShownAmounts

# A set of cells, each given as column name and line number.
_Cells = set[tuple[str, int]]


def with_followed_sums(corrections: Sequence[Correction], amounts: ShownAmounts) -> Iterator[Correction]:
    """Yield ``corrections``, setting ``follows`` on those that only update a statement's ledger totals.

    That is the case if every changed cell agreed with the ledgers both before and after the change.
    """
    for correction in corrections:
        item = correction.subject.item
        before = correction.before
        after = correction.after
        sources = {rule.item for rule in item.rules(CrossTotal)} if item else ()
        if (
            not (item and sources and before and after and correction.changes.tables)
            or correction.kind != CorrectionKind.CHANGED
            or correction.chain.only_follows
        ):
            yield correction
            continue
        causes = tuple(
            cause.path
            for cause in corrections
            if cause.subject.name in sources
            and cause.subject.period.start <= correction.subject.period.end
            and before.line < line_of(cause) <= line_of(correction)
        )
        cells = [amounts.following_cells(item, version) for version in (before, after) if causes]
        follows = cells and all(
            _changes_only(table.difference, *cells) for table in correction.changes.tables
        )
        if follows:
            yield correction.as_follower_of(causes)
        else:
            yield correction


def _changes_only(difference: TableDiff, old: _Cells, new: _Cells) -> bool:
    """Return whether every difference is within the cells ``old`` and ``new`` of the two versions."""
    if difference.columns.is_changed:
        return False
    if not {row.line for row in difference.removed} <= {line for _column, line in old}:
        return False
    if not {row.line for row in difference.added} <= {line for _column, line in new}:
        return False
    return all(
        (cell.column, row.before.line) in old and (cell.column, row.after.line) in new
        for row in difference.changed
        for cell in row.cells
    )
