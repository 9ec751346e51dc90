"""Finds the columns of a list of payments that only break its amount down, such as by who pays.

For example, a county's share of 300 and a township's share of 200 only break down an amount of 500.
"""

from __future__ import annotations

from generator.core.language import _
from generator.read.grids.columns.column_plan import BlockDraft
from generator.read.grids.columns.heading_hints import (
    DEDUCTED,
    OTHER_TIME,
    OWN_COST,
    PAID,
    TOTAL,
    names_money,
)
from generator.read.grids.columns.state_words import PROPOSED
from generator.read.grids.columns.supplements import may_be_part
from generator.read.grids.heading.header_rows import HeadingLabel


def leave_parts_of_amount(draft: BlockDraft) -> None:
    """Leave out the unmapped columns of money if they add up to the amount, or to a total, in every row."""
    schema = draft.vocabulary.schema
    amount = schema.name_of("amount")
    if not (amount and draft.is_of_payments):
        return
    totals = (label for label in draft.unplaced if TOTAL.search(label.lower))
    total = draft.in_role("amount") or next(totals, None)
    parts = [label for label in draft.unplaced if label != total and names_money(label)]
    if total is None or len(parts) < 2:
        return
    # A sum that includes a deduction or the household's own share is not what the household received.
    if any(words.search(label.text) for label in parts for words in (DEDUCTED, OTHER_TIME, OWN_COST, PAID)):
        return
    if not draft.answers.is_published and any(_is_other_payment(draft, label) for label in parts):
        return
    stated = draft.cells.figures(total)
    columns = [draft.cells.figures(label) for label in parts]
    if any(
        sum(column.get(row, 0) for column in columns) != stated.get(row, 0) for row in draft.cells.entries
    ):
        return
    if total in draft.unplaced:
        draft.take(total, schema.field_named(amount))
    for label in parts:
        draft.leave(label, _("The figure of one part only, while the amount is the sum of several"))


def _is_other_payment(draft: BlockDraft, label: HeadingLabel) -> bool:
    """Return whether a column's money is still to be paid, or belongs to another period or scheme."""
    item = draft.answers.item
    schemes = [name for name in item.schemes.values() if name in label.text] if item else []
    if schemes and not any(name in title for name in schemes for title in draft.above):
        return True
    return bool(PROPOSED.search(label.text)) or not may_be_part(draft, label)
