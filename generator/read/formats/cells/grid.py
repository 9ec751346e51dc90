"""A clerk's sheet as a grid of cells, with their types, formats and hidden parts."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from enum import StrEnum
from functools import lru_cache
from typing import NamedTuple

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.look_alikes import without_look_alikes
from generator.read.formats.cells.number_format import ShownNumber, hides_year, shown_number, shown_text

# A spreadsheet keeps 15 digits and loses the rest.
EXACT_DIGITS = 15
_TOO_LONG = Decimal(10) ** EXACT_DIGITS
# Symbols that a format may add to an amount without changing its value.
_NEUTRAL_SYMBOLS = re.compile(r"[\s+¥￥]|RMB|CNY|人民币")
# Words or punctuation among the digits (3角5分, 0123-4567) turn a number into text.
_NON_NUMERAL = lazy_regex(r"[^0-9., /〇零一二三四五六七八九十百千万亿壹贰叁肆伍陆柒捌玖拾佰仟]")
CELL_NAME = re.compile(r"([A-Z]{1,3})([1-9][0-9]{0,6})")
_MINUS = lazy_regex(r"[-−(（)）]")
_LAST_COLUMN = "XFD"
_LAST_ROW = 1_048_576
# The range of a conditional format whose file does not say where it applies.
UNKNOWN_RANGE = "?"
XML_LIMIT = 128 * 1024 * 1024
CELL_LIMIT = 400_000
AREA_LIMIT = 2_000_000


class WorkbookTooLargeError(Exception):
    """A sheet exceeds the limit on cells or on area."""

    def __init__(self, sheet: str, limit: int) -> None:
        super().__init__(sheet)
        self.sheet = sheet
        self.limit = limit


class Kind(StrEnum):
    """What a cell holds."""

    BLANK = "blank"
    TEXT = "text"
    NUMBER = "number"
    DAY = "day"
    ERROR = "error"  # #REF!, #DIV/0! and the like
    UNCOUNTED = "uncounted"  # a formula whose result was never saved
    LOST = "lost"  # a number of more digits than a spreadsheet keeps


# Cells are shared, and must never be changed. The class is not frozen only because creating a frozen cell
# takes four times as long.
@dataclass(slots=True, unsafe_hash=True)
class Cell:
    """One cell of a sheet.

    A number that its format shows as something else, such as 30.0万元, is of the kind TEXT. A zero that is
    not shown is BLANK, and keeps its ``number``.
    """

    kind: Kind
    # What a clerk sees in the cell.
    text: str = ""
    # Exact to 15 significant digits.
    number: Decimal | None = None
    day: date | None = None
    # For a number that is shown as a text: that text with all its digits, and the number behind it.
    exact: str = ""
    stored: Decimal | None = None
    # Whether the format leaves out digits, or the year of a date.
    is_rounded: bool = False
    # Stored, because the table reader asks this of every cell about twenty times.
    is_blank: bool = field(init=False, compare=False, repr=False)

    def __post_init__(self) -> None:
        self.is_blank = self.kind is Kind.BLANK


BLANK = Cell(Kind.BLANK)


NOT_CALCULATED = Cell(Kind.UNCOUNTED)


TRUNCATED = Cell(Kind.LOST)


class Merge(NamedTuple):
    """A block of merged cells, all four counted from 0 and included."""

    top: int
    left: int
    bottom: int
    right: int


class SeenCell(NamedTuple):
    """The OCR confidence of a cell, and its corners as fractions of the picture's width and height."""

    sureness: float
    corners: tuple[tuple[float, float], ...]


