"""Flags the rows that match no sum, but look like a mistyped total or balance.

``LineSearch`` defines *suspects*, *edges* and *unsettled* rows. ``FigureLine`` describes a row's ``hint`` and
``likeness``.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from decimal import Decimal
from itertools import zip_longest

from generator.read.formats.cells.row_words import (
    Role,
    names_only_a_sum,
    speaks_of_all,
)
from generator.read.grids.row_data.figure_line import FigureLine, Likeness
from generator.read.grids.sums.find_balances import is_about
from generator.read.grids.sums.line_search import LineSearch

_ZERO = Decimal(0)
# A dated row whose amount is between these multiples of the other rows' sum may be a mistyped total.
_MIN_SHARE = Decimal("0.6")
_MAX_SHARE = Decimal("1.6")


@dataclass(frozen=True, slots=True)
class _Column:
    """The count, sum and maximum of the data rows' amounts in one column."""

    count: int
    total: Decimal
    largest: Decimal


def doubt_odd_lines(search: LineSearch) -> None:
    """Flag as ambiguous each row that may be a total, opening or closing balance with a wrong amount."""
    labels = {line.label for line, role in search.roles.items() if role is not Role.PART and line.label}
    has_totals = Role.TOTAL in search.roles.values()
    closings = search.closings(search.net())
    for block in search.blocks:
        entries = [line for line in block if line not in search.roles and line.figure]
        columns = {index: _column(entries, index) for index in {line.column for line in entries}}
        for line in entries:
            if line not in search.unsettled or line.likeness is Likeness.CELLS or line.figure is None:
                continue
            if line not in search.suspects and line not in search.edges and line.label not in labels:
                continue
            balances = [*search.facts.known_openings, *(closing - line.flow for closing in closings)]
            is_balance = is_about(line.figure, balances)
            if line in search.suspects:
                is_odd = _is_odd_suspect(search, line, columns[line.column], is_balance, has_totals)
            else:
                is_odd = _is_odd_edge(search, line, columns[line.column], is_balance)
            if is_odd or line.label in labels:
                search.doubt(line, line.hint or Role.TOTAL)
        _doubt_appendix(search, block)


def _doubt_appendix(search: LineSearch, block: Sequence[FigureLine]) -> None:
    """Flag undated or unnumbered rows below the grand total, which may be an appendix such as debts."""
    has_entries = is_closed = False
    for line in sorted(block, key=lambda line: line.row):
        role = search.roles.get(line)
        if role is None and is_closed and line.is_bare and line.figure and line in search.unsettled:
            search.doubt(line, Role.OTHER)
        elif role is None:
            has_entries = True
            is_closed = False
        elif role is Role.CLOSING or (role is Role.TOTAL and speaks_of_all(line.label)):
            is_closed = has_entries


def _column(entries: Sequence[FigureLine], index: int) -> _Column:
    figures = [line.figure or _ZERO for line in entries if line.column == index]
    return _Column(len(figures), sum(figures, _ZERO), max(figures))


def _is_odd_suspect(
    search: LineSearch, line: FigureLine, column: _Column, is_balance: bool, has_totals: bool
) -> bool:
    if search.facts.has_waived_cells and line.is_summary and not line.day:
        return True
    if search.is_marked(line):
        # Two cases are not flagged: a row without a label gets its own finding, and a real transaction may
        # offset an expense against income.
        return bool(line.label) and not (line.likeness and search.has_both_sides(line))
    if line.hint in (Role.OPENING, Role.CLOSING, Role.BALANCE):
        return line in search.edges or is_balance
    if line.hint is Role.TOTAL and line.day and not names_only_a_sum(line.label):
        # A dated row such as 电费合计 (electricity total) is usually a payment. It is a possible
        # total only if its amount is the largest in its column, and it has rows to add up or is at an edge.
        return line.figure == column.largest and (column.count > 2 or line in search.edges)
    # In a ledger, a missing date is suspicious only if the other data rows have one.
    is_bare = search.is_odd(line) if search.facts.sides else line.is_bare
    is_largest = line.figure == column.largest
    is_odd_edge = line in search.edges and (is_bare or is_largest)
    if line.hint or is_odd_edge or is_balance:
        return True
    outweighs_rest = is_largest and 2 * column.largest > column.total
    return search.is_odd(line) and (has_totals or outweighs_rest or not search.facts.sides)


def _is_odd_edge(search: LineSearch, line: FigureLine, column: _Column, is_balance: bool) -> bool:
    is_placed = line.day in ("", search.facts.last_day) or line.lacks_mark
    if not is_placed or line not in search.edges or line.likeness:
        return False
    others = column.total - column.largest
    is_large = column.count > 2 and line.figure == column.largest and column.largest >= _MIN_SHARE * others
    if search.facts.sides and line.day:
        # If the ledger has both income and expense, a real total would state both. A single amount must
        # therefore be very close to the sum.
        is_close = 30 * abs(column.largest - others) <= others or search.has_one_column
        is_close = is_close or (search.facts.has_waived_cells and not line.label)
        return is_balance or (is_large and is_close and column.largest <= _MAX_SHARE * others)
    if is_balance or not is_large:
        return is_balance
    # The largest amount is within a sixth of the sum of the others.
    if 6 * abs(column.largest - others) <= others:
        return True
    # In a short list, one person is often paid as much as all the others, so size alone is weak evidence.
    stands_out = bool(search.facts.sides or line.lacks_mark or any(other.likeness for other in search.edges))
    return stands_out and (not search.facts.is_of_payments or _has_one_wrong_digit(column.largest, others))


def is_near_sum(amount: Decimal, total: Decimal) -> bool:
    """Return whether ``amount`` may be ``total``, outdated or mistyped."""
    return _MIN_SHARE * total <= amount <= _MAX_SHARE * total or _has_one_wrong_digit(amount, total)


def _has_one_wrong_digit(amount: Decimal, total: Decimal) -> bool:
    """Return whether ``amount`` is ``total`` with one digit mistyped, such as 2188 for 1188.

    Another digit that is not zero must agree, because round amounts such as 500 and 200 always look alike.
    """
    digits = (reversed(f"{abs(figure) * 100:.0f}") for figure in (amount, total))
    pairs = list(zip_longest(*digits, fillvalue="0"))
    agreeing = [first for first, second in pairs if first == second]
    return len(agreeing) == len(pairs) - 1 and any(digit != "0" for digit in agreeing)
