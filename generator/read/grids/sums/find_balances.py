"""Finds the rows of a ledger that are its opening or closing balance, and not transactions.

``LineSearch`` holds the state of the search, and defines *suspects*, *edges* and *unsettled* rows.
``FigureLine`` describes a row's ``hint``, ``likeness`` and ``flow``.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from decimal import Decimal

from generator.read.formats.cells.row_words import (
    Role,
    balance_role,
    may_name_an_opening,
    names_only_a_balance,
)
from generator.read.grids.row_data.figure_line import NET, FigureLine, TableFacts
from generator.read.grids.sums.check_totals import CheckedTotals
from generator.read.grids.sums.final_receipts import receipts_like_closing
from generator.read.grids.sums.line_search import LineSearch


def find_opening(search: LineSearch) -> None:
    """Look for each account's opening balance among the rows that no keyword has classified."""
    opened = {line.series for line, role in search.roles.items() if role is Role.OPENING}
    firsts = {line.series: line for line in reversed(search.blocks[0]) if line not in search.roles}
    for line in search.unassigned_lines():
        figure = line.sole_figure
        if not figure or (line.series in opened and not line.hint) or search.has_both_sides(line):
            continue
        is_first = firsts.get(line.series) is line and line.flow >= 0
        if is_first or line.hint or line in search.suspects:
            _propose_opening(search, line, figure=figure, is_first=is_first)
        if line in search.roles:
            opened.add(line.series)
    _doubt_leading(search)


def _propose_opening(search: LineSearch, line: FigureLine, *, figure: Decimal, is_first: bool) -> None:
    """Weigh a row's amount, label and position as evidence that it is the opening balance."""
    known = search.facts.known_openings
    is_hinted = line.hint is Role.OPENING or (line.hint is Role.BALANCE and is_first)
    # The row states no balance, or a balance that only repeats its amount.
    is_alone = line.balance in (None, line.figure)
    if figure in known and is_alone and (is_hinted or is_first or line in search.suspects):
        stands_out = not line.likeness and (is_first or search.is_odd(line))
        is_sure = is_hinted or stands_out
        search.propose(line, Role.OPENING, is_sure=is_sure)
    elif is_hinted and (line in search.edges or is_about(figure, known)):
        is_sure = is_first and is_alone and not known and _is_labelled_opening(line, search.facts)
        search.propose(line, Role.OPENING, is_sure=is_sure)
    elif is_first and is_alone and _may_be_unlabelled_opening(search, line, figure):
        search.doubt(line, Role.OPENING)


def _is_labelled_opening(line: FigureLine, facts: TableFacts) -> bool:
    """Return whether a label that suggests an opening balance can be trusted."""
    # After the period's first day, 项目剩余资金 (remaining project funds) may be ordinary income.
    is_late = line.hint is Role.BALANCE and bool(line.figure) and line.day > facts.first_day
    return (names_only_a_balance(line.label.partition("(")[0]) or not line.day) and not is_late


def _may_be_unlabelled_opening(search: LineSearch, line: FigureLine, figure: Decimal) -> bool:
    """Return whether an account's first row may be its opening balance, though the label does not say so."""
    if line.likeness or line.day not in ("", search.facts.first_day):
        return False
    if line.is_bare or line.balance is not None:
        return True
    if search.facts.known_openings:
        return is_about(figure, search.facts.known_openings)
    return not search.facts.is_opened_later and (not line.day or may_name_an_opening(line.label))


