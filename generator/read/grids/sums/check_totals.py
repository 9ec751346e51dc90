"""Compares each total with the sum of its rows, and records which rows it confirms.

A *line* is a sheet row with figures, an *entry* a line of data, and a *run* a range of consecutive entries.
``facts`` holds what is known of the whole table.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from decimal import Decimal

from generator.read.formats.cells.row_words import Role
from generator.read.grids.row_data.figure_line import NET, FigureLine, TableFacts
from generator.read.grids.sums.run_sums import Run, RunSums


@dataclass(slots=True)
class CheckedTotals:
    """The result of checking a table's totals.

    ``fitting`` maps each correct total to the rows that it adds up, and ``missed`` each incorrect total to
    its closest match. ``summed`` are the data rows that correct totals confirm.
    """

    fitting: dict[FigureLine, Run] = field(default_factory=dict)
    missed: dict[FigureLine, Run] = field(default_factory=dict)
    summed: set[FigureLine] = field(default_factory=set)


def in_blocks(lines: Iterable[FigureLine]) -> list[list[FigureLine]]:
    """Group rows by the side-by-side table that they belong to."""
    blocks: dict[int, list[FigureLine]] = {}
    for line in lines:
        blocks.setdefault(line.block, []).append(line)
    return list(blocks.values()) or [[]]


def check_totals(
    lines: Sequence[FigureLine], roles: Mapping[FigureLine, Role], facts: TableFacts
) -> CheckedTotals:
    """Compare each total with the data rows above it, those below it, and the whole table.

    A total whose ``block`` is -1 comes from a title or a note.
    """
    checked = CheckedTotals()
    wanted = {line for line, role in roles.items() if role in (Role.TOTAL, Role.CARRIED) and line.as_total}
    if not wanted:
        return checked
    nearby: dict[FigureLine, list[Run]] = {line: [] for line in wanted}
    for block in in_blocks(line for line in lines if line.block >= 0):
        for order in (block, block[::-1]):
            _fit_runs(order, roles, facts, nearby, checked)
    table_sums = RunSums(facts)
    for line in lines:
        if line in roles:
            table_sums.pass_by(line, roles[line])
        else:
            table_sums.add(line)
    for line in (line for line in lines if line in wanted and line not in checked.fitting):
        if run := table_sums.fit_whole(line):
            checked.fitting[line] = run
        elif roles[line] is Role.TOTAL:
            checked.missed[line] = min([*nearby[line], table_sums.whole(line.as_total[0])], key=_distance)
    checked.summed = _entries_covered_by_totals(checked.fitting.values(), facts)
    return checked


def _fit_runs(
    order: Sequence[FigureLine],
    roles: Mapping[FigureLine, Role],
    facts: TableFacts,
    nearby: dict[FigureLine, list[Run]],
    checked: CheckedTotals,
) -> None:
    sums = RunSums(facts)
    remaining = sum(line not in roles for line in order)
    for line in order:
        if line not in roles:
            sums.add(line)
            remaining -= 1
            continue
        if line in nearby and line not in checked.fitting:
            if run := sums.fit(line, is_last=not remaining):
                checked.fitting[line] = run
            else:
                nearby[line] += sums.runs(line, line.as_total[0], is_last=not remaining)
        sums.pass_by(line, roles[line])


def _distance(run: Run) -> tuple[int, Decimal]:
    differing = run.differing()
    return len(differing), sum((abs(run.stated[name] - run.counted[name]) for name in differing), Decimal(0))


def _entries_covered_by_totals(runs: Iterable[Run], facts: TableFacts) -> set[FigureLine]:
    """Return the data rows whose amounts of money are all included in correct totals."""
    covered: dict[str, set[FigureLine]] = {name: set() for name in facts.money}
    seen = set()
    for run in runs:
        for name in facts.money if NET in run.stated else set(run.stated) & set(facts.money):
            if (key := (id(run.entries), run.start, run.end, name)) not in seen:
                seen.add(key)
                covered[name].update(run.lines)
    return {
        line
        for line in set().union(*covered.values())
        if all(line in covered[name] for name in facts.money if line.amounts.get(name))
    }
