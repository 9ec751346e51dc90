"""Finds the ledger rows whose amount equals a sum or the balance of the rows above, whatever their label.

Such a row must not silently be read as a transaction: if it is a total or a balance, money is counted twice.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from decimal import Decimal

from generator.read.formats.cells.row_words import Role
from generator.read.grids.answers import Series
from generator.read.grids.row_data.figure_line import FigureLine, Likeness
from generator.read.grids.sums.balance_chain import BalanceChain
from generator.read.grids.sums.line_search import LineSearch

_ZERO = Decimal(0)


@dataclass(slots=True)
class _Sums:
    """Running sums of income and expense, with the labels seen and the latest row that had each amount."""

    sides: dict[str, Decimal] = field(default_factory=dict)
    net: Decimal = _ZERO
    by_amount: dict[Decimal, FigureLine] = field(default_factory=dict)
    labels: set[str] = field(default_factory=set)

    def add(self, line: FigureLine) -> None:
        for name, amount in line.amounts.items():
            self.sides[name] = self.sides.get(name, _ZERO) + amount
        self.net += line.flow
        self.by_amount[abs(line.flow)] = line
        self.labels.add(line.label)

    def are_in(self, line: FigureLine, *, may_be_net: bool) -> bool:
        """Return whether a row equals these sums or, with ``may_be_net``, income minus expense."""
        is_sum = all(self.sides.get(name) == amount for name, amount in line.amounts.items() if amount)
        return is_sum or (may_be_net and len(self.sides) > 1 and abs(line.flow) == abs(self.net))


def has_own_balance(line: FigureLine, chain: BalanceChain) -> bool:
    """Return whether a row states a running balance, against which the checks will verify its amount.

    The row must have an amount, and a balance that neither just repeats that amount nor stays unchanged.
    """
    return bool(line.flow) and line.balance not in (None, line.figure) and line not in chain.still


def repeated_figures(search: LineSearch) -> Iterator[tuple[FigureLine, Role]]:
    """Yield the data rows that may be a balance or a total, each with that role.

    Such a row equals the running balance or the sums above it, or has both income and expense. Rows that are
    certainly data are skipped, and one that only repeats a single earlier amount needs further signs of being
    a total.
    """
    entries = [line for line in search.lines if line not in search.roles and line.figure]
    ends = set({line.block: line for line in entries}.values())
    counts = Counter(abs(line.flow) for line in entries)
    whole = _Sums()
    section = _Sums()
    accounts = defaultdict[Series, _Sums](_Sums)
    openings: dict[Series, Decimal] = {}
    for line in search.lines:
        if (role := search.roles.get(line)) is not None:
            section = section if role is Role.PART else _Sums()
            if role is Role.OPENING and line.sole_figure is not None:
                openings[line.series] = line.sole_figure
            continue
        runs = (whole, section, accounts[line.series])
        if line.figure and not (line.worded or line.is_settled):
            balances = [opening + runs[-1].net for opening in search.facts.known_openings if not openings]
            if line.series in openings:
                balances = [openings[line.series] + runs[-1].net, sum(openings.values()) + whole.net]
            is_moved = line in search.chain.moving or has_own_balance(line, search.chain)
            if not (is_moved or search.has_both_sides(line)) and abs(line.flow) in map(abs, balances):
                yield line, Role.BALANCE
            elif _may_be_total(line, search, runs, counts, is_moved=is_moved, is_last=line in ends):
                yield line, Role.TOTAL
        for sums in runs:
            sums.add(line)


def _may_be_total(
    line: FigureLine,
    search: LineSearch,
    runs: Sequence[_Sums],
    counts: Mapping[Decimal, int],
    *,
    is_moved: bool,
    is_last: bool,
) -> bool:
    has_both = search.has_both_sides(line)
    closes = is_last and line.day in ("", search.facts.last_day)
    may_be_net = closes or (is_last and not line.likeness)
    runs = [
        sums
        for sums in runs
        if sums.are_in(line, may_be_net=may_be_net) or _repeats_signed_sum(line, sums, search)
    ]
    if is_moved:
        # A total can change the balance too, if the clerk dragged the balance formula down over its row.
        return bool(runs) and (has_both or line.hint is Role.TOTAL)
    if has_both or not runs:
        return has_both and (bool(runs) or line.likeness < Likeness.CELLS)
    twin = runs[0].by_amount.get(abs(line.flow))
    if twin is None or line.hint:
        return True
    if line.day not in ("", search.facts.last_day) and not is_last and search.has_later_entry(line):
        return False
    # Equal rents or wages are too common to ask about every time, so require two more signs of a total.
    if not (runs[0].are_in(line, may_be_net=False) or search.has_one_column):
        return False
    is_placed = is_last or line.day == twin.day
    signs = (closes, not line.likeness, is_placed and counts[abs(line.flow)] == 2)
    return line.label not in runs[0].labels and sum(signs) > 1


def _repeats_signed_sum(line: FigureLine, sums: _Sums, search: LineSearch) -> bool:
    """Return whether a row equals the net of ``sums`` in a ledger with a single amount column.

    The net is the plain sum of such a column, so it may appear in any row. The sign must match: the opposite
    amount takes the net to zero, as when the rest of a grant is spent.
    """
    return search.has_one_column and bool(line.flow) and line.flow == sums.net
