"""Reads the constraints of a Table Schema field."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from decimal import Decimal
from typing import Any

from generator.core.config.catalogue.regex_safety import pattern_problem
from generator.core.config.catalogue.standard_keys import labelled_values
from generator.core.config.config_reader import Section
from generator.core.language import _, join_list
from generator.core.values.item import BOUNDS

_FLAGS = ("required", "unique")
_LENGTHS = ("minLength", "maxLength")
CONSTRAINTS = (*_FLAGS, *_LENGTHS, *BOUNDS, "enum", "pattern")
# Table Schema's types, each with the constraints that it allows besides required and unique.
FIELD_TYPES: Mapping[str, tuple[str, ...]] = {
    "string": (*_LENGTHS, "enum", "pattern"),
    **dict.fromkeys(
        ("number", "integer", "date", "year", "yearmonth", "time", "datetime"), (*BOUNDS, "enum")
    ),
    **dict.fromkeys(("boolean", "duration", "geopoint", "geojson", "any"), ("enum",)),
    **dict.fromkeys(("array", "object"), (*_LENGTHS, "enum")),
    "list": _LENGTHS,
}


def read_constraints(field: Section, kind: str, notation: Mapping[str, Any]) -> dict[str, Any]:
    """Return a field's constraints. Values that only Frictionless can parse stay text."""
    section = field.section("constraints")
    constraints: dict[str, Any] = {}
    for key in CONSTRAINTS:
        # Publishers also write a limit directly on the field, where it must not be silently ignored.
        holder = section if key in section or key in _FLAGS else field
        if key in holder:
            with holder.recovering():
                constraints[key] = _constraint(holder, key, kind, notation)
    if categories := labelled_values(field, "categories"):
        constraints["enum"] = [value for value in constraints.get("enum", categories) if value in categories]
    for key in section.names():
        if key not in CONSTRAINTS:
            problem = _("This constraint is not supported. The supported ones are: {allowed}")
            section.report(problem.format(allowed=join_list(CONSTRAINTS)), key)
    return constraints


def own_constraints(constraints: Mapping[str, Any], kind: str) -> dict[str, Any]:
    """Return the constraints that our parsers and forms can use. Frictionless alone enforces the rest."""
    if kind == "string":
        return dict(constraints)
    usable = (*_FLAGS, *BOUNDS)
    return {key: value for key, value in constraints.items() if key in usable and not isinstance(value, str)}


def read_choices(section: Section, key: str) -> list[str]:
    """Return the allowed values at ``key``, of which there must be at least one."""
    allowed = list(section.texts(key))
    if not allowed:
        section.report(_("Give at least one value"), key)
    return allowed


def _constraint(section: Section, key: str, kind: str, notation: Mapping[str, Any]) -> object:
    if key in _FLAGS:
        return section.flag(key)
    if key not in FIELD_TYPES[kind]:
        section.fail(_("This key is not allowed for a column of type {kind}").format(kind=kind), key)
    if key in _LENGTHS:
        return section.integer(key)
    if key == "enum":
        return [_in_notation(value, notation) for value in read_choices(section, key)]
    text = section.text(key)
    if key == "pattern":
        if problem := pattern_problem(text):
            section.fail(problem, key)
        return text
    if notation or kind in ("yearmonth", "time", "datetime"):
        return _in_notation(text, notation)
    return _bound(section, key, kind)


def _in_notation(text: str, notation: Mapping[str, Any]) -> str:
    """Return a JSON number with the column's decimal mark, because Frictionless parses it like a cell."""
    mark = notation.get("decimalChar", ".")
    return text if mark in text else text.replace(".", mark)


def _bound(section: Section, key: str, kind: str) -> Decimal | int | date | None:
    bound = section.day(key) if kind == "date" else section.decimal(key)
    if kind == "number" or not isinstance(bound, Decimal):
        return bound
    if bound != bound.to_integral_value():
        section.fail(_("Should be a whole number"), key)
    return int(bound)
