"""Computes a ledger's closing balance, and finds the stated balances that agree with it.

A *line* is a sheet row with figures. ``roles`` has the lines that are not entries, and ``facts`` what is
known of the whole table.
"""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal

from generator.read.formats.cells.row_words import Role
from generator.read.grids.row_data.figure_line import FigureLine, TableFacts
from generator.read.grids.sums.worded_roles import Roles

_ZERO = Decimal(0)


def possible_closings(roles: Roles, facts: TableFacts, flow: Decimal) -> list[Decimal]:
    """Return each possible opening balance plus the net ``flow``."""
    stated = [line.sole_figure or _ZERO for line, role in roles.items() if role is Role.OPENING]
    openings = [sum(stated, _ZERO)] if stated else facts.known_openings
    return [opening + flow for opening in openings]


def reconciled_closings(
    roles: Roles, facts: TableFacts, closings: Sequence[Decimal]
) -> set[FigureLine | Decimal]:
    """Return the closing rows, and the closing balances in titles and notes, that are among ``closings``."""
    rows = (line for line, role in roles.items() if role is Role.CLOSING and line.sole_figure in closings)
    figures = (figure for figure in facts.stated_closings if figure in closings)
    return {*rows, *figures}
