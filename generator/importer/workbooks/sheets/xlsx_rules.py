"""Finds the ranges of an .xlsx sheet that a conditional format may strike out or show in red."""

from __future__ import annotations

from generator.importer.workbooks.sheets.xlsx_styles import Styles, rule_reddens, rule_strikes
from generator.read.formats.cells.grid import UNKNOWN_RANGE, SheetDetails

RULES = "conditionalFormatting"


class RuleReader:
    """Reads one element ``conditionalFormatting``, and adds its ranges to ``sheet``.

    An ordinary rule names its style by number, and its ranges in an attribute. A rule that refers to another
    sheet is saved in an extension: it contains its style, and its ranges follow it in an element.
    """

    def __init__(self, sheet: SheetDetails, styles: Styles, ranges: str) -> None:
        self._sheet = sheet
        self._styles = styles
        self._ranges = ranges
        self._path = [RULES]
        self._is_formula = self._strikes = self._reddens = False

    @property
    def is_open(self) -> bool:
        """Return whether the element has not ended yet."""
        return bool(self._path)

    def start(self, name: str, attributes: dict[str, str]) -> None:
        """Handle an opening tag."""
        self._path.append(name)
        if name == "cfRule":
            self._is_formula = attributes.get("type") == "expression"
        style = attributes.get("dxfId")
        if style in self._styles.struck_rules or rule_strikes(self._path, attributes):
            self._strikes = True
        if style in self._styles.red_rules or rule_reddens(self._path, attributes):
            self._reddens |= self._is_formula

    def text(self, text: str) -> None:
        """Handle the text of an element."""
        if self._path[-1] == "sqref":
            self._ranges += text

    def end(self) -> None:
        """Handle a closing tag."""
        self._path.pop()
        if self.is_open:
            return
        ranges = self._ranges.split() or [UNKNOWN_RANGE]
        if self._strikes:
            self._sheet.struck_by_rule += ranges
        if self._reddens:
            self._sheet.red_by_rule += ranges
