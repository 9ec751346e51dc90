"""Finds the columns of a list of payments that only break its amount down, such as by who pays.

For example, a county's share of 300 and a township's share of 200 only break down an amount of 500.
"""

from __future__ import annotations

from collections.abc import Sequence

from generator.core.language import _
from generator.read.formats.cells.normalise_label import folded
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
    if not draft.answers.is_published and _may_be_several_payments(draft, parts):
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


def _may_be_several_payments(draft: BlockDraft, parts: Sequence[HeadingLabel]) -> bool:
    """Return whether a column is still to be paid, or may belong to another period or scheme."""
    if any(PROPOSED.search(label.text) or not may_be_part(draft, label) for label in parts):
        return True
    headings = [folded(label.written) for label in parts]
    schemes = set(map(folded, draft.vocabulary.schema.rows.schemes))
    named = {scheme for scheme in schemes if any(scheme in heading for heading in headings)}
    if named:
        return not all(scheme in heading for scheme in named for heading in headings)
    # Each heading may name a scheme that nobody listed, unless a title says which one the whole table pays.
    titled = {scheme for scheme in schemes if any(scheme in folded(title) for title in draft.above)}
    return len(titled) != 1
