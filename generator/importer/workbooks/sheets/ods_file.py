"""OpenDocument workbooks (.ods), as LibreOffice saves them: sheets streamed from their XML."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from datetime import date
from functools import lru_cache
from itertools import product

from generator.core.system.lazy_regex import lazy_regex
from generator.importer.workbooks.sheets.ods_styles import OdsColours, OdsStyles
from generator.importer.workbooks.sheets.shared_formulas import in_a1_notation
from generator.importer.workbooks.sheets.workbook_size import MOST_COLUMNS, WorkbookSize
from generator.read.formats.cells.grid import (
    BLANK,
    NOT_CALCULATED,
    UNKNOWN_RANGE,
    Cell,
    Grid,
    Kind,
    Merge,
    SheetDetails,
    day_cell,
    number_cell,
    shown_cell,
    text_cell,
)
from generator.read.formats.cells.number_format import (
    ShownNumber,
    shown_in,
)
from generator.read.formats.office.xml_parts import local, parse_xml
from generator.read.formats.office.zip_reader import UnpackError
from generator.read.formats.text_piece import DAMAGED

_NUMBERS = ("float", "currency", "percentage")
_HIDDEN_ROWS = ("collapse", "filter")
# Elements inside a cell that are not part of the cell's text.
_EMBEDDED = ("annotation", "frame", "shapes", "custom-shape", "detective")
# LibreOffice repeats some attributes in its own namespace, and marks errors only there.
_EXTENSION = "calcext:"
_EXTENSION_TYPE = f"{_EXTENSION}value-type"
_SHEET_NAME = lazy_regex(r"('[^']*'|[^.: ]*)\.")
_DAY = lazy_regex(r"(-?[0-9]{4,})-([0-9]{2})-([0-9]{2})")


@dataclass(slots=True)
class _Sheet(SheetDetails):
    """One sheet while it is read; each row ends at its last filled cell.

    ``silent`` lists the number cells that have no display text.
    """

    rows: list[list[Cell]] = field(default_factory=list)
    noted_rows: set[int] = field(default_factory=set)
    silent: list[tuple[int, int]] = field(default_factory=list)
    formulas: dict[tuple[int, int], str] = field(default_factory=dict)
    red: set[tuple[int, int]] = field(default_factory=set)
    indented: set[tuple[int, int]] = field(default_factory=set)


def read_ods_grids(parts: Iterable[bytes]) -> tuple[Grid, ...]:
    """Return the sheets of an .ods from its XML files (``parts``) of styles and content; a flat one has one.

    Raises UnpackError or WorkbookTooLargeError.
    """
    reader = _OdsReader()
    for part in parts:
        parse_xml(part, reader.start, reader.end, reader.text)
    return reader.grids()


@lru_cache(maxsize=512)
def _local(name: str) -> str:
    """Return an attribute's name without its namespace, "" for LibreOffice's repeated attributes."""
    return "" if name.startswith(_EXTENSION) else local(name)


def _count(attributes: dict[str, str], name: str) -> int:
    """Return how many times a row, column or cell stands; raises UnpackError unless at least once."""
    count = int(attributes.get(name, "1"))
    if count < 1:
        raise UnpackError(DAMAGED)
    return count


class _OdsReader:
    """Streams a document: styles first, then sheet by sheet, row by row."""

    def __init__(self) -> None:
        self._styles = OdsStyles()
        self._colours = OdsColours()
        self._sheets: list[_Sheet] = []
        self._size = WorkbookSize()
        self._counts_from_1904 = self._shows_numbers = False
        self._column = self._blank_rows = self._embedded_depth = 0
        # 0 outside a row.
        self._row_repeat = 0
        self._row: list[Cell] = []
        self._columns: list[str] = []
        self._row_style = self._range = ""
        self._is_row_hidden = self._has_note = self._is_struck = False
        self._cell: dict[str, str] | None = None
        self._texts: list[str] = []

    def start(self, name: str, qualified: dict[str, str]) -> None:
        """Handle an opening tag."""
        attributes = {local_name: value for key, value in qualified.items() if (local_name := _local(key))}
        if self._embedded_depth or name in _EMBEDDED:
            self._embedded_depth += 1
            self._has_note |= name == "annotation"
        elif name in ("table-cell", "covered-table-cell"):
            self._cell = attributes | (
                {"value-type": "error"} if qualified.get(_EXTENSION_TYPE) == "error" else {}
            )
            self._texts = []
            self._is_struck = False
        elif self._cell is not None:
            self._in_text(name, attributes)
        elif name in ("table", "table-row") and self._row_repeat:
            raise UnpackError(DAMAGED)
        elif name == "table-row":
            self._row = []
            self._column = 0
            self._row_repeat = _count(attributes, "number-rows-repeated")
            self._row_style = attributes.get("default-cell-style-name", "")
            self._is_row_hidden = attributes.get("visibility") in _HIDDEN_ROWS
            self._has_note = False
        elif name == "table-column":
            self._start_column(attributes)
        elif name == "table":
            self._count_last_sheet()
            self._sheets.append(
                _Sheet(attributes.get("name", ""), self._styles.is_hidden(attributes.get("style-name", "")))
            )
            self._columns = []
            self._blank_rows = 0
        elif name == "conditional-format":
            self._range = qualified.get(f"{_EXTENSION}target-range-address", "")
        elif name == "condition":
            self._note_rule(qualified)
        elif name == "null-date":
            self._counts_from_1904 = attributes.get("date-value", "").startswith("1904")
        else:
            self._colours.start(name, attributes)
            if not self._colours.is_in_number_style:
                self._styles.start(name, attributes)

    def _note_rule(self, qualified: dict[str, str]) -> None:
        style = qualified.get(f"{_EXTENSION}apply-style-name", "")
        ranges = _SHEET_NAME.sub("", self._range).split() or [UNKNOWN_RANGE]
        if self._styles.is_struck(style):
            self._sheets[-1].struck_by_rule += ranges
        is_formula = qualified.get(f"{_EXTENSION}value", "").startswith("formula-is(")
        if is_formula and self._colours.is_red_in_rule(style):
            self._sheets[-1].red_by_rule += ranges

    def _count_last_sheet(self) -> None:
        if self._sheets:
            self._size.count_sheet(self._sheets[-1])

    def _start_column(self, attributes: dict[str, str]) -> None:
        first = len(self._columns)
        repeat = min(_count(attributes, "number-columns-repeated"), MOST_COLUMNS - first)
        self._columns += [attributes.get("default-cell-style-name", "")] * repeat
        if attributes.get("visibility") in _HIDDEN_ROWS:
            self._sheets[-1].hidden_columns.update(range(first, first + repeat))

    def _in_text(self, name: str, attributes: dict[str, str]) -> None:
        if name == "p":
            self._texts.append("")
        elif name == "s":
            self.text(" " * min(int(attributes.get("c", "1")), 100))
        elif name in ("tab", "line-break"):
            self.text("\t" if name == "tab" else "\n")
        elif name == "span":
            self._is_struck |= self._styles.is_struck(attributes.get("style-name", ""), "text")

    def text(self, text: str) -> None:
        """Collect the text of a paragraph inside a cell."""
        if self._cell is not None and not self._embedded_depth and self._texts:
            self._texts[-1] += text

    def end(self, name: str) -> None:
        """Handle a closing tag."""
        if self._embedded_depth:
            self._embedded_depth -= 1
        elif name in ("table-cell", "covered-table-cell") and self._cell is not None:
            self._end_cell(self._cell, is_covered=name != "table-cell")
            self._cell = None
        elif name == "table-row":
            self._end_row()
            self._row = []
            self._row_repeat = 0

    def _end_cell(self, attributes: dict[str, str], *, is_covered: bool) -> None:
        if not self._row_repeat:
            raise UnpackError(DAMAGED)
        sheet = self._sheets[-1]
        row = self._row_number
        column = self._column
        repeat = _count(attributes, "number-columns-repeated")
        self._column += repeat
        across = max(int(attributes.get("number-columns-spanned", "1")), 1)
        down = max(int(attributes.get("number-rows-spanned", "1")), 1)
        if across > 1 or down > 1:
            sheet.merges.append(Merge(row, column, row + down - 1, column + across - 1))
        cell = BLANK if is_covered else _cell_of(attributes, "\n".join(self._texts))
        if cell is BLANK:
            return
        default = self._row_style or (self._columns[column] if column < len(self._columns) else "")
        style = attributes.get("style-name", default)
        is_red = self._colours.is_red(style, cell.number or cell.stored)
        if is_red and (cell.stored or 0) < 0 and cell.text[:1].isdigit():
            cell = _cell_of(attributes, f"-{cell.text}")  # red ink stands for the minus
        sheet.count_cells(repeat * self._row_repeat, row + self._row_repeat, self._column)
        self._size.count_text(repeat * self._row_repeat * len(cell.text))
        if cell.number is not None:
            self._shows_numbers |= any(self._texts)
            sheet.silent += [] if any(self._texts) else [(row, column)]
        self._row += [BLANK] * (column - len(self._row)) + [cell] * repeat
        if formula := attributes.get("formula"):
            positions = product(range(row, row + self._row_repeat), range(column, self._column))
            sheet.formulas |= dict.fromkeys(positions, in_a1_notation(formula))
        if is_red:
            sheet.red.update(product(range(row, row + self._row_repeat), range(column, self._column)))
        if self._styles.is_indented(style):
            sheet.indented.update((row, column + index) for index in range(repeat))
        if self._is_struck or self._styles.is_struck(style):
            sheet.struck.update((row, column + index) for index in range(repeat))
        if self._styles.is_unseen(style):
            sheet.unseen.update((row, column + index) for index in range(repeat))

    @property
    def _row_number(self) -> int:
        return len(self._sheets[-1].rows) + self._blank_rows

    def _end_row(self) -> None:
        sheet, first = self._sheets[-1], self._row_number
        if not self._row:
            # A sheet ends with a blank row repeated a million times: create blank rows only
            # before a filled row.
            self._blank_rows += self._row_repeat
            return
        sheet.rows += [[] for _blank in range(self._blank_rows)]
        sheet.rows += [self._row] * self._row_repeat
        self._blank_rows = 0
        rows = range(first, first + self._row_repeat)
        sheet.hidden_rows.update(rows if self._is_row_hidden else ())
        sheet.noted_rows.update(rows if self._has_note else ())

    def grids(self) -> tuple[Grid, ...]:
        """Return the sheets that were read."""
        self._count_last_sheet()
        noted = frozenset(row for sheet in self._sheets for row in sheet.noted_rows)
        return tuple(self._grid(sheet, noted) for sheet in self._sheets)

    def _grid(self, sheet: _Sheet, noted: frozenset[int]) -> Grid:
        width = max(map(len, sheet.rows), default=0)
        if self._shows_numbers:
            for row, column in sheet.silent:
                # The file has display texts for its other numbers, so a format hides this one.
                number = sheet.rows[row][column].number
                if number is not None:
                    sheet.rows[row][column] = shown_cell(number, ShownNumber("", "", ""))
        rows = [[*row, *[BLANK] * (width - len(row))] for row in sheet.rows]
        grid = sheet.grid(rows, noted, counts_from_1904=self._counts_from_1904)
        return replace(
            grid, formulas=sheet.formulas, red=frozenset(sheet.red), indented=frozenset(sheet.indented)
        )


def _cell_of(attributes: dict[str, str], text: str) -> Cell:
    """Return the cell for an element's value and display text."""
    kind = attributes.get("value-type", "")
    if kind == "error" or (attributes.get("formula") and text.startswith(("#", "Err:"))):
        return Cell(Kind.ERROR, text)
    if kind in _NUMBERS:
        cell = number_cell(float(attributes["value"]))
        shown = shown_in(text, cell.number) if cell.number is not None and text else None
        return cell if shown is None or cell.number is None else shown_cell(cell.number, shown)
    if kind == "date":
        match = _DAY.match(attributes.get("date-value", ""))
        if match is None:
            raise UnpackError(DAMAGED)
        day = date(int(match[1]), int(match[2]), int(match[3]))
        return replace(day_cell(day), is_rounded=bool(text) and f"{day:%y}" not in text)
    if kind == "boolean":
        return text_cell("是" if attributes.get("boolean-value") == "true" else "否")
    if not kind and not text and attributes.get("formula"):
        return NOT_CALCULATED
    return text_cell(text or attributes.get("string-value", ""))
