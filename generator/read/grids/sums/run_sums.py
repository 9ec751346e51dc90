"""Keeps running sums of a table's rows, and finds the range of rows that a total covers.

A *line* is a sheet row with figures, an *entry* a line of data, and a *run* a range of consecutive entries.
``facts`` holds what is known of the whole table. A line's ``as_total`` lists the ways (*readings*) in which
its figures can be read as a total.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from decimal import Decimal
from itertools import combinations
from operator import add
from typing import NamedTuple

from generator.read.formats.cells.row_words import Role, speaks_of_all
from generator.read.grids.row_data.figure_line import (
    GROSS,
    NET,
    Amounts,
    FigureLine,
    TableFacts,
)

_ZERO = Decimal(0)
# The key of the sum of the rows' ``slack``: how far rounding may move a total.
_SLACK = "slack"
# A position in the table: the number of entries before it, and their sums.
_Checkpoint = tuple[int, tuple[Decimal, ...]]


class Run(NamedTuple):
    """A range of consecutive data rows, with their ``counted`` sums and the sums ``stated`` by a total."""

    entries: Sequence[FigureLine]
    start: int
    end: int
    counted: Amounts
    stated: Amounts

    @property
    def size(self) -> int:
        """Return the number of data rows in the range."""
        return self.end - self.start

    @property
    def lines(self) -> Sequence[FigureLine]:
        """Return the data rows in the range."""
        return self.entries[self.start : self.end]

    def terms(self) -> Iterator[FigureLine]:
        """Yield the rows that contribute to the total, starting with the row nearest to it."""
        is_of_both = NET in self.stated or GROSS in self.stated
        for index in reversed(range(self.start, self.end)):
            line = self.entries[index]
            if line.flow if is_of_both else any(map(line.amounts.get, self.stated)):
                yield line

    def differing(self) -> list[str]:
        """Return the columns whose stated total differs from the sum by more than rounding explains."""
        slack = self.counted[_SLACK]
        return [name for name, amount in self.stated.items() if abs(amount - self.counted[name]) > slack]


class RunSums:
    """Running sums of the data rows so far, with checkpoints where the range of a total may start."""

    def __init__(self, facts: TableFacts) -> None:
        self._facts = facts
        self._names = (*facts.names, NET, GROSS, _SLACK)
        self._indexes = {name: index for index, name in enumerate(self._names)}
        self._entries: list[FigureLine] = []
        self._current: _Checkpoint = (0, (_ZERO,) * len(self._names))
        # Where a total's range may start: at the top, after the last opening balance (``_account``), after
        # two totals in a row (``_level``), after the last total (``_section``), or where the group or the
        # date last changed.
        self._top = self._account = self._level = self._section = self._group = self._day = self._current
        self._second = self._current
        self._before_each: list[_Checkpoint] = []
        self._by_label: dict[str, _Checkpoint] = {}
        self._last: tuple[tuple[str, ...], str] = ((), "")
        # Amounts that a total may include besides its rows: the opening or closing balance, or the sum
        # brought forward from the previous page.
        self._extras: dict[Role, Amounts] = {}
        if facts.sides and facts.opening is not None:
            self._extras[Role.OPENING] = {facts.sides[0]: facts.opening, NET: facts.opening}

    def add(self, line: FigureLine) -> None:
        """Add a data row to the running sums."""
        if line.section != self._last[0]:
            self._group = self._current
        if line.day and line.day != self._last[1]:
            self._day = self._current
        self._last = (line.section, line.day or self._last[1])
        amounts = [line.amounts.get(name, _ZERO) for name in self._facts.names]
        gross = sum(amounts, _ZERO)
        self._entries.append(line)
        self._before_each.append(self._current)
        self._current = (
            len(self._entries),
            tuple(map(add, self._current[1], (*amounts, line.flow, gross, line.slack))),
        )
        if not line.likeness:
            self._by_label[line.label] = self._current
            # A range may also start at the second row, because the first may be a total not yet recognised.
            self._second = self._current if len(self._entries) == 1 else self._second

    def pass_by(self, line: FigureLine, role: Role) -> None:
        """Record a total or balance row, after which the range of the next total may start."""
        sides, figure = self._facts.sides, line.sole_figure
        if role in (Role.OPENING, Role.CLOSING) and sides and figure and line.figure:
            is_opening = role is Role.OPENING
            # A total may count the opening balance as income, and the closing balance as an expense.
            self._extras[role] = {sides[not is_opening]: figure, NET: figure if is_opening else -figure}
        if role in (Role.OPENING, Role.CARRIED) and not self._entries and line.amounts:
            self._extras[Role.CARRIED] = line.amounts
        if role is Role.OPENING:
            self._account = self._current
        if role is Role.TOTAL and self._section is self._current:
            self._level = self._current
        if role in (Role.TOTAL, Role.CARRIED):
            self._section = self._by_label[line.label] = self._current

    def fit(self, line: FigureLine, *, is_last: bool, readings: int | None = None) -> Run | None:
        """Return the range of rows that the total ``line`` adds up, or None.

        ``readings`` limits how many of the meanings in ``line.as_total`` are tried. ``is_last`` means that no
        data row follows.
        """
        for stated in line.as_total[:readings]:
            for run in self.runs(line, stated, is_last=is_last):
                if not run.differing() or self._fits_with_extras(run):
                    return run
            # If the clerk said that this row is a subtotal, try every possible starting row.
            if line.is_answered and not is_last:
                tails = self._runs_from(reversed(self._before_each[:-1]), stated)
                if tail := next((run for run in tails if not run.differing()), None):
                    return tail
        is_nil = line.worded and line.as_total and not any(line.as_total[0].values())
        if is_nil and self._section is self._current:
            return Run(self._entries, 0, 0, dict.fromkeys(self._names, _ZERO), line.as_total[0])
        return None

    def runs(self, line: FigureLine, stated: Amounts, *, is_last: bool) -> Iterator[Run]:
        """Return the ranges of rows that a total at this position may add up, likeliest first."""
        starts = [self._by_label.get(line.label, self._level), self._level, self._account, self._top]
        # A grand total below the last data row must not match just the last section, group or date.
        if not (is_last and speaks_of_all(line.label)):
            starts = [self._section, *starts, self._group, self._day]
        if line.worded is None and not self._facts.sides:
            starts.append(self._second)
        return self._runs_from(starts, stated)

    def _runs_from(self, starts: Iterable[_Checkpoint], stated: Amounts) -> Iterator[Run]:
        end, end_sums = self._current
        positions = {name: self._indexes[name] for name in (*stated, _SLACK)}
        for start, start_sums in dict(starts).items():
            if start < end:
                counted = {name: end_sums[index] - start_sums[index] for name, index in positions.items()}
                yield Run(self._entries, start, end, counted, stated)

    def is_near(self, line: FigureLine) -> bool:
        """Return whether a row's amount is within a sixth of the sum of two or more rows before it."""
        return any(
            run.size > 1 and 6 * abs(amount - run.counted[name]) <= run.counted[name] and amount
            for stated in line.as_total[:1]
            for run in self.runs(line, stated, is_last=False)
            for name, amount in list(stated.items())[:1]
        )

    def whole(self, stated: Amounts) -> Run:
        """Return the range that covers all data rows so far."""
        return Run(
            self._entries, 0, self._current[0], dict(zip(self._names, self._current[1], strict=True)), stated
        )

    def fit_whole(self, line: FigureLine) -> Run | None:
        """Return the range of all data rows if ``line`` is their total, else None."""
        runs = map(self.whole, line.as_total)
        return next((run for run in runs if not run.differing() or self._fits_with_extras(run)), None)

    def _fits_with_extras(self, run: Run) -> bool:
        differing = run.differing() if self._extras else ()
        if not differing:
            return False
        for size in (1, 2):
            for extras in combinations(self._extras.values(), size):
                if all(
                    run.stated[name] == run.counted[name] + sum(extra.get(name, _ZERO) for extra in extras)
                    for name in differing
                ):
                    return True
        return False
