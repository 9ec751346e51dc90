"""Streams what an .xlsx holds besides values (hidden rows, merges, formats), within the cell limit.

A "part" is a file inside the workbook's zip file.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from decimal import Decimal

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.grid import Merge, SheetDetails, parse_cell_name
from generator.read.formats.cells.number_format import is_red_colour, plain_places, shows_red
from generator.read.formats.office.xlsx_parts import MAIN, read_notes, read_sheet_list
from generator.read.formats.office.xml_parts import parse_xml
from generator.read.formats.office.zip_reader import UnpackError
from generator.read.formats.sheets.shared_formulas import SheetFormulas
from generator.read.formats.sheets.workbook_size import MOST_COLUMNS, WorkbookSize
from generator.read.formats.text_piece import DAMAGED

# Built-in formats, which a workbook names by number alone. Calamine knows the date formats, so only those
# without a year are listed: Chinese versions show them as 3月5日.
_BUILT_IN = {
    "1": "0",
    "2": "0.00",
    "3": "#,##0",
    "4": "#,##0.00",
    "9": "0%",
    "10": "0.00%",
    "12": "# ?/?",
    "13": "# ??/??",
    "37": "#,##0_);(#,##0)",
    "38": "#,##0_);[Red](#,##0)",
    "39": "#,##0.00_);(#,##0.00)",
    "40": "#,##0.00_);[Red](#,##0.00)",
} | dict.fromkeys(("16", "28", "29", "51", "54", "58"), "m月d日")
_WHITE = lazy_regex(r"(?:FF)?FFFFFF", re.IGNORECASE)


@dataclass(slots=True)
class SheetStructure(SheetDetails):
    """The details of a sheet that calamine does not report; rows and columns count from 0.

    ``formats`` has the number formats that change what a cell shows: by a unit, a scale, rounding or hiding.
    ``uncounted`` are the formulas without a saved result.
    """

    uncounted: set[tuple[int, int]] = field(default_factory=set)
    errors: dict[tuple[int, int], str] = field(default_factory=dict)
    long_numbers: set[tuple[int, int]] = field(default_factory=set)
    formats: dict[tuple[int, int], str] = field(default_factory=dict)
    hides_zeros: bool = False
    formulas: SheetFormulas = field(default_factory=SheetFormulas)
    red: set[tuple[int, int]] = field(default_factory=set)
    indented: set[tuple[int, int]] = field(default_factory=set)


@dataclass(frozen=True, slots=True)
class WorkbookStructure:
    """The details of a workbook that calamine does not report."""

    sheets: tuple[SheetStructure, ...]
    counts_from_1904: bool
    noted_rows: frozenset[int]
    awaits_computing: bool = False


def read_structure(parts: Mapping[str, bytes]) -> WorkbookStructure:
    """Return the structure of the .xlsx with these ``parts``; raises UnpackError or WorkbookTooLargeError."""
    if any(_ENDLESS_COUNT.search(content) for content in parts.values()):
        raise UnpackError(DAMAGED)
    styles, texts = read_styles(parts)
    size = WorkbookSize()
    sheets = []
    unread = dict(parts)
    for listed in read_sheet_list(parts, parts[MAIN]):
        sheet = SheetStructure(listed.name, is_hidden=listed.state in _HIDDEN_STATES)
        if listed.part in parts and "/worksheets/" in f"/{listed.part}":
            if listed.part not in unread:
                raise UnpackError(DAMAGED)
            _SheetReader(sheet, styles, texts, size).read(unread.pop(listed.part))
        sheets.append(sheet)
    # Calamine may find a sheet in another part than we do, so apply the limits to every part with cells.
    for name, content in unread.items():
        if b"sheetData" in content.replace(b"\0", b""):
            _SheetReader(SheetStructure(name), styles, texts, size).read(content)
    notes = (note for name in parts if _NOTES.search(name) for note in read_notes(parts[name]))
    noted = frozenset(position[0] for cell, _text in notes if (position := parse_cell_name(cell)))
    is_1904, is_waiting = (bool(flag.search(parts[MAIN])) for flag in (_COUNTS_FROM_1904, _AWAITS_COMPUTING))
    return WorkbookStructure(tuple(sheets), is_1904, noted, is_waiting)


class _SheetReader:
    """Streams one sheet and records only its unusual cells.

    Calamine reserves the whole area between a sheet's cells, and ends the process where it cannot. So cells
    are placed exactly as it places them, and one whose place is in doubt is refused.
    """

    def __init__(self, sheet: SheetStructure, styles: Styles, texts: RichTexts, size: WorkbookSize) -> None:
        self._sheet = sheet
        self._texts = texts
        self._size = size
        self._styles = dict(enumerate(styles.cells))
        self._struck_rules = styles.struck_rules
        self._style = _PLAIN
        self._is_struck = False
        self._range = ""
        self._row = self._column = -1
        self._position = (0, 0)
        # 1 inside a row, 2 inside a cell.
        self._depth = self._hidden_columns = 0
        self._type = self._value = ""
        self._has_formula = self._has_value = self._in_value = self._in_formula = False
        self._formula = ""
        self._group: str | None = None

    def read(self, content: bytes) -> None:
        """Stream the sheet in ``content``."""
        parse_xml(content, self._start, self._end, self._text)
        self._size.count_sheet(self._sheet)

    def _start(self, name: str, attributes: dict[str, str]) -> None:
        if name == "c":
            self._start_cell(attributes)
        elif name in ("v", "t"):
            self._has_value = self._in_value = True
        elif name == "is":
            self._has_value = True
        elif name == "f":
            self._has_formula = self._in_formula = True
            self._formula = ""
            self._group = attributes.get("si")
        elif name == "row":
            self._enter(1)
            self._row = int(attributes["r"]) - 1 if "r" in attributes else self._row + 1
            self._column = -1
            if attributes.get("hidden") in ("1", "true") or attributes.get("ht") == "0":
                self._sheet.hidden_rows.add(self._row)
        elif name == "col":
            if attributes.get("hidden") in ("1", "true") or attributes.get("width") == "0":
                first = max(int(attributes["min"]) - 1, 0)
                last = min(int(attributes["max"]), MOST_COLUMNS)
                self._hide_columns(range(first, last))
        elif name == "mergeCell":
            self._sheet.merges.append(_merge(attributes["ref"]))
        elif name == "filterColumn":
            self._sheet.is_filtered = True
        elif name == "strike":
            self._is_struck |= is_on(attributes)
        elif name == "sheetView":
            self._sheet.hides_zeros = attributes.get("showZeros") in ("0", "false")
        elif name == "conditionalFormatting":
            self._range = attributes.get("sqref", "")
        elif name == "cfRule" and attributes.get("dxfId") in self._struck_rules:
            self._sheet.struck_by_rule.append(self._range)

    def _enter(self, depth: int) -> None:
        self._depth += 1
        if self._depth != depth:
            raise UnpackError(DAMAGED)

    def _hide_columns(self, columns: range) -> None:
        # Some programs hide a column twice, but only a damaged file does so a dozen times.
        self._hidden_columns += len(columns)
        if self._hidden_columns > 12 * MOST_COLUMNS:
            raise UnpackError(DAMAGED)
        self._sheet.hidden_columns.update(columns)

    def _start_cell(self, attributes: dict[str, str]) -> None:
        self._enter(2)
        name = attributes.get("r")
        position = (self._row, self._column + 1) if name is None else parse_cell_name(name.upper())
        if position is None or position[0] < 0:
            raise UnpackError(DAMAGED)
        self._position, self._column = position, position[1]
        self._type = attributes.get("t", "n")
        self._style = self._styles.get(int(attributes.get("s", "0")), _PLAIN)
        self._is_struck = self._style.is_struck
        self._value = ""
        self._has_formula = self._has_value = False

    def _text(self, text: str) -> None:
        if self._in_value:
            self._value += text
        elif self._in_formula:
            self._formula += text

    def _end(self, name: str) -> None:
        if name in ("v", "t"):
            self._in_value = False
        elif name == "f":
            self._in_formula = False
        elif name in ("c", "row"):
            self._depth -= 1
            if name == "c" and (self._has_value or self._has_formula):
                self._end_cell()

    def _end_cell(self) -> None:
        sheet, position = self._sheet, self._position
        sheet.count_cells(1, position[0] + 1, position[1] + 1)
        if self._type == "s":
            self._size.count_text(self._texts.length_of(self._value))
        if self._has_formula:
            sheet.formulas.add(position, self._formula, self._group)
        if self._has_formula and self._value == "" and self._type != "str":
            sheet.uncounted.add(position)
        elif self._type == "e":
            sheet.errors[position] = self._value
        elif self._type == "n" and len(self._value.strip("-").split(".")[0]) > 15 and "E" not in self._value:
            sheet.long_numbers.add(position)
        elif self._type != "b" and not self._shows_full_value():
            sheet.formats[position] = self._style.code
        if self._is_struck or (self._type == "s" and self._value in self._texts.struck):
            sheet.struck.add(position)
        if self._style.is_white or (self._type in _TEXTS and self._style.code.endswith(";;;")):
            sheet.unseen.add(position)
        if self._style.is_red or ("[" in self._style.code and self._is_red_by_format()):
            sheet.red.add(position)
        if self._style.is_indented:
            sheet.indented.add(position)

    def _is_red_by_format(self) -> bool:
        is_number = self._type == "n" and _NUMBER.fullmatch(self._value)
        return bool(is_number) and shows_red(Decimal(self._value), self._style.code)

    def _shows_full_value(self) -> bool:
        """Return whether the cell shows all that it holds."""
        code = self._style.code
        if self._type != "n":
            return "@" not in code or code == "@"
        decimal_places = plain_places(code)
        # A format of several parts may have one for zero.
        is_zero = ";" in code and not self._value.strip("-0.")
        decimals = len(self._value.partition(".")[2])
        # 2024.10 is a month and 3.10 the number of a plot: the zero that the format adds is part of them.
        adds_zero = decimals == 1 and decimal_places == 2
        return decimal_places is not None and not is_zero and not adds_zero and decimals <= decimal_places


def _merge(reference: str) -> Merge:
    first, _separator, last = reference.partition(":")
    start = parse_cell_name(first)
    end = parse_cell_name(last or first)
    if start is None or end is None:
        raise UnpackError(DAMAGED)
    (top, bottom), (left, right) = map(sorted, zip(start, end, strict=True))
    return Merge(top, left, bottom, right)


@dataclass(frozen=True, slots=True)
class CellStyle:
    """The number format and font effects of one cell style."""

    code: str = "General"
    is_struck: bool = False
    is_white: bool = False
    is_red: bool = False
    is_indented: bool = False


class Styles:
    """Gathers the styles of cells, and which conditional formats strike out."""

    def __init__(self) -> None:
        self._codes = dict(_BUILT_IN)
        self._struck: list[bool] = []
        self._white: list[bool] = []
        self._red: list[bool] = []
        self._filled: list[bool] = []
        self._path: list[str] = []
        self.cells: list[CellStyle] = []
        self.struck_rules: set[str] = set()
        self._rules = 0

    def start(self, name: str, attributes: dict[str, str]) -> None:
        """Handle an opening tag."""
        path = self._path
        path.append(name)
        if name == "numFmt":
            self._codes[attributes.get("numFmtId", "")] = attributes.get("formatCode", "General")
        elif name == "xf" and path[-2:-1] == ["cellXfs"]:
            self.cells.append(self._style(attributes))
        elif path[-3:] == ["cellXfs", "xf", "alignment"] and attributes.get("indent", "0") != "0":
            self.cells[-1] = replace(self.cells[-1], is_indented=True)
        elif name == "dxf":
            self._rules += 1
        elif path[-2:] == ["fonts", "font"]:
            self._struck.append(False)
            self._white.append(False)
            self._red.append(False)
        elif path[-2:] == ["fills", "fill"]:
            self._filled.append(False)
        elif name == "strike" and is_on(attributes) and "dxf" in path:
            self.struck_rules.add(str(self._rules - 1))
        elif path[-3:-1] == ["fonts", "font"]:
            self._struck[-1] |= name == "strike" and is_on(attributes)
            self._white[-1] |= name == "color" and _is_white(attributes)
            self._red[-1] |= name == "color" and _is_red(attributes)
        elif name == "fgColor" and path[-4:-2] == ["fills", "fill"]:
            self._filled[-1] = not _is_white(attributes)

    def end(self, _name: str) -> None:
        """Handle a closing tag."""
        self._path.pop()

    def _style(self, attributes: dict[str, str]) -> CellStyle:
        font = attributes.get("fontId", "0")
        fill = attributes.get("fillId", "0")
        return CellStyle(
            self._codes.get(attributes.get("numFmtId", "0"), "General"),
            _flag_at(self._struck, font),
            _flag_at(self._white, font) and not _flag_at(self._filled, fill),
            _flag_at(self._red, font),
        )


class RichTexts:
    """Gathers the lengths of the shared texts, and which have a part that is struck out."""

    def __init__(self) -> None:
        self.struck: set[str] = set()
        self._lengths: list[int] = []
        self._longest = 0

    def start(self, name: str, attributes: dict[str, str]) -> None:
        """Handle an opening tag."""
        if name == "si":
            self._lengths.append(0)
        elif name == "strike" and is_on(attributes):
            self.struck.add(str(len(self._lengths) - 1))

    def text(self, text: str) -> None:
        """Count the characters of a text."""
        if self._lengths:
            self._lengths[-1] += len(text)
            self._longest = max(self._longest, self._lengths[-1])

    def length_of(self, number: str) -> int:
        """Return the length of the text that a cell names; the longest, where it names none."""
        is_known = number.isascii() and number.isdigit() and int(number) < len(self._lengths)
        return self._lengths[int(number)] if is_known else self._longest


def read_styles(parts: Mapping[str, bytes]) -> tuple[Styles, RichTexts]:
    """Return the styles of a workbook, and what is known of its shared texts."""
    styles = Styles()
    texts = RichTexts()
    if "xl/styles.xml" in parts:
        parse_xml(parts["xl/styles.xml"], styles.start, styles.end)
    if "xl/sharedStrings.xml" in parts:
        parse_xml(parts["xl/sharedStrings.xml"], texts.start, text=texts.text)
    return styles, texts


def is_on(attributes: dict[str, str]) -> bool:
    """Return whether a boolean element is true, which it is by default."""
    return attributes.get("val", "1") not in ("0", "false")


def _is_white(color: dict[str, str]) -> bool:
    if _WHITE.fullmatch(color.get("rgb", "")) or color.get("indexed") in ("1", "9"):
        return True
    return color.get("theme") == "0" and not float(color.get("tint", "0"))


def _is_red(color: dict[str, str]) -> bool:
    return is_red_colour(color.get("rgb", "")) or color.get("indexed") in ("2", "10")


def _flag_at(flags: list[bool], number: str) -> bool:
    return number.isdecimal() and int(number) < len(flags) and flags[int(number)]


_HIDDEN_STATES = ("hidden", "veryHidden")
_PLAIN = CellStyle()
_TEXTS = ("s", "str", "inlineStr")
_NUMBER = lazy_regex(r"-?[0-9]+(?:\.[0-9]+)?")
_NOTES = lazy_regex(r"comments?[0-9]*\.xml$", re.IGNORECASE)
# Calamine reserves memory for as many shared texts as a file announces.
_ENDLESS_COUNT = re.compile(rb"""uniqueCount\s*=\s*["']\+?[0-9]{8}""")
_COUNTS_FROM_1904 = re.compile(rb"""\sdate1904\s*=\s*["'](?:1|true)["']""")
_AWAITS_COMPUTING = re.compile(rb"""\s(?:fullCalcOnLoad|calcMode)\s*=\s*["'](?:1|true|manual)["']""")
