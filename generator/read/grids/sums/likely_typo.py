"""Finds the single mistyped row that would explain a mismatch with a stated total."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from decimal import Decimal

from generator.core.language import N_, _, translate_message
from generator.read.grids.cell_findings import CellFinding

_LEFT_OUT = N_(
    "That is exactly the amount in row {row}; check whether the row is extra or was left out of the total"
)
_TWICE = N_(
    "That is exactly the amount in row {row}; "
    "check whether it was counted twice, or an identical entry is missing"
)
_OTHER_SIDE = N_(
    "That is exactly twice the amount in row {row}; check whether its income and expense are swapped"
)
_MISTYPED = N_(
    "The figures would agree if {amount} in row {row} were {fits}: check whether that cell is mistyped"
)


def with_likely_row(
    finding: CellFinding, difference: Decimal, amounts: Iterable[tuple[int, Decimal]]
) -> CellFinding:
    """Return ``finding`` with a hint that gives the difference and, if possible, the row that explains it.

    ``difference`` is the stated total minus the computed one. ``amounts`` are pairs of a row, from 0, and the
    signed amount that it adds to the total.
    """
    entries = [(row, amount) for row, amount in amounts if amount]
    typos = (
        (_LEFT_OUT, lambda amount: amount == -difference),
        (_OTHER_SIDE, lambda amount: 2 * amount == -difference),
        (_TWICE, lambda amount: amount == difference),
        (_MISTYPED, lambda amount: _is_mistyped(amount, amount + difference)),
    )
    words = _("The difference is {difference}").format(difference=abs(difference))
    for wording, explains in typos:
        explaining = [entry for entry in entries if explains(entry[1])]
        if len(explaining) == 1:
            row, amount = explaining[0]
            likely = translate_message(wording).format(
                row=row + 1, amount=abs(amount), fits=abs(amount + difference)
            )
            words = _("{first}. {second}").format(first=words, second=likely)
            return finding._replace(finding=replace(finding.finding, hint=words))
        if explaining:
            break
    hint = _("{first}. {second}").format(first=words, second=finding.finding.hint)
    return finding._replace(finding=replace(finding.finding, hint=hint))


def _is_mistyped(amount: Decimal, corrected: Decimal) -> bool:
    """Return whether two amounts differ by a misplaced decimal point or two swapped adjacent digits."""
    if amount * corrected <= 0:
        return False
    if amount.normalize().as_tuple().digits == corrected.normalize().as_tuple().digits:
        return True
    first = f"{amount:.2f}"
    other = f"{corrected:.2f}"
    indexes = [index for index, pair in enumerate(zip(first, other, strict=False)) if pair[0] != pair[1]]
    return sorted(first) == sorted(other) and len(indexes) == 2 and indexes[1] - indexes[0] == 1
