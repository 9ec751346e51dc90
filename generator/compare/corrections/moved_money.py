"""Gives the amount of a correction: that of its change, or the logged one if git has no rows.

"Aspects" are the logged properties of a page (see ``core.values.shown_records``). ``Correction.shown`` is set
if the page changed for another reason than an edit of its file.
"""

from __future__ import annotations

from decimal import Decimal

from generator.compare.changes.amounts import (
    amount_of,
    changes_counts,
    changes_measures,
    has_money_columns,
    has_uncounted_figures,
    is_joined_to_earlier,
    rows_amount,
)
from generator.compare.changes.rows.text_table import ZERO
from generator.compare.corrections.correction_kinds import Correction, CorrectionKind
from generator.core.values.shown_records import APART, MAPPED, NIL, UNSEALED

# The logged page properties (aspects) whose change never affects an amount.
_WITHOUT_FIGURES = frozenset(("register", "posted", "declared", "followed", "receipts", "order", "village"))
# The aspects of a change of mapping, which the compared rows explain completely.
_OF_MAPPING = frozenset((MAPPED, "money", APART))


def moved_money(correction: Correction) -> Decimal:
    """Return the amount in yuan that a correction changed; for a deleted file, all that was not refiled.

    The result is 0 for a removal that was undone later, and for a change that only repeats the figures of
    other records.
    """
    if correction.is_undone or correction.chain.only_follows or correction.is_rearranged:
        return ZERO
    if correction.shown is not None:
        return correction.shown.money
    tables = (*correction.changes.tables, *correction.gone.tables)
    withdrawal = correction.withdrawal
    is_joined = False
    if withdrawal is not None and withdrawal.refiled:
        # The logged amount would include the refiled rows.
        is_joined = is_joined_to_earlier(correction.subject, withdrawal.successors)
    elif correction.logged_money:
        return correction.logged_money + amount_of(None, (), correction.meanings)
    item = correction.subject.item
    return amount_of(item, tables, correction.meanings, correction.opened, counts_balances=not is_joined)


def is_sum_of_rows(correction: Correction) -> bool:
    """Return whether a deleted file's amount is the sum of its rows, not a balance or a logged total."""
    return moved_money(correction) == sum(map(rows_amount, correction.gone.tables), ZERO)


def may_hide_money(correction: Correction) -> bool:
    """Return whether a correction whose computed amount is zero may still have changed money."""
    item, shown = correction.subject.item, correction.shown
    if correction.is_undone or correction.is_progress:
        return False
    if shown is not None and not (correction.changes.tables and _OF_MAPPING.issuperset(shown.names)):
        # For a restored record, the change of state alone hides nothing: the other aspects list every
        # difference from its last published version.
        names = set(shown.names) - ({"state"} if correction.kind == CorrectionKind.RESTORED else set())
        return correction.kind == CorrectionKind.LOOK or not _WITHOUT_FIGURES.issuperset(names)
    # There is nothing to compare for a purge, or for a correction known only from publications.csv.
    is_unseen = correction.kind in (CorrectionKind.REGISTERED, CorrectionKind.ERASED)
    if item is None or is_unseen or correction.gone.refusal is not None:
        return True
    tables = (*correction.changes.tables, *correction.gone.tables)
    # In a list of persons, money may have moved from one person to another without changing the totals.
    if item.is_private and (tables or correction.kind == CorrectionKind.CHANGED):
        return True
    if correction.kind == CorrectionKind.RESTORED and (correction.changes or item.is_private):
        return has_money_columns(item)
    return has_uncounted(correction)


def has_uncounted(correction: Correction) -> bool:
    """Return whether a correction changed figures that ``moved_money`` ignores, such as numbers in prose."""
    item = correction.subject.item
    if item is None or item.is_private:
        return is_list_rewritten(correction)
    tables = (*correction.changes.tables, *correction.gone.tables)
    return is_remeasured(correction) or has_uncounted_figures(item, tables)


def is_list_rewritten(correction: Correction) -> bool:
    """Return whether the rows of a list of persons changed, or its commitment (hash) was dropped.

    Only the row count and the totals of such a list are public, so ``moved_money`` is a lower bound.
    """
    item, shown = correction.subject.item, correction.shown
    if item is None or not item.is_private:
        return False
    if shown is None:
        return bool(correction.changes.tables)
    is_of_rows = correction.kind in (CorrectionKind.CHANGED, CorrectionKind.PUT_BACK)
    return is_of_rows and NIL not in shown.names and not {"money", "cells", UNSEALED}.isdisjoint(shown.names)


def is_recounted(correction: Correction) -> bool:
    """Return whether a published count changed, such as of households or votes. A count is not money."""
    item = correction.subject.item
    if item is None or correction.is_undone:
        return False
    return changes_counts(item, (*correction.changes.tables, *correction.gone.tables))


def is_remeasured(correction: Correction) -> bool:
    """Return whether a published area, quantity or rate changed; the effect in money is then unknown.

    Filling in an empty cell does not count, and the result is always False for a list of persons.
    """
    item = correction.subject.item
    if item is None or item.is_private:
        return False
    return changes_measures(item, correction.changes.tables)