@dataclass(frozen=True, slots=True)
class Grid:
    """One sheet. ``rows[i][j]`` is row i+1, column j+1; all rows are equally long.

    A cell's position is its row and its column, both counted from 0.
    """

    name: str
    rows: Sequence[Sequence[Cell]]
    merges: tuple[Merge, ...] = ()
    hidden_rows: frozenset[int] = frozenset()
    hidden_columns: frozenset[int] = frozenset()
    is_hidden: bool = False
    counts_from_1904: bool = False
    # The rows that have a note in any sheet of the workbook.
    noted_rows: frozenset[int] = frozenset()
    # The real length of each row of a text file; empty for a workbook.
    widths: tuple[int, ...] = ()
    # Cells that are struck out.
    struck: frozenset[tuple[int, int]] = frozenset()
    # Cells that are white on white.
    unseen: frozenset[tuple[int, int]] = frozenset()
    # The ranges in which a conditional format may strike cells out.
    struck_by_rule: tuple[str, ...] = ()
    # Missing columns that were appended on the right, with their allowed words.
    added: Mapping[int, tuple[str, ...]] = field(default_factory=dict)
    # The texts that were typed into the added columns.
    beyond: Mapping[tuple[int, int], str] = field(default_factory=dict)
    # Cells that were read by OCR, and have not been retyped since.
    seen: Mapping[tuple[int, int], SeenCell] = field(default_factory=dict)
    # In A1 notation, without "=". In an .xls, the text of every formula is "".
    formulas: Mapping[tuple[int, int], str] = field(default_factory=dict)
    # Cells that their font or their number format shows in red.
    red: frozenset[tuple[int, int]] = frozenset()
    # The ranges that a conditional format may show in red, by a formula that is not evaluated. A rule on
    # a cell's own value is left out, because its colour says nothing that the figure does not.
    red_by_rule: tuple[str, ...] = ()
    # Cells that the clerk edited.
    typed: frozenset[tuple[int, int]] = frozenset()
    # Cells whose style moves their text to the right.
    indented: frozenset[tuple[int, int]] = frozenset()
    # The character between the cells of a text file.
    separator: str = ""
    # The row that was made from the key above a YAML table's list.
    key_row: int | None = None

    @property
    def width(self) -> int:
        """Return how many columns there are."""
        return len(self.rows[0]) if self.rows else 0

    @property
    def is_text_file(self) -> bool:
        """Return whether the grid came from a text file, whose cells have no types or formats."""
        return bool(self.widths)

    def looks_of(self, row: int, column: int) -> tuple[str, ...]:
        """Return how a cell is styled, where that may change its meaning: "red", "struck" or "white"."""
        styled = {"red": self.red, "struck": self.struck, "white": self.unseen}
        return tuple(look for look, cells in styled.items() if (row, column) in cells)

    def rows_in(self, ranges: Iterable[str], column: int) -> set[int]:
        """Return the rows whose cell in ``column`` is in one of the ``ranges`` of conditional formats."""
        rows: set[int] = set()
        next_row = 0
        # Thousands of ranges may overlap. In this order, each row is added once.
        for top, left, bottom, right in sorted(map(_range_bounds, ranges)):
            if left <= column <= right:
                rows.update(range(max(top, next_row), min(bottom + 1, len(self.rows))))
                next_row = max(next_row, bottom + 1)
        return rows

    def with_cells(self, changed: Mapping[tuple[int, int], Cell]) -> Grid:
        """Return the sheet with other cells in the places (row, column) of ``changed``."""
        if not changed:
            return self
        rows = [list(row) for row in self.rows]
        for (row, column), cell in changed.items():
            rows[row][column] = cell
        return replace(self, rows=rows)


@dataclass(slots=True)
class SheetDetails:
    """Collects the properties of a sheet while it is read; see ``Grid``."""

    name: str
    is_hidden: bool = False
    merges: list[Merge] = field(default_factory=list)
    hidden_rows: set[int] = field(default_factory=set)
    hidden_columns: set[int] = field(default_factory=set)
    struck: set[tuple[int, int]] = field(default_factory=set)
    unseen: set[tuple[int, int]] = field(default_factory=set)
    struck_by_rule: list[str] = field(default_factory=list)
    red_by_rule: list[str] = field(default_factory=list)
    cells: int = 0
    height: int = field(default=0, init=False)
    width: int = field(default=0, init=False)

    def count_cells(self, more: int, height: int, width: int) -> None:
        """Count ``more`` cells that reach this height and width; raises WorkbookTooLargeError."""
        self.cells += more
        self.height = max(self.height, height)
        self.width = max(self.width, width)
        if self.cells > CELL_LIMIT:
            raise WorkbookTooLargeError(self.name, CELL_LIMIT)
        if self.height * self.width > AREA_LIMIT:
            raise WorkbookTooLargeError(self.name, AREA_LIMIT)

    def grid(
        self, rows: Sequence[Sequence[Cell]], noted_rows: frozenset[int], *, counts_from_1904: bool
    ) -> Grid:
        """Return the sheet with its ``rows``; a merge ends just beyond them at the latest."""
        width = len(rows[0]) if rows else 0
        merges = (
            Merge(
                merge.top, merge.left, min(merge.bottom, len(rows)), min(merge.right, max(merge.left, width))
            )
            for merge in self.merges
            if merge.top < len(rows)
        )
        return Grid(
            name=self.name,
            rows=rows,
            merges=tuple(merges),
            hidden_rows=frozenset(self.hidden_rows),
            hidden_columns=frozenset(self.hidden_columns),
            is_hidden=self.is_hidden,
            counts_from_1904=counts_from_1904,
            noted_rows=noted_rows,
            struck=frozenset(self.struck),
            unseen=frozenset(self.unseen),
            struck_by_rule=tuple(self.struck_by_rule),
            red_by_rule=tuple(dict.fromkeys(self.red_by_rule)),
        )


class Workbook(NamedTuple):
    """A file's sheets. ``form`` is xlsx, xls or the encoding of a text file.

    Macros, cell notes and pictures are reported but not read.
    """

    file: str
    form: str
    grids: tuple[Grid, ...] = ()
    has_macros: bool = False
    has_pictures: bool = False


