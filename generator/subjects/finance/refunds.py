"""Lists which entries reverse or refund which others, and whether each match is certain."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from typing import NamedTuple

from generator.core.values.table import ZERO
from generator.subjects.finance.citations import names_voucher
from generator.subjects.finance.net_entries import likeness
from generator.subjects.finance.rows import LedgerEntry


class Refund(NamedTuple):
    """The entry ``by`` took ``amount`` off the entry ``of`` or, unless ``is_sure``, off one like it."""

    by: LedgerEntry
    of: LedgerEntry
    amount: Decimal
    is_sure: bool


class TakenBack(NamedTuple):
    """What later entries took back of one entry in a sum."""

    refunded: Decimal = ZERO
    # The amount that was taken back of this entry or of another like it.
    unplaced: Decimal = ZERO
    # The amount, certain or not, that the sum itself has subtracted.
    subtracted: Decimal = ZERO
    # Whether the sum has certainly subtracted the whole entry.
    is_cancelled: bool = False
    # Whether the match is uncertain and no entry like it is left, so the sum may have none of this size.
    is_doubtful: bool = False


def refunds_in(written: Sequence[LedgerEntry], net: Sequence[LedgerEntry]) -> list[Refund]:
    """Return the reversals of the ``net`` entries, as pairs of the ``written`` entries."""
    reversed_entries = [entry for entry in net if entry.row.reversals]
    if not reversed_entries:
        return []
    originals = {(entry.row.place, entry.is_income): entry for entry in written}
    alike: dict[object, list[LedgerEntry]] = {}
    for entry in written:
        if entry.amount > 0:
            alike.setdefault(likeness(entry), []).append(entry)
    refunds = []
    for entry in reversed_entries:
        original = originals[entry.row.place, entry.is_income]
        for reversal in entry.row.reversals:
            undo = originals[reversal.row.place, reversal.is_income]
            is_sure = _is_sure(undo, original, alike[likeness(original)])
            refunds.append(Refund(undo, original, reversal.amount, is_sure))
    return refunds


def _is_sure(undo: LedgerEntry, original: LedgerEntry, alike: Sequence[LedgerEntry]) -> bool:
    """Return whether ``undo`` cites a voucher, or fits only ``original`` by its date and its category."""
    if names_voucher(undo.link):
        return True
    candidates = [entry for entry in alike if entry.day <= undo.day]
    if undo.has_category:
        candidates = [candidate for candidate in candidates if candidate.filed_as == undo.filed_as]
    elif original.category == undo.category:
        candidates = [candidate for candidate in candidates if candidate.category == undo.category]
    return candidates == [original]
