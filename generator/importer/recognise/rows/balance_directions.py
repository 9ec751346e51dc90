"""Reads the column that gives a balance's direction: in the village's own book, 贷 is a deficit."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from decimal import Decimal
from itertools import pairwise

from generator.importer.recognise.columns.bank_exports import is_bank_export
from generator.importer.recognise.columns.header_rows import TableBlock
from generator.importer.recognise.rows.red_figures import figure_of
from generator.importer.recognise.rows.row_kinds import total_word
from generator.importer.recognise.rows.row_words import side_by_verb
from generator.readers.grid import Grid
from generator.readers.header_names import side_in
from generator.readers.normalise_label import normalise_label

_CREDIT = "贷"
_MARKS = frozenset(("借", _CREDIT, "平", ""))


def deficits(grid: Grid, rows: Sequence[int], block: TableBlock, texts: Sequence[str]) -> list[int]:
    """Return the rows whose balance lacks its minus; ``texts`` are the table's titles and headings.

    A column of 借 and 贷 may also give each entry's side. Then the balances hold better as they stand.
    """
    places = {column.field.role: column.index for column in block.columns}
    if not {"income", "expense", "balance"} <= places.keys():
        return []
    figures = ((row, figure_of(grid.rows[row][places["balance"]])) for row in rows)
    balances = {row: figure for row, figure in figures if figure is not None}
    for place in range(block.first, block.last + 1):
        marks = {row: normalise_label(grid.rows[row][place].text).removesuffix("方") for row in balances}
        if _CREDIT not in marks.values() or not _MARKS.issuperset(marks.values()):
            continue
        flows = {
            row: (figure_of(cells[places["income"]]) or Decimal(0))
            - (figure_of(cells[places["expense"]]) or 0)
            for row in rows
            if not total_word((cells := grid.rows[row])[block.first : block.last + 1])
        }
        for above, row in pairwise(balances):
            marks[row] = marks[row] or marks[above]  # a direction may be written only where it changes
        owed = {row: -figure for row, figure in balances.items() if figure > 0 and marks[row] == _CREDIT}
        gain = _links(balances | owed, flows) - _links(balances, flows)
        # The mark beside a balance without an entry can only be that of the balance.
        is_meant = gain > 0 or (gain == 0 and any(not flows.get(row) for row in owed))
        if is_meant and not _may_be_the_banks(grid, block, flows, texts):
            return list(owed)
    return []


def _links(balances: Mapping[int, Decimal], flows: Mapping[int, Decimal]) -> int:
    """Return how many balances follow from the one before, read from the top or from the bottom."""
    counts = []
    for order in (list(flows), list(flows)[::-1]):
        count, running = 0, None
        for row in order:
            running = None if running is None else running + flows[row]
            if row in balances:
                count, running = count + (running == balances[row]), balances[row]
        counts.append(count)
    return max(counts)


def _may_be_the_banks(
    grid: Grid, block: TableBlock, flows: Mapping[int, Decimal], texts: Sequence[str]
) -> bool:
    """Return whether 借方 and 贷方 may be the bank's, to which a deposit is a balance in 贷."""
    columns = {column.field.role: column for column in block.columns}
    heading = columns["income"].heading
    if not heading.startswith("借") or side_in(heading):
        return False
    lead = columns.get("lead")
    sides = {row: side_by_verb(grid.rows[row][lead.index].text) for row in flows} if lead else {}
    votes = sum(
        1 if (flows[row] > 0) == (side == "income") else -1
        for row, side in sides.items()
        if side and flows[row]
    )
    return votes < 0 or (votes == 0 and is_bank_export(texts))
