"""Guesses each row's role (entry, total, balance) from its text, before any sum is tested.

A *line* is a sheet row with figures; it is *bare* if it lacks the date or number that entries have. A *part*
is a line that breaks down the line above it (其中, "of which"). ``facts`` holds what is known of the whole
table.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal
from functools import partial
from itertools import accumulate, takewhile

from generator.read.formats.cells.row_words import Role, names_only_a_sum
from generator.read.grids.row_data.figure_line import FigureLine, Likeness, TableFacts
from generator.read.grids.sums.balance_chain import BalanceChain
from generator.read.grids.sums.check_totals import in_blocks
from generator.read.grids.sums.payment_sums import MOST_PARTS

Roles = dict[FigureLine, Role]


def roles_by_words(
    lines: Sequence[FigureLine], facts: TableFacts, chain: BalanceChain
) -> tuple[Roles, Roles]:
    """Return the roles of the rows that are clearly not data, and the rows that may be breakdowns."""
    roles = _evident_roles(lines, facts, chain)
    doubts: Roles = {}
    for block in in_blocks(lines):
        if facts.is_searched or facts.sides:
            # Parts follow their entry in the file, even where the newest entry comes first.
            _find_breakdowns(sorted(block, key=lambda line: line.row), roles, doubts, chain)
        if facts.is_searched:
            _doubt_orphans(block, roles, doubts)
            _find_parts_of_balances(block, roles)
    return roles, doubts


def stated_roles(lines: Sequence[FigureLine], facts: TableFacts, chain: BalanceChain) -> Roles:
    """Return the roles of the rows that are clearly not data, without searching the entries for parts."""
    roles = _evident_roles(lines, facts, chain)
    for block in in_blocks(lines):
        _find_parts_of_balances(block, roles)
    return roles


def _evident_roles(lines: Sequence[FigureLine], facts: TableFacts, chain: BalanceChain) -> Roles:
    """Return the role of each row whose label, cells and position show that it is not a data row."""
    roles: Roles = {}
    begun: set[tuple[str, ...]] = set()
    for line, below in zip(lines, [*lines[1:], *lines[-1:]], strict=True):
        role = line.worded or (_role_by_appearance(line, chain) if facts.is_searched else None)
        if role is None:
            begun.add(line.series)
            continue
        if role is Role.CARRIED and not begun and line.balance is not None and not line.amounts:
            # "Brought forward from the previous page" before any data row is the opening balance.
            role = Role.OPENING
        if (
            role is Role.CLOSING
            and not begun
            and below in chain.moving
            and line.balance == _balance_before(below)
        ):
            # A closing balance at the top, such as August's above September's rows, opens this period.
            role = Role.OPENING
        if role is Role.BALANCE:
            is_known = line.sole_figure in facts.closings
            is_first = line.series not in begun and (any(line.series) or not begun)
            is_opening = is_first or (is_known and Role.OPENING not in roles.values())
            role = Role.OPENING if is_opening else Role.CLOSING
        if role is Role.CLOSING and line.figure and line.balance and line.figure != line.balance:
            role = Role.TOTAL
        if role in (Role.ENTRY, Role.OPENING):
            begun.add(line.series)
        if role is not Role.ENTRY:
            roles[line] = role
    if _ends_with_carried_balance(lines, roles):
        roles[lines[-1]] = Role.CLOSING
    return roles


def _ends_with_carried_balance(lines: Sequence[FigureLine], roles: Roles) -> bool:
    """Return whether the last row is worded like an opening balance, but has the amount that is left.

    A label such as "carried forward" is used at both ends of a ledger.
    """
    openings = [line for line, role in roles.items() if role is Role.OPENING]
    if len(openings) != 2 or openings[1] is not lines[-1]:
        return False
    first, last = openings
    if last.is_answered or last.balance is not None or first.series != last.series:
        return False
    flows = [line.flow for line in lines if line not in roles]
    return bool(flows) and first.sole_figure is not None and first.sole_figure + sum(flows) == last.figure


def _balance_before(line: FigureLine) -> Decimal:
    return (line.balance or Decimal(0)) - line.flow


def _role_by_appearance(line: FigureLine, chain: BalanceChain) -> Role | None:
    if line.hint is None and line.balance is None:
        return None
    if line in chain.moving or line.likeness is Likeness.CELLS or (line.is_settled and line.figure):
        return None
    if line.balance is not None and not any(line.amounts.values()) and (line.hint or not line.likeness):
        return line.hint if line.hint in (Role.OPENING, Role.CLOSING) else Role.BALANCE
    if line.hint is Role.OTHER and not (names_only_a_sum(line.label) or line in chain.still):
        # A year-to-date sum cannot be verified from the table, so accept it only if its label says nothing
        # else.
        return None
    return line.hint if line.is_bare or line in chain.still or line.hint is Role.PART else None


def _doubt_orphans(block: Sequence[FigureLine], roles: Roles, doubts: Roles) -> None:
    """Flag a supposed breakdown row if only its numbering suggests that, or it does not fit its parent.

    Such a row is moved from ``roles`` to ``doubts``, unless the clerk has classified it.
    """
    whole = Decimal(0)
    entry = None
    for line in block:
        if roles.get(line) is not Role.PART:
            whole = max(map(abs, (*line.amounts.values(), line.balance or Decimal(0))))
            entry = None if line in roles or line.is_bare else line
        elif line.worded is None:
            exceeds_whole = abs(line.figure or Decimal(0)) > whole
            if line.may_be_entry or exceeds_whole or _stands_apart(line, entry):
                doubts[line] = roles.pop(line)


def _stands_apart(line: FigureLine, entry: FigureLine | None) -> bool:
    """Return whether two rows have different dates, or one is income and the other an expense."""
    if entry is None:
        return False
    return line.flow * entry.flow < 0 or bool(line.day and entry.day and line.day != entry.day)


def _find_breakdowns(block: Sequence[FigureLine], roles: Roles, doubts: Roles, chain: BalanceChain) -> None:
    """Find the rows that add up to the row above. Only 其中 (of which) makes them a certain breakdown.

    Certain breakdown rows are added to ``roles``, and possible ones to ``doubts``.
    """
    by_sum_alone: list[Sequence[FigureLine]] = []
    for index, whole in enumerate(block[:-1]):
        figure = whole.figure or whole.balance
        first = block[index + 1]
        is_worded = roles.get(first) is Role.PART
        if (
            not figure
            or roles.get(whole) is Role.PART
            or not _may_be_part(first, whole, roles=roles, chain=chain)
        ):
            continue
        if not is_worded and (whole in roles or whole.is_bare or whole.is_summary or whole.is_answered):
            continue
        following = block[index + 1 : index + 1 + MOST_PARTS]
        below = list(takewhile(partial(_may_be_part, whole=whole, roles=roles, chain=chain), following))
        sums = list(accumulate(abs(line.figure or Decimal(0)) for line in below))
        is_exact = abs(figure) in sums
        parts = [line for line, so_far in zip(below, sums, strict=True) if so_far <= abs(figure)]
        # A row with a category may still be a part. But only an exact sum puts such a row in doubt, and only
        # the clerk can leave it out.
        unsettled = list(takewhile(lambda line: line in roles or not line.is_settled, parts))
        if is_worded and is_exact and unsettled == parts:
            roles.update(dict.fromkeys(parts, Role.PART))
        elif is_worded:
            doubted = parts if is_exact else unsettled
            doubts.update({line: Role.PART for line in doubted if line not in roles})
        elif is_exact and len(parts) > 1 and all(part.flow * whole.flow >= 0 for part in parts):
            by_sum_alone.append((whole, *parts))
    for _whole, *parts in _without_coincidences(by_sum_alone, block, roles):
        doubts.update({line: Role.PART for line in parts if line not in roles})


def _without_coincidences(
    groups: Sequence[Sequence[FigureLine]], block: Sequence[FigureLine], roles: Roles
) -> Iterator[Sequence[FigureLine]]:
    """Yield the groups of a row and its supposed parts, except those of dated rows with everyday amounts.

    Where other entries are also 100 and 50, as in a list of gifts, 100 = 50 + 50 is bound to occur by chance.
    """
    grouped = {line for group in groups for line in group}
    everyday = {line.flow for line in block if line.flow and line not in grouped and line not in roles}
    for group in groups:
        if not all(line.day and line.flow in everyday for line in group):
            yield group


def _find_parts_of_balances(block: Sequence[FigureLine], roles: Roles) -> None:
    """Find the balances that add up to the balance above them, and so only say where that money is kept."""
    if any(map(any, {line.series for line in block})):
        # In a ledger that names its accounts, each such balance is checked against its own account.
        return
    for index, whole in enumerate(block):
        if whole not in roles or not whole.balance:
            continue
        following = block[index + 1 : index + 1 + MOST_PARTS]
        parts = list(takewhile(lambda line: line in roles and line.balance and not line.figure, following))
        sum_of_parts = sum(line.balance or 0 for line in parts)
        if len(parts) > 1 and sum_of_parts == whole.balance:
            roles.update(dict.fromkeys(parts, Role.PART))


def _may_be_part(line: FigureLine, whole: FigureLine, *, roles: Roles, chain: BalanceChain) -> bool:
    """Return whether ``line`` may be a breakdown row, whose amount is already included in ``whole``."""
    if not line.figure:
        return False
    if roles.get(line) is Role.PART:
        return True
    # After "closing balance" and "of which: cash", a row "bank deposits" continues the breakdown. It is not a
    # second closing balance.
    is_open = line not in roles or roles[line] is roles.get(whole) is Role.CLOSING
    if line.worded or line in chain.moving or not is_open:
        return False
    if line.is_settled and not (whole.flow and _shares_book(line, whole)):
        return False
    if line.is_bare:
        return True
    # A breakdown has its parent's date and no voucher of its own, like "labour" and "materials" below
    # "repairs".
    is_like_part = bool(whole.flow) and line.day == whole.day != "" and _shares_voucher(line, whole)
    return is_like_part and line.is_described


def _shares_voucher(line: FigureLine, whole: FigureLine) -> bool:
    """Return whether a row has no voucher number, that of ``whole``, or one below it, such as 12.1 for 12."""
    rest = line.voucher.removeprefix(whole.voucher)
    return not rest or (rest != line.voucher and not rest[0].isdigit())


def _shares_book(line: FigureLine, whole: FigureLine) -> bool:
    return all(name in ("", other) for name, other in zip(line.series, whole.series, strict=True))