def text_cell(text: str) -> Cell:
    """Return the cell that holds ``text``; a text of only spaces gives a blank cell."""
    return Cell(Kind.TEXT, without_look_alikes(text)) if text.strip() else BLANK


def number_cell(value: float | int) -> Cell:
    """Return the cell of a number as a spreadsheet shows it; one beyond 15 digits is lost."""
    number = Decimal(f"{value:.{EXACT_DIGITS}g}") if isinstance(value, float) else Decimal(value)
    if not number.is_finite() or abs(number) >= _TOO_LONG:
        return TRUNCATED
    number = number.normalize()
    return Cell(Kind.NUMBER, f"{number:f}", number=number)


def formatted_cell(cell: Cell, code: str) -> Cell:
    """Return a cell as it is displayed with the number format ``code``."""
    if cell.kind is Kind.TEXT:
        text = shown_text(cell.text, code)
        return cell if text.strip() in ("", cell.text.strip()) else replace(cell, text=text)
    if cell.day is not None:
        return replace(cell, is_rounded=hides_year(code))
    return cell if cell.number is None else shown_cell(cell.number, shown_number(cell.number, code))


def shown_cell(number: Decimal, shown: ShownNumber) -> Cell:
    """Return the cell of a number that is displayed as ``shown``."""
    text = shown.text
    if not shown.digits:
        if number:
            return Cell(Kind.TEXT, text, stored=number)
        return Cell(Kind.NUMBER if text else Kind.BLANK, text, number=number)
    if _NON_NUMERAL.search(shown.digits):
        return Cell(Kind.TEXT, text, stored=number)
    scaled = abs(number * shown.scale)
    digits = f"{scaled.normalize():f}"
    is_rounded = _is_decimal(shown.digits) and Decimal(shown.digits) != scaled
    before, after = (_NEUTRAL_SYMBOLS.sub("", part) for part in (shown.before, shown.after))
    is_negative = _MINUS.search(before) is not None
    if shown.scale == 1 and is_negative == (number < 0) and not _MINUS.sub("", before + after):
        return Cell(Kind.NUMBER, text, number=number, is_rounded=is_rounded)
    return Cell(Kind.TEXT, text, exact=f"{before}{digits}{after}", stored=number, is_rounded=is_rounded)


def unseen_zero(cell: Cell) -> Cell:
    """Return ``cell`` as a sheet that hides zeros displays it."""
    return Cell(Kind.BLANK, number=cell.number) if cell.number == 0 else cell


def _is_decimal(text: str) -> bool:
    return text.isascii() and text.replace(".", "", 1).isdigit()


@lru_cache(maxsize=1024)
def day_cell(day: date) -> Cell:
    """Return the cell of a date."""
    return Cell(Kind.DAY, day.isoformat(), day=day)


def time_cell(seconds: float) -> Cell:
    """Return the cell of a time of day, or of so many hours, as 8:30."""
    minutes, second = divmod(round(seconds), 60)
    text = f"{minutes // 60}:{minutes % 60:02d}"
    return Cell(Kind.TEXT, f"{text}:{second:02d}" if second else text)


def column_name(index: int) -> str:
    """Return the letters of a column counted from 0."""
    letters = ""
    index += 1
    while index:
        index, rest = divmod(index - 1, 26)
        letters = chr(ord("A") + rest) + letters
    return letters


def parse_cell_name(name: str) -> tuple[int, int] | None:
    """Return row and column, both counted from 0, of a cell called C14; None for any other name."""
    match = CELL_NAME.fullmatch(name)
    if match is None:
        return None
    column = 0
    for letter in match[1]:
        column = column * 26 + ord(letter) - ord("A") + 1
    return int(match[2]) - 1, column - 1


def _range_bounds(cells: str) -> tuple[int, int, int, int]:
    """Return the top, left, bottom and right of a range such as A3:K40, $A$3, 3:5 or A:C.

    A range that cannot be read covers the whole sheet, so that the clerk is asked about its rule.
    """
    first, _colon, last = cells.replace("$", "").partition(":")
    if first.isdecimal() and last.isdecimal():
        first, last = f"A{first}", f"{_LAST_COLUMN}{last}"
    elif first.isalpha() and last.isalpha():
        first, last = f"{first}1", f"{last}{_LAST_ROW}"
    start = parse_cell_name(first)
    end = parse_cell_name(last or first)
    if start is None or end is None:
        return _range_bounds(f"A:{_LAST_COLUMN}")
    top, bottom = sorted((start[0], end[0]))
    left, right = sorted((start[1], end[1]))
    return top, left, bottom, right


def cell_name(row: int | None, column: int | None) -> str:
    """Return C14 for a cell, 14 for a row, C for a column, "" for a whole sheet; both counted from 0."""
    letters = "" if column is None else column_name(column)
    return letters if row is None else f"{letters}{row + 1}"
