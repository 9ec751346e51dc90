"""Recognises a trial balance (科目余额表) that was committed as if it were a record."""

from __future__ import annotations

from generator.core.language import _
from generator.core.values.finding import Finding, Place
from generator.read.formats.cells.grid import Grid
from generator.read.formats.cells.text_file import TextProblem
from generator.read.grids.layouts.trial_balance import (
    TrialBalance,
    may_be_trial_balance,
    read_trial_balance,
)
from generator.read.tables.committed_grid import grid_by_shape

_HEAD_CHARACTERS = 5_000


def trial_balance_in(text: str) -> tuple[Grid, TrialBalance] | None:
    """Return the cells of a CSV text with the trial balance that they are; None for any other table."""
    if not may_be_trial_balance(text[:_HEAD_CHARACTERS]):
        return None
    try:
        grid = grid_by_shape(text)
    except TextProblem:
        return None
    trial = read_trial_balance(grid)
    return (grid, trial) if trial else None


def trial_balance_findings(text: str, file: str) -> list[Finding]:
    """Return the error that a file is a trial balance, if it is one."""
    trial = trial_balance_in(text)
    if trial is None:
        return []
    reason = _("it has no entries, and its sub-accounts may name people")
    return [Finding.of("trial-balance-unused", Place(file, trial[1].heading.row + 1), reason=reason)]
