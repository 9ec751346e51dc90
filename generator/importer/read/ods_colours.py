"""Which cells of an .ods are red, by their font or by the part of their number format that applies."""

from __future__ import annotations

from decimal import Decimal

from generator.readers.number_format import holds_condition, is_red_colour
from generator.system.lazy_regex import lazy_regex

_NUMBER_STYLES = ("number-style", "currency-style", "percentage-style", "date-style", "text-style")
_CONDITION = lazy_regex(r"value\(\)(<=|>=|!=|<|>|=)(-?[0-9]+(?:\.[0-9]+)?)")


class OdsColours:
    """Gathers the colours of cell styles and of number styles, which have names of their own."""

    def __init__(self) -> None:
        self._red: dict[tuple[bool, str], bool] = {}
        self._parents: dict[str, str] = {}
        self._formats: dict[str, str] = {}
        self._parts: dict[str, list[tuple[str, Decimal, str]]] = {}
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
        elif self._current and name == "text-properties" and "color" in attributes:
            self._red[self._current] = is_red_colour(attributes["color"])
        elif self._current and name == "map" and (rule := _CONDITION.match(attributes.get("condition", ""))):
            part = (rule[1].replace("!=", "<>"), Decimal(rule[2]), attributes.get("apply-style-name", ""))
            self._parts.setdefault(self._current[1], []).append(part)

    def is_red(self, style: str, number: Decimal | None) -> bool:
        """Return whether a cell of ``style`` that holds ``number`` is red; a format's colour comes first."""
        line: list[str] = []
        while style in self._parents and style not in line:
            line.append(style)
            style = self._parents[style]
        form = next(filter(None, map(self._formats.get, line)), "") if number is not None else ""
        for sign, limit, part in self._parts.get(form, ()):
            if number is not None and holds_condition(number, sign, limit):
                form = part
                break
        places = ((True, form), *((False, name) for name in line))
        return next((self._red[place] for place in places if place in self._red), False)
