"""Distinguishes an update from a correction, in tables that are kept up to date row by row.

In such a table, rows are added and make progress: a question gets its answer, or a project is finished. That
is an *update*, because nothing that was published turns out to have been wrong.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable
from decimal import Decimal, InvalidOperation

from generator.check.arithmetic.number_rules import Budget
from generator.compare.changes.rows.file_diff import FileChanges, TableChange
from generator.compare.changes.rows.table_diff import CellChange
from generator.core.values.item import DisclosureItem, TableSchema
from generator.core.values.receipt import ROLE, receipt_entries

_LAYOUTS = ("register", "project", "roster")
# These checks make a row affect other rows or periods, so a table with any of them cannot be updated row by
# row.
_WHOLE_TABLE_CHECKS = frozenset(
    {"running_balance", "period_balance", "continuity", "total", "of_which", "cross_total"}
)


def is_kept_by_row(item: DisclosureItem) -> bool:
    """Return whether an item is a public table whose rows are independent of each other.

    It must be a register, a table of projects or a roster, have a primary key, and not be filed per event.
    """
    return (
        item.layout in _LAYOUTS
        and item.cadence != "event"
        and bool(item.schema.primary_key)
        and not (item.is_document or item.is_private or item.schemes)
        and _WHOLE_TABLE_CHECKS.isdisjoint(item.check_names)
    )


def status_columns(item: DisclosureItem) -> frozenset[str]:
    """Return the columns that hold a row's current status, such as a project's stage."""
    by_role = (field.name for field in item.schema.fields if field.role in ("stage", "answer"))
    return frozenset((*by_role, *(item.things.now if item.things else ())))


def are_updates(item: DisclosureItem, cells: Iterable[CellChange]) -> bool:
    """Return whether the changes to one row only fill empty cells, report progress or add receipts."""
    changes = {cell.column: cell for cell in cells}
    # ``things.done`` is the column that says how much has been done so far, such as a project's payments.
    paid = changes.get(item.things.done) if item.things else None
    moving = set(status_columns(item))
    if paid is not None and has_grown(paid):
        moving |= {paid.column, item.schema.name_of("balance") or ""}
    for name, cell in changes.items():
        is_progress = name in moving and bool(cell.after)
        if cell.before and not is_progress and not adds_receipts(item.schema, cell):
            return False
    return True


def progress_columns(item: DisclosureItem | None) -> list[str]:
    """Return the columns of a plan that say how much has been carried out; none for other items."""
    if item is None or item.layout != "statement":
        return []
    return [rule.actual for rule in item.rules(Budget)]


def are_progress(item: DisclosureItem | None, cells: Collection[CellChange]) -> bool:
    """Return whether the changes to a plan's row fill in or raise its progress and overwrite nothing else."""
    columns = progress_columns(item)
    if not any(cell.column in columns for cell in cells):
        return False
    overwritten = (cell for cell in cells if cell.before)
    return all(cell.column in columns and has_grown(cell) for cell in overwritten)


def only_reports_progress(item: DisclosureItem | None, changes: FileChanges) -> bool:
    """Return whether all changes to a file are a plan's progress."""
    differences = [table.difference for table in changes.tables]
    if any(
        difference.added or difference.removed or difference.columns.is_changed for difference in differences
    ):
        return False
    return bool(differences) and all(
        are_progress(item, row.cells) for difference in differences for row in difference.changed
    )


def adds_receipts(schema: TableSchema, cell: CellChange) -> bool:
    """Return whether a change adds receipts to a cell, and keeps all existing receipts and captions."""
    before, after = (set(receipt_entries(text)) - {""} for text in (cell.before, cell.after))
    # ``ROLE`` is the role of the column of receipts, and ``<`` tests for a proper subset.
    return cell.column == schema.name_of(ROLE) and before < after


def only_adds_receipts(changes: FileChanges) -> bool:
    """Return whether the only change to a file is added receipts, perhaps in a new receipts column."""
    for table in changes.tables:
        rows = table.difference
        if rows.added or rows.removed or rows.is_reordered:
            return False
        if _changes_other_columns(table):
            return False
        if not all(adds_receipts(table.schema, cell) for row in rows.changed for cell in row.cells):
            return False
    return bool(changes.tables)


def _changes_other_columns(table: TableChange) -> bool:
    """Return whether the columns changed in any way other than by a new column for receipts."""
    columns = table.difference.columns
    return bool(columns.removed or columns.renamed or set(columns.added) - {table.schema.name_of(ROLE)})


def has_own_edits(changes: FileChanges) -> bool:
    """Return whether anything was changed by hand, other than repeated figures and added receipts.

    A file that could not be compared counts as changed by hand.
    """
    return changes.refusal is not None or any(map(_has_own_edits, changes.tables))


def _has_own_edits(table: TableChange) -> bool:
    entered = table.entered
    if _changes_other_columns(table):
        return True
    # A repeated row that was inserted renumbers those below it.
    if entered.renumbered and not entered.repeats:
        return True
    for kind, row, cells in entered.by_line():
        if (kind, row.line) in entered.repeats:
            continue
        if not cells or not all(adds_receipts(table.schema, cell) for cell in cells):
            return True
    return False


def has_grown(cell: CellChange) -> bool:
    """Return whether the number in a cell increased. An empty old value counts as zero."""
    try:
        return Decimal(cell.after) > Decimal(cell.before or 0)
    except InvalidOperation:
        return False
