"""Lists the ways in which a ledger's columns of numbers can be its amounts and its balance."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from decimal import Decimal
from itertools import combinations, permutations

from generator.core.values.table import ZERO
from generator.read.grids.columns.heading_hints import counts_things
from generator.read.grids.heading.header_rows import HeadingLabel
from generator.read.grids.proposals.column_kinds import ColumnKind, FilledColumn

# The column of each role. "amount" is a single column whose direction the sheet shows row by row.
Roles = dict[str, FilledColumn]
MONEY_ROLES = ("income", "expense", "amount", "balance")
_MOST_COLUMNS = 10


def money_choices(free: Sequence[FilledColumn], known: Roles) -> list[Roles]:
    """Return the choices that explain most balances, or every possible one if none explains them.

    ``known`` are the roles that headings or the clerk have settled, and ``free`` the other columns.
    """
    free = sorted(free, key=lambda column: not column.figures)[:_MOST_COLUMNS]
    if explaining := _best_for_balances(free, known):
        return explaining
    return [roles for roles in _unproved_choices(free, known) if not _loses_money(roles, free)]


def _loses_money(roles: Roles, free: Sequence[FilledColumn]) -> bool:
    """Return whether a choice leaves out entries, as in a ledger with a column for each category.

    A column that is left out may be a part of the amounts, and so never larger. It may also be a balance or a
    quantity, which every entry has.
    """
    amounts = [column for role, column in roles.items() if role != "balance"]
    entries = {row for column in amounts for row in _filled_rows(column)}
    for column in free:
        if column in roles.values() or column.holds_references or entries <= _filled_rows(column):
            continue
        if counts_things(HeadingLabel(0, "", column.heading)):
            continue
        for row, figure in column.figures.items():
            if abs(figure) > sum(abs(amount.figures.get(row, ZERO)) for amount in amounts):
                return True
    return False


def _unproved_choices(free: Sequence[FilledColumn], known: Roles) -> list[Roles]:
    """Return every choice that is possible where no balance decides."""
    balance = ("balance",) if "balance" in known else ()
    pairs = [
        assignment
        for assignment in _assignments(("income", "expense", *balance), free, known)
        if _are_sides(assignment)
    ]
    if {"income", "expense"} <= known.keys():
        return [known]
    parts = parts_of_sums(free)
    filled_pairs = [pair for pair in pairs if pair["income"].figures and pair["expense"].figures]
    filled_pairs = [pair for pair in filled_pairs if parts.isdisjoint(pair.values())]
    # A column with only negative figures is unlikely to be the money in.
    filled_pairs.sort(key=lambda assignment: max(assignment["income"].figures.values()) <= 0)
    singles = [
        assignment
        for side in ("amount", "expense", "income")
        for assignment in _assignments((side, *balance), free, known)
        if assignment[side].figures
    ]
    return filled_pairs or singles


def _best_for_balances(free: Sequence[FilledColumn], known: Roles) -> list[Roles]:
    """Return the choices that explain most balances. Of equally good layouts, the first one wins."""
    best: list[Roles] = []
    best_score = 0
    for sides in (("income", "expense"), ("income",), ("expense",), ("amount",)):
        scored = [(_explained(roles), roles) for roles in _assignments((*sides, "balance"), free, known)]
        top_score = max((score for score, _roles in scored), default=0)
        if top_score > best_score:
            best = [roles for score, roles in scored if score == top_score]
            best_score = top_score
    return best


def parts_of_sums(columns: Sequence[FilledColumn]) -> set[FilledColumn]:
    """Return the pairs of columns that add up to a third in every row, as Net and VAT add up to Gross.

    Money in and money out may add up to a third column too, but no row fills both.
    """
    numbers = [column for column in columns if column.kind is ColumnKind.NUMBERS][:_MOST_COLUMNS]
    parts: set[FilledColumn] = set()
    for pair in combinations(numbers, 2):
        if _filled_rows(pair[0]).isdisjoint(_filled_rows(pair[1])):
            continue
        if any(_is_sum(whole, *pair) for whole in numbers if whole not in pair):
            parts.update(pair)
    return parts


def _is_sum(whole: FilledColumn, first: FilledColumn, second: FilledColumn) -> bool:
    return all(
        first.figures.get(row, ZERO) + second.figures.get(row, ZERO) == whole.figures.get(row, ZERO)
        for row in {*whole.figures, *first.figures, *second.figures}
    )


def _assignments(roles: Sequence[str], free: Sequence[FilledColumn], known: Roles) -> Iterator[Roles]:
    if known.keys() <= set(roles):
        missing = [role for role in roles if role not in known]
        for columns in permutations(free, len(missing)):
            yield known | dict(zip(missing, columns, strict=True))


def _are_sides(roles: Roles) -> bool:
    """Return whether most rows fill only one of the two columns, as with money in and money out."""
    received, paid = (_filled_rows(roles[side]) for side in ("income", "expense"))
    # At most a quarter of the rows may fill both.
    return 4 * len(received & paid) <= len(received | paid)


def _filled_rows(column: FilledColumn) -> set[int]:
    return {row for row, figure in column.figures.items() if figure}


def _explained(roles: Roles) -> int:
    """Return how many changes of the balance the amounts explain; 0 unless they explain most of them."""
    sides = {role: column for role, column in roles.items() if role != "balance"}
    if len(sides) > 1 and not _are_sides(roles):
        return 0
    is_lopsided = len(sides) > 1 and not all(column.figures for column in sides.values())
    has_minus = any(figure < 0 for column in sides.values() for figure in column.figures.values())
    if has_minus and (is_lopsided or sides.keys() == {"expense"}):
        return 0
    flows: dict[int, Decimal] = {}
    for role, column in sides.items():
        is_taken_off = role == "expense" and any(figure > 0 for figure in column.figures.values())
        for row, figure in column.figures.items():
            flows[row] = flows.get(row, ZERO) + (-figure if is_taken_off else figure)
    balances = roles["balance"].figures
    # The running total of a double-entry export is zero after each transaction, and is no account's balance.
    zeros = sum(not figure for figure in balances.values())
    if zeros > 1 and 2 * zeros >= len(balances) - 1:
        return 0
    rows = sorted({*flows, *balances})
    counts = [0]
    for order in (rows, rows[::-1]):
        steps = list(_steps(order, flows, balances))
        exact = sum(change == flow for change, flow in steps)
        opposite = sum(change == -flow for change, flow in steps)
        fitting = exact + opposite if "amount" in roles else exact
        # A wrong figure may be a typo, but a figure on the wrong side disproves the choice.
        if 2 * fitting > len(steps) and ("amount" in roles or not opposite):
            counts.append(fitting)
    return max(counts)


def _steps(
    rows: Sequence[int], flows: Mapping[int, Decimal], balances: Mapping[int, Decimal]
) -> Iterator[tuple[Decimal, Decimal]]:
    """Yield each change of the balance, with the sum of the amounts since the previous balance."""
    previous = None
    flow = ZERO
    for row in rows:
        flow += flows.get(row, ZERO)
        if row in balances:
            if previous is not None and (flow or balances[row] != previous):
                yield balances[row] - previous, flow
            previous = balances[row]
            flow = ZERO
