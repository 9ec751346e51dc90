"""Fast parsers for the obviously valid cells of a column; each distinct text is parsed once."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import Any

from generator.core.values.item import Field
from generator.read.formats.cells.amounts import number_form
from generator.read.formats.cells.damaged_text import (
    CELL_LIMIT,
    FORMULA_IN_LINES,
    damage_of,
    has_traces,
    has_unseen,
)

# The maximum size of one column's cache of parsed texts. A cache that grows larger is reset.
KEPT = 2_048
_SUPPORTED_CONSTRAINTS = {
    "string": {"required", "unique", "enum", "pattern", "minLength", "maxLength"},
    "number": {"required", "unique", "minimum", "maximum"},
    "integer": {"required", "unique", "minimum", "maximum"},
    "date": {"required", "unique", "minimum", "maximum"},
    "boolean": {"required", "unique"},
}
# Descriptor keys that do not change how cells are parsed.
_NEUTRAL_KEYS = frozenset(
    ("name", "type", "title", "description", "example", "constraints", "role", "unit", "step", "optional")
)
_BOOLEANS = dict.fromkeys(("true", "True", "TRUE", "1"), True) | dict.fromkeys(
    ("false", "False", "FALSE", "0"), False
)
_DATE = re.compile(r"[0-9]{4}-[0-9]{2}-[0-9]{2}")

# A function that parses a list of non-empty texts, or returns None unless all are obviously valid.
_Values = Callable[[Sequence[str]], "Sequence[Any] | None"]


class ColumnParser:
    """Parses the obviously valid cells of one field to the values that Frictionless would give.

    Villages repeat the same words, dates and numbers, so values are cached by their text.
    """

    __slots__ = ("_cache", "_initial_cache", "_values_of")

    def __init__(self, field: Field) -> None:
        self._values_of = _values_of(field)
        accepts_empty = field.is_derived or (self._values_of is not None and not field.is_required)
        self._initial_cache: Mapping[str, Any] = {"": None} if accepts_empty else {}
        self._cache: dict[str, Any] = dict(self._initial_cache)

    def column(self, cells: Sequence[str]) -> list[Any] | None:
        """Return the parsed values of ``cells``, or None if any cell needs full validation."""
        cache = self._cache
        try:
            # Try the cache first: nearly every file contains only texts that were seen in earlier files.
            return list(map(cache.__getitem__, cells))
        except KeyError:
            uncached = set(cells).difference(cache)
        if not self._parse_into(cache, list(uncached)):
            return None
        values = list(map(cache.__getitem__, cells))
        if len(cache) > KEPT:
            # Replaced rather than cleared: another thread may still be reading the old cache.
            self._cache = dict(self._initial_cache)
        return values

    def plain(self, cells: Iterable[str]) -> Mapping[str, Any]:
        """Return the values of the obviously valid ``cells``, by their text."""
        cache = dict(self._initial_cache)
        for text in set(cells):
            self._parse_into(cache, [text])
        return cache

    def _parse_into(self, cache: dict[str, Any], texts: Sequence[str]) -> bool:
        if self._values_of is None or "" in texts:
            return False
        values = self._values_of(texts)
        if values is None:
            return False
        cache.update(zip(texts, values, strict=True))
        return True


def _values_of(field: Field) -> _Values | None:
    """Return the parser for the texts of ``field``; None when Frictionless must parse every cell."""
    if field.type not in _SUPPORTED_CONSTRAINTS or set(field.descriptor) - _NEUTRAL_KEYS:
        return None
    constraints = {*field.constraints, *field.descriptor.get("constraints", ())}
    if field.notation or constraints - _SUPPORTED_CONSTRAINTS[field.type]:
        return None
    if field.type == "string":
        return _texts(field)
    if field.type == "date":
        return _with_bounds(field, _dates)
    if field.type == "boolean":
        return _booleans
    return _with_bounds(field, _numbers(field))


def _texts(field: Field) -> _Values:
    constraints = field.constraints
    is_closed = "enum" in constraints and not field.takes_any_word
    allowed = frozenset((*constraints["enum"], field.default)) if is_closed else None
    pattern = re.compile(constraints["pattern"]) if "pattern" in constraints else None
    longest = min(int(constraints.get("maxLength", CELL_LIMIT)), CELL_LIMIT)
    shortest = int(constraints.get("minLength", 0))

    def values(texts: Sequence[str]) -> Sequence[str] | None:
        if allowed is not None and not allowed.issuperset(texts):
            return None
        joined = "\n".join(texts)
        if FORMULA_IN_LINES.search("\n" + joined):
            return None
        # Join without line breaks here. The result is then usually printable, which lets ``has_unseen`` skip
        # its slow search for invisible characters.
        if has_unseen("".join(texts)):
            return None
        # ``has_traces`` is a rough test for spreadsheet damage, and some valid names trigger it. Confirm the
        # damage before falling back to Frictionless, which costs each process 15 MB to load.
        suspects = filter(has_traces, texts) if has_traces(joined) else ()
        if any(damage_of(text, field) for text in suspects):
            return None
        lengths = set(map(len, texts))
        if max(lengths) > longest or min(lengths) < shortest:
            return None
        if pattern is not None and not all(map(pattern.fullmatch, texts)):
            return None
        return texts

    return values


def _numbers(field: Field) -> _Values:
    form = number_form(field).pattern
    # The repeat is possessive: a number matches in one way only, so backtracking cannot help.
    column = re.compile(rf"{form}(?:\n{form})*+")
    convert: Callable[[str], Any] = int if field.type == "integer" else Decimal
    step = field.finest
    has_odd_step = step is not None and step != Decimal(1).scaleb(int(step.as_tuple().exponent))

    def values(texts: Sequence[str]) -> Sequence[Any] | None:
        joined = "\n".join(texts)
        if column.fullmatch(joined) is None or joined.count("\n") != len(texts) - 1:
            return None
        numbers = list(map(convert, texts))
        if has_odd_step and any(number % step for number in numbers):
            return None
        return numbers

    return values


def _dates(texts: Sequence[str]) -> Sequence[date] | None:
    if not all(map(_DATE.fullmatch, texts)):
        return None
    try:
        return list(map(date.fromisoformat, texts))
    except ValueError:
        return None


def _booleans(texts: Sequence[str]) -> Sequence[bool] | None:
    return [_BOOLEANS[text] for text in texts] if _BOOLEANS.keys() >= set(texts) else None


def _with_bounds(field: Field, values_of: _Values) -> _Values:
    """Wrap ``values_of`` so that it rejects values outside the bounds of ``field``."""
    minimum = field.constraints.get("minimum")
    maximum = field.constraints.get("maximum")
    if minimum is None and maximum is None:
        return values_of

    def values(texts: Sequence[str]) -> Sequence[Any] | None:
        parsed = values_of(texts)
        if parsed is None or (minimum is not None and min(parsed) < minimum):
            return None
        return None if maximum is not None and max(parsed) > maximum else parsed

    return values
