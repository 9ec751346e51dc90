"""Streams what an .xlsx holds besides values (hidden rows, merges, formats), within the cell limit.

A "part" is a file inside the workbook's zip file.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from decimal import Decimal

from generator.core.system.lazy_regex import lazy_regex
from generator.importer.workbooks.sheets.shared_formulas import SheetFormulas
from generator.importer.workbooks.sheets.workbook_size import MOST_COLUMNS, WorkbookSize
from generator.importer.workbooks.sheets.xlsx_package import main_part
from generator.importer.workbooks.sheets.xlsx_rules import RULES, RuleReader
from generator.importer.workbooks.sheets.xlsx_styles import CellStyle, RichTexts, Styles, is_on, read_styles
from generator.read.formats.cells.grid import Merge, SheetDetails, parse_cell_name
from generator.read.formats.cells.number_format import plain_places, shows_red
from generator.read.formats.office.xlsx_parts import read_notes, read_sheet_list
from generator.read.formats.office.xml_parts import parse_xml
from generator.read.formats.office.zip_reader import UnpackError
from generator.read.formats.text_piece import DAMAGED

_HIDDEN_STATES = ("hidden", "veryHidden")
_PLAIN = CellStyle()
# The cell types that hold text. The others are "n" (number), "b" (boolean) and "e" (error).
_TEXTS = ("s", "str", "inlineStr")
_NUMBER = lazy_regex(r"-?[0-9]+(?:\.[0-9]+)?")
_NOTES = lazy_regex(r"comments?[0-9]*\.xml$", re.IGNORECASE)
# Calamine reserves memory for as many shared texts as a file announces.
_ENDLESS_COUNT = re.compile(rb"""uniqueCount\s*=\s*["']\+?[0-9]{8}""")
_COUNTS_FROM_1904 = re.compile(rb"""\sdate1904\s*=\s*["'](?:1|true)["']""")
_AWAITS_COMPUTING = re.compile(rb"""\s(?:fullCalcOnLoad|calcMode)\s*=\s*["'](?:1|true|manual)["']""")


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
    main = main_part(parts)
    styles, texts = read_styles(parts, main)
    size = WorkbookSize()
    sheets = []
    unread = dict(parts)
    for listed in read_sheet_list(parts, main):
        sheet = SheetStructure(listed.name, is_hidden=listed.state in _HIDDEN_STATES)
        if listed.part in parts and listed.kind == "worksheet":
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
    is_1904, is_waiting = (bool(flag.search(parts[main])) for flag in (_COUNTS_FROM_1904, _AWAITS_COMPUTING))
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
        self._rule_styles = styles
        self._rules: RuleReader | None = None
        self._style = _PLAIN
        self._is_struck = False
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
        if self._rules:
            self._rules.start(name, attributes)
        # The element c is a cell, v its value, f its formula, and "is" and t its inline text.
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
        elif name == "strike":
            self._is_struck |= is_on(attributes)
        elif name == "sheetView":
            self._sheet.hides_zeros = attributes.get("showZeros") in ("0", "false")
        elif name == RULES and not self._rules:
            self._rules = RuleReader(self._sheet, self._rule_styles, attributes.get("sqref", ""))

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
        if self._rules:
            self._rules.text(text)
        if self._in_value:
            self._value += text
        elif self._in_formula:
            self._formula += text

    def _end(self, name: str) -> None:
        if self._rules:
            self._rules.end()
            if not self._rules.is_open:
                self._rules = None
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
