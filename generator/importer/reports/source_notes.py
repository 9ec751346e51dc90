"""Says which cells of the clerk's files an import left out, and what it filled in by rule.

Each reason is printed once, with all the places to which it applies.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from pathlib import PurePath
from string import ascii_uppercase, digits

from generator.core.language import N_, _, join_texts, ngettext
from generator.read.grids.cell_findings import CellFinding, SkippedCells

# The sums of the guessed categories say the same as these notes, in one line.
_GUESSES = frozenset({"sheet-categories", "sheet-category-guessed"})
# A file, and one of its sheets.
_Sheet = tuple[str, str]


def is_worth_reporting(skipped: SkippedCells) -> bool:
    """Return whether cells may hold data, unlike a title, a heading or a signature."""
    return not skipped.is_understood or skipped.role is not None or bool(skipped.amounts)


def is_worth_verifying(note: CellFinding, *, has_guessed_sums: bool) -> bool:
    """Return whether no other line of a brief report shows the result of an automatic step."""
    return not (has_guessed_sums and note.finding.code in _GUESSES)


def without_reported_columns(
    skipped: Sequence[tuple[str, SkippedCells]], findings: Sequence[tuple[str, CellFinding]]
) -> list[tuple[str, SkippedCells]]:
    """Return ``skipped`` without the columns of which a finding already says that they were not imported."""
    reported = {
        (file, finding.sheet, finding.cell.rstrip(digits))
        for file, finding in findings
        if finding.finding.code == "sheet-heading-left"
    }
    return [
        (file, cells)
        for file, cells in skipped
        if cells.row is not None or (file, cells.sheet, cells.column) not in reported
    ]


def skipped_lines(skipped: Sequence[tuple[str, SkippedCells]], *, names_files: bool) -> Iterator[str]:
    """Yield the rows and columns that were not imported; each of ``skipped`` comes with its file."""
    by_reason: dict[str, dict[_Sheet, list[SkippedCells]]] = {}
    for file, cells in skipped:
        by_reason.setdefault(cells.why, {}).setdefault((file, cells.sheet), []).append(cells)
    for why, by_sheet in by_reason.items():
        parts = {sheet: _skipped_part(cells) for sheet, cells in by_sheet.items()}
        yield _("{places} not imported ({why})").format(places=_places(parts, names_files), why=why)


def filled_lines(notes: Sequence[tuple[str, CellFinding]], *, names_files: bool) -> Iterator[str]:
    """Yield what was done by rule; each of the ``notes`` comes with its file."""
    by_message: dict[str, dict[_Sheet, set[int]]] = {}
    for file, note in notes:
        rows = by_message.setdefault(note.finding.message, {}).setdefault((file, note.sheet), set())
        if digits := note.cell.lstrip(ascii_uppercase):
            rows.add(int(digits))
    for message, by_sheet in by_message.items():
        parts = {sheet: _rows_text(rows) for sheet, rows in by_sheet.items()}
        yield _("Note on {where}: {message}").format(where=_places(parts, names_files), message=message)


def _skipped_part(skipped: Sequence[SkippedCells]) -> str:
    """Return the rows and columns of one sheet; "" if the whole sheet was skipped."""
    parts = [_rows_text({cells.row for cells in skipped if cells.row is not None})]
    for cells in skipped:
        if cells.heading:
            parts.append(_("column “{heading}”").format(heading=cells.heading))
        elif cells.row is None and cells.column:
            parts.append(_("column {column}").format(column=cells.column))
    return join_texts(N_(", "), filter(None, parts))


def _places(parts: dict[_Sheet, str], names_files: bool) -> str:
    """Return the places in several sheets. Sheets that have the same part share one mention of it."""
    sheets_by_part: dict[str, list[str]] = {}
    for (file, sheet), part in parts.items():
        name = _full_name(file, sheet) if names_files else sheet
        sheets_by_part.setdefault(part, []).append(name)
    places = []
    for part, sheets in sheets_by_part.items():
        places.append(join_texts(" ", filter(None, (join_texts(N_(", "), sheets), part))))
    return join_texts(N_("; "), places)


def _full_name(file: str, sheet: str) -> str:
    # The only sheet of a text file is named after the file.
    if sheet in ("", PurePath(file).stem):
        return file
    return f"{file} {sheet}"


def _rows_text(rows: set[int]) -> str:
    if not rows:
        return ""
    return ngettext("row {rows}", "rows {rows}", len(rows)).format(rows=_ranges(sorted(rows)))


def _ranges(rows: Sequence[int]) -> str:
    """Return 1–3、5 for rows in order: a form may end in a thousand blank ones."""
    runs: list[list[int]] = []
    for row in rows:
        if runs and row == runs[-1][-1] + 1:
            runs[-1] = [runs[-1][0], row]
        else:
            runs.append([row])
    return join_texts(N_(", "), ("–".join(map(str, run)) for run in runs))
