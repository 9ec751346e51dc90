"""Shows which cells of a sheet were imported or ignored: as counts, lists and grid marks.

A cell's disposition is what the import did with it: imported it (TAKEN), understood it as a heading or total,
left it out, or could not decide (OPEN). A table's ``draft`` is its parsed content.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass

from generator.core.language import join_list, translate_message
from generator.desk.pages.views.sheet_view import SheetView
from generator.desk.pages.views.upload_view import OPEN_CATEGORIES, Tab
from generator.importer.dispositions.cell_dispositions import DISPOSITION_WORDS, CellSpan, Disposition
from generator.importer.import_results import ImportedTable, ImportReport
from generator.read.formats.cells.grid import Grid, cell_name, column_name

_LISTED_SPANS = 12


@dataclass(frozen=True, slots=True)
class DispositionView:
    """The ``count`` cells that have one disposition; ``reasons`` are (field or reason, cells)."""

    disposition: str
    title: str
    count: int
    reasons: tuple[tuple[str, str], ...]


@dataclass(frozen=True, slots=True)
class GridMarks:
    """The marks of the rows on a page: style classes by cell.

    ``pinned`` are the style classes of the columns of categories, which stay in sight, by letter.
    """

    cells: Mapping[str, str]
    pinned: Mapping[str, str]


def dispositions_of(report: ImportReport, tab: Tab) -> list[DispositionView]:
    """Return how many cells of a sheet have each disposition, and which."""
    spans = _spans(report, tab)
    views = []
    for disposition, title in DISPOSITION_WORDS.items():
        by_reason: dict[str, list[CellSpan]] = {}
        for span in spans:
            if span.disposition is disposition:
                by_reason.setdefault(span.why, []).append(span)
        if by_reason:
            count = sum(span.count for group in by_reason.values() for span in group)
            reasons = tuple((why, _format_spans(group)) for why, group in by_reason.items())
            views.append(DispositionView(disposition.value, translate_message(title), count, reasons))
    return views


def _spans(report: ImportReport, tab: Tab) -> list[CellSpan]:
    return [span for file, span in report.dispositions if (file, span.sheet) == (tab.file, tab.sheet)]


def _format_spans(spans: Sequence[CellSpan]) -> str:
    text = join_list(span.cells for span in spans[:_LISTED_SPANS])
    return text + ("…" if len(spans) > _LISTED_SPANS else "")


def marks_of(
    report: ImportReport,
    tab: Tab,
    tables: Sequence[ImportedTable],
    view: SheetView,
    withheld: Iterable[tuple[int, int]],
) -> GridMarks:
    """Return the marks for the rows that ``view`` shows."""
    assert tab.grid is not None
    dispositions = _dispositions_by_row(tab.grid, _spans(report, tab), {row.number - 1 for row in view.rows})
    cells = {
        cell_name(row, column): "unplaced" if disposition is Disposition.OPEN else "aside"
        for row, by_column in dispositions.items()
        for column, disposition in by_column.items()
        if disposition in (Disposition.OPEN, Disposition.LEFT_OUT)
    }
    cells |= {
        finding.cell: "unsure"
        for finding in (*tab.findings, *tab.read_back)
        if finding.finding.code in OPEN_CATEGORIES
    }
    cells |= dict.fromkeys(negated_cells(report, tab.file, tab.sheet), "negated")
    cells |= {cell_name(*position): "withheld" for position in withheld}
    return GridMarks(cells, _pinned_column_classes(tables))


def negated_cells(report: ImportReport, file: str, sheet: str) -> set[str]:
    """Return the names of a sheet's cells whose red amounts were read as negative."""
    return {
        note.cell
        for source, note in report.read_back()
        if (source, note.sheet, note.finding.code) == (file, sheet, "sheet-red-negative")
    }


def _dispositions_by_row(
    grid: Grid, spans: Iterable[CellSpan], rows: Collection[int]
) -> dict[int, dict[int, Disposition]]:
    dispositions: dict[int, dict[int, Disposition]] = {}
    for span in spans:
        for row in range(span.first, span.last + 1):
            if row in rows and span.column < grid.width and not grid.rows[row][span.column].is_blank:
                dispositions.setdefault(row, {})[span.column] = span.disposition
    return dispositions


def _pinned_column_classes(tables: Iterable[ImportedTable]) -> dict[str, str]:
    columns: set[int] = set()
    for draft in (table.draft for table in tables):
        name = draft.item.schema.name_of("category") or ""
        columns |= {block[name] for block in draft.columns if name in block}
        columns |= {
            index for added in draft.added for index, field in added.columns.items() if field.name == name
        }
    # Income and expense side by side have one each.
    letters = map(column_name, sorted(columns, reverse=True))
    return dict(zip(letters, ("pinned", "pinned second"), strict=False))
