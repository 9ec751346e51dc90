"""Reads the paragraphs and tables of a Word file, a text or a workbook, in their order."""

from __future__ import annotations

from collections.abc import Iterator

from generator.core.language import N_, WordedError, _, join_texts
from generator.importer.workbooks.open_file import open_workbook
from generator.read.documents.prose.wrapped_lines import join_wrapped
from generator.read.formats.cells.grid import Cell, Grid, Kind
from generator.read.formats.decode_text import readings, searchable_texts
from generator.read.formats.office.text_blocks import (
    Block,
    DocumentTable,
    Paragraph,
    UnreadPart,
)
from generator.read.formats.office.word_body import BODY, read_word_body
from generator.read.formats.office.zip_reader import UnpackError, ZipMembers
from generator.read.formats.text_piece import ReadingLimits
from generator.read.tables.csv_file import encoding_finding

__all__ = ["Block", "DocumentTable", "Paragraph", "SourceError", "read_source"]

_OLD_WORD = b"\xd0\xcf\x11\xe0"
_SHEETS = (".xlsx", ".xlsm", ".xls", ".et", ".ods", ".csv", ".tsv")


class SourceError(WordedError):
    """A file has no usable text; the message says what to do."""


def read_source(name: str, content: bytes, sheet: str = "") -> tuple[Block, ...]:
    """Return the blocks of a file, of one ``sheet`` in it, or of a pasted text; raises SourceError."""
    suffix = name[name.rfind(".") :].lower()
    if suffix in _SHEETS:
        return tuple(_sheet_blocks(name, content, sheet))
    if content.startswith(b"PK"):
        return _word_blocks(name, content)
    if content.startswith(_OLD_WORD):
        raise SourceError(
            _(
                "“{name}” is in the old Word format. "
                "Open it and save it as .docx, or copy its text and paste that."
            ).format(name=name)
        )
    if content.startswith(b"%PDF") or not searchable_texts(content):
        raise SourceError(
            _(
                "No text can be read in “{name}”. Copy the text and paste it, or fill in field by field."
            ).format(name=name)
        )
    # The text in each encoding that it may have.
    possible = readings(content)
    if len(possible) != 1:
        finding = encoding_finding(content, name)
        raise SourceError(join_texts(N_(". "), (finding.message, finding.hint)))
    text = possible[0].text
    if suffix == ".md":
        from generator.read.documents.prose.markdown_lines import markdown_lines

        lines = join_wrapped(markdown_lines(text.splitlines()), is_markdown=True)
        return tuple(line for _number, line in lines)
    return tuple(_text_blocks(text))


def _text_blocks(text: str) -> Iterator[Block]:
    """Yield lines as paragraphs; lines with tabs that follow each other are a table copied from a sheet."""
    rows: list[tuple[str, ...]] = []
    for line in [*text.replace("\r\n", "\n").replace("\r", "\n").split("\n"), ""]:
        if "\t" in (line if rows else line.strip("\t ")):
            rows.append(tuple(cell.strip() for cell in line.split("\t")))
            continue
        if rows:
            yield DocumentTable(tuple(rows))
            rows = []
        if line.strip():
            yield Paragraph(line.strip())


def _sheet_blocks(name: str, content: bytes, sheet: str) -> Iterator[Block]:
    workbook, findings = open_workbook(content, name)
    if not workbook.grids:
        reasons = join_texts(N_("; "), (finding.finding.message for finding in findings))
        raise SourceError(_("“{name}” cannot be opened: {said}").format(name=name, said=reasons))
    for grid in workbook.grids:
        if grid.is_hidden and not sheet:
            yield UnreadPart(_("hidden sheet"))
        elif sheet in ("", grid.name):
            yield from grid_blocks(grid)


def grid_blocks(grid: Grid) -> Iterator[Block]:
    """Yield what a sheet shows: its titles as paragraphs, the rest as one table."""
    texts = [[_cell(cell) for cell in row] for row in grid.rows]
    unseen = [
        (row, column)
        for row, cells in enumerate(texts)
        for column, text in enumerate(cells)
        if text and _is_unseen(grid, row, column)
    ]
    for row, column in unseen:
        texts[row][column] = ""
    kept = [row for row, cells in enumerate(texts) if any(cells)]
    for merge in grid.merges:
        for row in range(merge.top + 1, min(merge.bottom + 1, len(texts))):
            if merge.left < grid.width:
                texts[row][merge.left] = texts[merge.top][merge.left]
    while kept and sum(map(bool, texts[kept[0]])) == 1:
        yield Paragraph("".join(texts[kept.pop(0)]))
    exact = {}
    for number, row in enumerate(kept):
        for column, cell in enumerate(grid.rows[row]):
            if not cell.is_rounded or not texts[row][column]:
                continue
            if cell.exact:
                exact[number, column] = cell.exact
            elif cell.number is not None:
                exact[number, column] = f"{cell.number:f}"
    if kept:
        rows = tuple(tuple(texts[row]) for row in kept)
        yield DocumentTable(rows, grid.name, exact=exact, sheet_rows=tuple(row + 1 for row in kept))
    if unseen:
        yield UnreadPart(_("hidden or struck-out cells"))
    if any(grid.rows_in(grid.struck_by_rule, column).intersection(kept) for column in range(grid.width)):
        yield UnreadPart(
            _("conditional formatting; first delete any rows that it strikes out"), may_matter=True
        )


def _is_unseen(grid: Grid, row: int, column: int) -> bool:
    is_hidden = row in grid.hidden_rows or column in grid.hidden_columns
    return is_hidden or (row, column) in grid.struck or (row, column) in grid.unseen


def _cell(cell: Cell) -> str:
    if cell.kind in (Kind.ERROR, Kind.UNCOUNTED, Kind.LOST):
        # An empty text would count as 0, so such a cell must stay visibly broken.
        return cell.text or "#N/A"
    return str(cell.day) if cell.day is not None else cell.text.strip()


def _word_blocks(name: str, content: bytes) -> tuple[Block, ...]:
    try:
        package = ZipMembers(content, ReadingLimits())
        if BODY not in package:
            raise SourceError(_("“{name}” is not a Word file.").format(name=name))
        return read_word_body(package)
    except UnpackError:
        raise SourceError(
            _("“{name}” is damaged or has a password. Save a new copy and upload it.").format(name=name)
        ) from None