def _doubt_leading(search: LineSearch) -> None:
    """Flag leading income rows that may be opening balances, mainly by the previous closing balance."""
    known = (*search.facts.closings, sum(search.facts.closings, Decimal(0)))
    is_opened = Role.OPENING in search.roles.values() or search.facts.opening is not None
    for line in (line for line in search.blocks[0] if line not in search.roles):
        figure = line.sole_figure
        if (
            line not in search.unsettled
            or line.flow <= 0
            or not figure
            or line.balance not in (None, line.figure)
        ):
            return
        is_first_day = line.day in ("", search.facts.first_day) and not search.is_plain_entry(line)
        # The amount is within 10% of a previous closing balance, or of the sum of those balances.
        is_close = any(10 * abs(figure - balance) < balance for balance in known)
        is_all = line.balance is not None and not search.facts.closings
        may_be_missing_opening = not is_opened and (is_close or is_all)
        fits_opening = figure in known or may_be_missing_opening
        if not (is_first_day and fits_opening):
            return
        search.doubt(line, Role.OPENING)


def find_closings(search: LineSearch) -> None:
    """Look for closing balances: rows that equal the opening balance plus all other transactions.

    The sum is tried both with and without the rows that are suspected not to be transactions.
    """
    lines = search.unassigned_lines()
    net = search.net()
    suspect = sum((line.flow for line in lines if line in search.suspects), Decimal(0))
    with_all = search.closings(net)
    without_suspects = search.closings(net - suspect)
    totals = (line for line, role in search.worded.items() if role is Role.TOTAL)
    is_balanced = any(search.has_both_sides(line) and not line.flow for line in totals)
    is_closed = any(line.figure in without_suspects for line in lines if line in search.suspects)
    for line in lines:
        figure = line.sole_figure
        is_last = line in search.edges and not (is_closed or search.is_plain_entry(line))
        # In a ledger that ends with an empty account, every payment equals what the other rows leave.
        is_last = is_last and not (line.flow < 0 and search.has_later_entry(line))
        is_placed = line in search.suspects or is_last
        if not (is_placed and figure and line.figure in (None, figure)):
            continue
        flow = Decimal(0) if line in search.suspects else line.flow
        if figure + line.flow in with_all or figure + flow in without_suspects:
            is_sure = _looks_like_closing(search, line, is_balanced=is_balanced)
            search.propose(line, Role.CLOSING, is_sure=is_sure)
        elif line in search.edges and line.flow < 0 and any(20 * abs(rest) < figure for rest in with_all):
            # A last payment that nearly empties the account may really be the closing balance with a typo.
            search.doubt(line, Role.CLOSING)


def _looks_like_closing(search: LineSearch, line: FigureLine, *, is_balanced: bool) -> bool:
    """Return whether anything besides its amount shows that a row is the closing balance.

    ``is_balanced`` means that the table has a total row whose income equals its expense.
    """
    if line.is_bare and not line.likeness and line in search.edges:
        return True
    if not line.likeness and receipts_like_closing(search) == [line]:
        return True
    # A label that mentions a balance is not enough. 上缴结余 (surplus handed over) may be a payment of all
    # that was left, and 银行存款 (bank deposit) may be a deposit of all the cash.
    is_named = balance_role(line.label) or (names_only_a_balance(line.label) and line.flow >= 0)
    return bool(line.hint and (is_named or line.is_bare or is_balanced))


def openings_by_closing(search: LineSearch, totals: CheckedTotals) -> Iterator[FigureLine]:
    """Yield the first row if it looks like income but may be the opening balance.

    That is so if it is dated the 1st, and a later row equals the closing balance that would follow from it.
    This applies only to a committed file whose opening balance is not known.
    """
    is_opened = Role.OPENING in search.roles.values() or search.facts.known_openings
    first = next((line for line in search.lines if line not in search.roles), None)
    if is_opened or not search.facts.is_opened_later or first not in search.unsettled or first is None:
        return
    is_closed = any(NET in run.stated and line.hint is not Role.TOTAL for line, run in totals.fitting.items())
    if is_closed and first.flow > 0 and first.day.endswith("-01") and not first.likeness:
        yield first


def is_about(figure: Decimal, balances: Iterable[Decimal]) -> bool:
    """Return whether a number is within 50% of one of ``balances``, and so may be that balance mistyped."""
    return any(2 * abs(figure - balance) < balance for balance in balances)
