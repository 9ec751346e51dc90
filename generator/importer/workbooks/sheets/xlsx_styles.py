"""Gathers the cell styles and the shared texts of an .xlsx."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, replace

from generator.core.system.lazy_regex import lazy_regex
from generator.importer.workbooks.sheets.xlsx_package import usual_path
from generator.read.formats.cells.number_format import BUILT_IN_FORMATS, is_red_colour
from generator.read.formats.office.xml_parts import parse_xml

_WHITE = lazy_regex(r"(?:FF)?FFFFFF", re.IGNORECASE)


@dataclass(frozen=True, slots=True)
class CellStyle:
    """The number format and font effects of one cell style."""

    code: str = "General"
    is_struck: bool = False
    is_white: bool = False
    is_red: bool = False
    is_indented: bool = False


class Styles:
    """Gathers the styles of cells, and which conditional formats strike out or are red."""

    def __init__(self) -> None:
        self._codes = dict(BUILT_IN_FORMATS)
        self._struck: list[bool] = []
        self._white: list[bool] = []
        self._red: list[bool] = []
        self._filled: list[bool] = []
        self._path: list[str] = []
        self.cells: list[CellStyle] = []
        self.struck_rules: set[str] = set()
        self.red_rules: set[str] = set()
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
        elif rule_strikes(path, attributes):
            self.struck_rules.add(str(self._rules - 1))
        elif rule_reddens(path, attributes):
            self.red_rules.add(str(self._rules - 1))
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


def read_styles(parts: Mapping[str, bytes], main: str) -> tuple[Styles, RichTexts]:
    """Return the styles of a workbook, and what is known of its shared texts."""
    styles = Styles()
    texts = RichTexts()
    if content := parts.get(usual_path(main, "styles")):
        parse_xml(content, styles.start, styles.end)
    if content := parts.get(usual_path(main, "sharedStrings")):
        parse_xml(content, texts.start, text=texts.text)
    return styles, texts


def rule_strikes(path: list[str], attributes: dict[str, str]) -> bool:
    """Return whether the element at ``path`` makes a conditional format strike out."""
    return path[-1] == "strike" and "dxf" in path and is_on(attributes)


def rule_reddens(path: list[str], attributes: dict[str, str]) -> bool:
    """Return whether the element at ``path`` gives a conditional format a red font."""
    return path[-3:] == ["dxf", "font", "color"] and _is_red(attributes)


def is_on(attributes: dict[str, str]) -> bool:
    """Return whether a boolean element is true, which it is by default."""
    return attributes.get("val", "1") not in ("0", "false")


def _is_white(color: dict[str, str]) -> bool:
    # In the default palette, 1 and 9 are white, and 2 and 10 are red.
    if _WHITE.fullmatch(color.get("rgb", "")) or color.get("indexed") in ("1", "9"):
        return True
    return color.get("theme") == "0" and not float(color.get("tint", "0"))


def _is_red(color: dict[str, str]) -> bool:
    return is_red_colour(color.get("rgb", "")) or color.get("indexed") in ("2", "10")


def _flag_at(flags: list[bool], number: str) -> bool:
    return number.isdecimal() and int(number) < len(flags) and flags[int(number)]
