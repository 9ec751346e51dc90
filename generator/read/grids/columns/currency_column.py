"""Reads a ledger's column that states the currency of each row."""

from __future__ import annotations

from generator.core.language import _
from generator.read.formats.cells.currencies import YUAN_SIGNS, are_currencies
from generator.read.formats.cells.grid import BLANK
from generator.read.grids.columns.column_plan import BlockDraft


def take_currencies(draft: BlockDraft) -> None:
    """Note the currencies in a column of them, which ``notation_findings`` compares with the ledger's."""
    if not draft.vocabulary.sides:
        return
    for label in list(draft.unplaced):
        signs = draft.cells.texts(label)
        if not are_currencies(signs.values()):
            continue
        # Yuan in a ledger in yuan change nothing, so that column is left out like any other.
        if YUAN_SIGNS.issuperset(signs.values()) and not draft.vocabulary.schema.currency:
            continue
        draft.leave(label, _("the unit of each row's amounts"))
        draft.plan.currencies += signs.items()
        draft.plan.cells |= {(row, label.column): BLANK for row in signs}
