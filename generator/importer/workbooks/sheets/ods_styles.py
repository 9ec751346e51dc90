"""Gathers the styles of an OpenDocument workbook: which cells are red, white, struck out or indented."""

from __future__ import annotations

from dataclasses import dataclass
from decimal import Decimal

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.number_format import (
    holds_condition,
    is_red_colour,
)

_NUMBER_STYLES = ("number-style", "currency-style", "percentage-style", "date-style", "text-style")
# The condition under which a part of a number format applies, such as "value()>=0".
_CONDITION = lazy_regex(r"value\(\)(<=|>=|!=|<|>|=)(-?[0-9]+(?:\.[0-9]+)?)")
_NO_LINE = ("none", "")
_WHITE = "#ffffff"


class OdsColours:
    """Gathers the colours of cell styles and of number styles, which have names of their own."""

    def __init__(self) -> None:
        self._is_red_by_style: dict[tuple[bool, str], bool] = {}
        self._parents: dict[str, str] = {}
        self._formats: dict[str, str] = {}
        self._names_by_display_name: dict[str, str] = {}
        self._conditional_styles: dict[str, list[tuple[str, Decimal, str]]] = {}
        # Whether the style being read is a number style, and its name.
        self._current: tuple[bool, str] | None = None

    @property
    def is_in_number_style(self) -> bool:
        """Return whether the tags being read belong to a number format."""
        return self._current is not None and self._current[0]

    def start(self, name: str, attributes: dict[str, str]) -> None:
        """Handle an opening tag whose attributes have no namespace prefix."""
        style = attributes.get("name", "")
        if name in _NUMBER_STYLES:
            self._current = (True, style)
        elif name in ("style", "default-style"):
            self._current = (False, style) if attributes.get("family") == "table-cell" else None
            if self._current:
                self._parents[style] = attributes.get("parent-style-name", "")
                self._formats[style] = attributes.get("data-style-name", "")
                self._names_by_display_name[attributes.get("display-name", style)] = style
        elif self._current and name == "text-properties" and "color" in attributes:
            self._is_red_by_style[self._current] = is_red_colour(attributes["color"])
        elif self._current and name == "map" and (rule := _CONDITION.match(attributes.get("condition", ""))):
            part = (rule[1].replace("!=", "<>"), Decimal(rule[2]), attributes.get("apply-style-name", ""))
            self._conditional_styles.setdefault(self._current[1], []).append(part)

    def is_red_in_rule(self, display_name: str) -> bool:
        """Return whether a conditional format's style, which has the name that its author sees, is red."""
        return self.is_red(self._names_by_display_name.get(display_name, display_name), None)

    def is_red(self, style: str, number: Decimal | None) -> bool:
        """Return whether a cell of ``style`` that holds ``number`` is red; a format's colour comes first."""
        ancestry: list[str] = []
        while style in self._parents and style not in ancestry:
            ancestry.append(style)
            style = self._parents[style]
        number_style = next(filter(None, map(self._formats.get, ancestry)), "") if number is not None else ""
        for sign, limit, branch in self._conditional_styles.get(number_style, ()):
            if number is not None and holds_condition(number, sign, limit):
                number_style = branch
                break
        keys = ((True, number_style), *((False, name) for name in ancestry))
        return next((self._is_red_by_style[key] for key in keys if key in self._is_red_by_style), False)


@dataclass(slots=True)
class OdsStyle:
    """One style; a property that is None is inherited from the parent style."""

    parent: str = ""
    is_struck: bool | None = None
    is_white: bool | None = None
    is_filled: bool | None = None
    is_hidden: bool = False
    is_indented: bool | None = None


class OdsStyles:
    """Gathers the styles of a document by family and name."""

    def __init__(self) -> None:
        self._styles: dict[tuple[str, str], OdsStyle] = {}
        self._current = OdsStyle()

    def start(self, name: str, attributes: dict[str, str]) -> None:
        """Handle an opening tag whose attributes have no namespace prefix."""
        if name in ("style", "default-style"):
            self._current = OdsStyle(attributes.get("parent-style-name", ""))
            style_name = attributes.get("name", "")
            # Conditional formats know a style by the name that its author sees.
            for alias in (style_name, attributes.get("display-name", style_name)):
                self._styles[attributes.get("family", ""), alias] = self._current
        elif name == "text-properties":
            if "text-line-through-style" in attributes or "text-line-through-type" in attributes:
                line = attributes.get("text-line-through-style", attributes.get("text-line-through-type", ""))
                self._current.is_struck = line not in _NO_LINE
            if "color" in attributes:
                self._current.is_white = attributes["color"].lower() == _WHITE
        elif name == "table-cell-properties" and "background-color" in attributes:
            self._current.is_filled = attributes["background-color"].lower() not in ("transparent", _WHITE)
        elif name == "paragraph-properties" and "margin-left" in attributes:
            self._current.is_indented = any(digit in attributes["margin-left"] for digit in "123456789")
        elif name == "table-properties":
            self._current.is_hidden = attributes.get("display") == "false"

    def is_struck(self, name: str, family: str = "table-cell") -> bool:
        """Return whether a style strikes its text out."""
        return self._inherited(name, family, "is_struck")

    def is_unseen(self, name: str) -> bool:
        """Return whether cells of a style are white on white."""
        return self._inherited(name, "table-cell", "is_white") and not self._inherited(
            name, "table-cell", "is_filled"
        )

    def is_indented(self, name: str) -> bool:
        """Return whether a style moves its text right."""
        return self._inherited(name, "table-cell", "is_indented")

    def is_hidden(self, name: str) -> bool:
        """Return whether a sheet of this style is hidden."""
        style = self._styles.get(("table", name))
        return style is not None and style.is_hidden

    def _inherited(self, name: str, family: str, attribute: str) -> bool:
        seen = set()
        while (style := self._styles.get((family, name))) is not None and name not in seen:
            if getattr(style, attribute) is not None:
                return bool(getattr(style, attribute))
            seen.add(name)
            name = style.parent
        return False
