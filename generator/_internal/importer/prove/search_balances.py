"""Searches a ledger's rows for its opening and closing balances.

A *line* is a sheet row with figures; its ``flow`` is income minus expense, and ``hint`` is the role that its
label suggests. LineSearch defines *suspects* and *edges*.
"""

from __future__ import annotations

from collections.abc import Iterable
from decimal import Decimal

from generator._internal.formats.cells.row_words import Role
from generator._internal.importer.prove.line_search import LineSearch


def is_about(figure: Decimal, balances: Iterable[Decimal]) -> bool:
    """Return whether a figure may be one of the balances, written wrongly."""
    return any(2 * abs(figure - balance) < balance for balance in balances)


def find_opening(search: LineSearch) -> None:
    """Propose the line that brings the balance forward, unless the sheet has named it."""
    opened = {line.series for line, role in search.roles.items() if role is Role.OPENING}
    firsts = {line.series: line for line in reversed(search.blocks[0]) if line not in search.roles}
    known = search.known_openings
    for line in search.unassigned_lines():
        figure = line.sole_figure
        if not figure or (line.series in opened and not line.hint) or search.has_both_sides(line):
            continue
        is_first = firsts.get(line.series) is line and line.flow >= 0
        is_hinted = line.hint is Role.OPENING or (line.hint is Role.BALANCE and is_first)
        is_alone = line.balance in (None, line.figure)
        if figure in known and is_alone and (is_hinted or is_first or line in search.suspects):
            is_sure = is_hinted or (not line.likeness and (is_first or search.is_odd(line)))
            search.propose(line, Role.OPENING, is_sure=is_sure)
        elif is_hinted and (line in search.edges or is_about(figure, known)):
            # 项目剩余资金 in the middle of the month may be a receipt.
            is_late = line.hint is Role.BALANCE and bool(line.figure) and line.day > search.facts.first_day
            search.propose(line, Role.OPENING, is_sure=is_first and is_alone and not known and not is_late)
        elif is_first and is_alone and not line.likeness and line.day in ("", search.facts.first_day):
            is_unlike = bool(known) and not is_about(figure, known)
            if line.is_bare or line.balance is not None or not is_unlike:
                search.doubt(line, Role.OPENING)
        if line in search.roles:
            opened.add(line.series)
    _doubt_leading(search)


def _doubt_leading(search: LineSearch) -> None:
    """Doubt the receipts before the first plain entry that are close to a balance, whatever their words."""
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
        is_close = any(10 * abs(figure - balance) < balance for balance in known)
        is_all = line.balance is not None and not search.facts.closings
        if not (is_first_day and (figure in known or (not is_opened and (is_close or is_all)))):
            return
        search.doubt(line, Role.OPENING)


def find_closings(search: LineSearch) -> None:
    """Propose each line that states the opening plus all other entries, with or without the suspects."""
    lines, net = search.unassigned_lines(), search.net()
    suspect = sum((line.flow for line in lines if line in search.suspects), Decimal(0))
    with_all, without_suspects = search.closings(net), search.closings(net - suspect)
    for line in lines:
        figure = line.sole_figure
        is_placed = line in search.suspects or (line in search.edges and not search.is_plain_entry(line))
        if not (is_placed and figure and line.figure in (None, figure)):
            continue
        flow = Decimal(0) if line in search.suspects else line.flow
        if figure + line.flow in with_all or figure + flow in without_suspects:
            is_odd = line.is_bare and not line.likeness and line in search.edges
            search.propose(line, Role.CLOSING, is_sure=is_odd or line.hint is not None)
        elif line in search.edges and line.flow < 0 and any(20 * abs(rest) < figure for rest in with_all):
            # A last payment that all but empties the account may be the closing, mistyped.
            search.doubt(line, Role.CLOSING)
