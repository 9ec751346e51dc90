"""Tells an update of a running register from a correction of it.

Such a register grows row by row, and its rows move on: a question gets its answer, a project is finished.
Adding that is an *update*: nothing that was published turns out to have been wrong.
"""

from __future__ import annotations

from collections.abc import Iterable
from decimal import Decimal, InvalidOperation

from generator._internal.diff.table_diff import CellChange
from generator._internal.model.item import DisclosureItem
from generator._internal.model.receipt import ROLE

_LAYOUTS = ("register", "project", "roster")
# With one of these checks a row changes other rows or periods, so the table is only right as a whole.
_WHOLE_TABLE_CHECKS = frozenset(
    {"running_balance", "period_balance", "continuity", "total", "of_which", "cross_total"}
)


def is_kept_by_row(item: DisclosureItem) -> bool:
    """Return whether an item is a public table whose rows stand each on its own."""
    return (
        item.layout in _LAYOUTS
        and item.cadence != "event"
        and bool(item.schema.primary_key)
        and not (item.is_document or item.is_private or item.schemes)
        and _WHOLE_TABLE_CHECKS.isdisjoint(item.check_names)
    )


def status_columns(item: DisclosureItem) -> frozenset[str]:
    """Return the columns that say how a row stands at present."""
    by_role = (field.name for field in item.schema.fields if field.role in ("stage", "answer"))
    return frozenset((*by_role, *(item.things.now if item.things else ())))


def are_updates(item: DisclosureItem, cells: Iterable[CellChange]) -> bool:
    """Return whether the changed ``cells`` of one row only fill gaps and report progress."""
    changes = {cell.column: cell for cell in cells}
    paid = changes.get(item.things.done) if item.things else None
    moving = set(status_columns(item))
    if paid is not None and _has_grown(paid):
        moving |= {paid.column, item.schema.name_of("balance") or ""}
    receipts = item.schema.name_of(ROLE)
    return all(
        not cell.before
        or (name in moving and bool(cell.after))
        or (name == receipts and cell.after.startswith(cell.before))
        for name, cell in changes.items()
    )


def _has_grown(cell: CellChange) -> bool:
    try:
        return Decimal(cell.after) > Decimal(cell.before or 0)
    except InvalidOperation:
        return False
