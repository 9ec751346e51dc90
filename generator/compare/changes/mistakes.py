"""Decides which changes are independent mistakes, and which only result from another change.

Every count and amount depends on this decision, both for one comparison and for a village's whole history.
"""

from __future__ import annotations

from collections.abc import Sequence

from generator.compare.changes.money_steps import Explained, MoneyStep
from generator.compare.changes.openings import explain_openings
from generator.compare.changes.repeated_sums import explain_sums


def explain_changes(steps: Sequence[MoneyStep]) -> list[Explained]:
    """Return a result for each of ``steps``. Those of one record must be passed oldest first."""
    results = explain_openings(steps)
    explain_sums(steps, results)
    return results
