"""Records the disposition of each non-empty cell: imported, interpreted or ignored, and why.

A cell's *disposition* is what the import did with it. The *account* of a sheet is the list of CellSpans that
covers all its non-empty cells.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from enum import StrEnum

from generator.core.language import N_, _
from generator.read.formats.cells.amounts import is_nothing
from generator.read.formats.cells.grid import Grid, cell_name, column_name
from generator.read.grids.cell_findings import CellFinding, FindingFactory, SkippedCells


class Disposition(StrEnum):
    """What the import did with a cell.

    TAKEN: copied into a record. UNDERSTOOD: recognised, but not data (a heading, a total). LEFT_OUT: dropped.
    OPEN: unexplained, which blocks the import until the clerk answers a finding.
    """

    TAKEN = "taken"
    UNDERSTOOD = "understood"
    LEFT_OUT = "left_out"
    OPEN = "open"


DISPOSITION_WORDS = {
    Disposition.TAKEN: N_("imported"),
    Disposition.UNDERSTOOD: N_("recognised as titles, headings, totals or similar"),
    Disposition.LEFT_OUT: N_("left out"),
    Disposition.OPEN: N_("not yet understood"),
}
_Reason = tuple[Disposition, str]


@dataclass(frozen=True, slots=True)
class CellSpan:
    """The ``count`` filled cells of one column from row ``first`` to ``last``, which share a disposition.

    ``why`` is the field that took them, or the reason. Rows and the column count from 0.
    """

    sheet: str
    column: int
    first: int
    last: int
    count: int
    disposition: Disposition
    why: str

    @property
    def cells(self) -> str:
        """Return the span as a spreadsheet names it: C3:C9."""
        ends = dict.fromkeys((self.first, self.last))
        return ":".join(cell_name(row, self.column) for row in ends)


def classify_cells(
    grid: Grid,
    rows: Iterable[int],
    taken: Mapping[int, Sequence[Mapping[int, str]]],
    skipped: Sequence[SkippedCells],
) -> list[CellSpan]:
    """Return the dispositions of the cells in ``rows``.

    ``taken`` gives, by row, a mapping from column to field for each record that was read from that row.
    """
    by_row: dict[int, list[SkippedCells]] = {}
    for entry in skipped:
        if entry.row is not None:
            by_row.setdefault(entry.row - 1, []).append(entry)
    by_column = {entry.column: _reason(entry) for entry in skipped if entry.row is None and entry.column}
    columns = [by_column.get(column_name(column)) for column in range(grid.width)]

    def disposition_of(row: int, column: int) -> _Reason:
        for fields in taken.get(row, ()):
            if column in fields:
                return Disposition.TAKEN, fields[column]
        for entry in by_row.get(row, ()):
            if entry.bounds is None or entry.bounds[0] <= column <= entry.bounds[1]:
                return _reason(entry)
        if is_nothing(grid.rows[row][column].text):
            return Disposition.UNDERSTOOD, _("means none")
        return columns[column] or (Disposition.OPEN, "")

    return _all_spans(grid, rows, disposition_of)


def merged_dispositions(
    grid: Grid, rows: Iterable[int], parts: Iterable[tuple[Grid, Sequence[CellSpan]]]
) -> list[CellSpan]:
    """Return one disposition for each cell of a table that was read in ``parts``, one for each account.

    A cell that is in no part is a total or a balance, which the split has verified or added up.
    """
    reasons: dict[tuple[int, int], _Reason] = {}
    for part, spans in parts:
        for span in spans:
            for row in range(span.first, span.last + 1):
                cell = row, span.column
                is_preferred = cell not in reasons or span.disposition is Disposition.TAKEN
                if is_preferred and not part.rows[row][span.column].is_blank:
                    reasons[cell] = span.disposition, span.why
    summed = Disposition.UNDERSTOOD, _("a total or a balance")
    return _all_spans(grid, rows, lambda row, column: reasons.get((row, column), summed))


def _all_spans(
    grid: Grid, rows: Iterable[int], disposition_of: Callable[[int, int], _Reason]
) -> list[CellSpan]:
    ordered = sorted(rows)
    return [
        span
        for column in range(grid.width)
        for span in _spans(
            grid.name,
            column,
            ((row, disposition_of(row, column)) for row in ordered if not grid.rows[row][column].is_blank),
        )
    ]


def whole_sheet(grid: Grid, disposition: Disposition, why: str = "") -> list[CellSpan]:
    """Return the spans of a sheet whose cells all have the same disposition."""
    return [
        replace(span, disposition=disposition, why=why)
        for span in classify_cells(grid, range(len(grid.rows)), {}, ())
    ]


def _reason(entry: SkippedCells) -> _Reason:
    return Disposition.UNDERSTOOD if entry.is_understood else Disposition.LEFT_OUT, entry.why


def _spans(sheet: str, column: int, cells: Iterable[tuple[int, _Reason]]) -> Iterator[CellSpan]:
    first = 0
    last = 0
    count = 0
    current: _Reason | None = None
    for row, reason in cells:
        if reason != current:
            if current is not None:
                yield CellSpan(sheet, column, first, last, count, *current)
            first = row
            count = 0
            current = reason
        last = row
        count += 1
    if current is not None:
        yield CellSpan(sheet, column, first, last, count, *current)


def without_disposition(
    account: Iterable[CellSpan], findings: Iterable[CellFinding], reporter: FindingFactory
) -> list[CellFinding]:
    """Return a finding for each OPEN span, unless another error blocks the table and may explain them."""
    if any(finding.finding.is_error for finding in findings):
        return []
    return [
        reporter.finding("sheet-cell-outside", span.first, span.column)
        for span in account
        if span.disposition is Disposition.OPEN
    ]
