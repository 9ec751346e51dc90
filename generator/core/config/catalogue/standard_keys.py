"""Reads the optional properties of the Table Schema standard, and refuses those that cunwu cannot honour."""

from __future__ import annotations

from generator.core.config.config_reader import Section
from generator.core.language import _
from generator.core.values.item import Field

# cunwu calculates with these types. Frictionless validates the others, and pages show them as text.
OWN_TYPES = ("string", "number", "integer", "date", "boolean")
_ITEM_TYPES = (*OWN_TYPES, "datetime", "time")
_FIELDS_MATCH = ("exact", "equal", "subset", "superset", "partial")
_TYPES_WITH_PATTERNS = ("date", "time", "datetime")
_FORMATS = {
    "string": ("email", "uri", "uuid", "binary"),
    "geopoint": ("array", "object"),
    "geojson": ("topojson",),
}
_DEFAULT = "default"


def read_table_keys(section: Section) -> None:
    """Accept the properties of a table that do not change how cunwu reads it; raises SetupError."""
    section.text("$schema", "")
    # The name of the file identifies the item, whatever the publisher called the schema.
    section.text("name", "")
    # This key is for stock Frictionless. cunwu always matches columns by name.
    section.choice("fieldsMatch", _FIELDS_MATCH, _FIELDS_MATCH[0])
    if section.plain("uniqueKeys"):
        section.report(_("This key is not supported. Use primaryKey or the constraint unique"), "uniqueKeys")
    if section.plain("foreignKeys"):
        section.report(
            _(
                "This key is not supported. "
                "To check values against another table, use disclosure.laws.reference"
            ),
            "foreignKeys",
        )


def read_primary_key(section: Section) -> tuple[str, ...]:
    """Return the columns of the primary key, which may be written as one name or as a list."""
    written = section.plain("primaryKey")
    if written and isinstance(written, str):
        return (written,)
    return section.texts("primaryKey")


def read_notation(section: Section, kind: str) -> dict[str, object]:
    """Return the properties that give a column a custom notation, such as a date format."""
    notation = _number_notation(section) if kind in ("number", "integer") else {}
    if kind == "list":
        notation["delimiter"] = section.text("delimiter", ",")
        notation["itemType"] = section.choice("itemType", _ITEM_TYPES, "string")
    if kind in _TYPES_WITH_PATTERNS:
        written = section.text("format", _DEFAULT)
    else:
        written = section.choice("format", (_DEFAULT, *_FORMATS.get(kind, ())), _DEFAULT)
    if written != _DEFAULT and (kind, written) != ("date", "%Y-%m-%d"):
        notation["format"] = written
    for key in ("trueValues", "falseValues"):
        if words := section.texts(key):
            if kind != "boolean":
                section.report(
                    _("This key is not allowed for a column of type {kind}").format(kind=kind), key
                )
            notation[key] = list(words)
    return notation


def _number_notation(section: Section) -> dict[str, object]:
    """Return how a column's numbers are written, or nothing if our own parsers read that notation."""
    decimal_mark = section.text("decimalChar", ".")
    group_mark = section.text("groupChar", "")
    is_bare = section.flag("bareNumber", default=True)
    if decimal_mark == group_mark:
        section.report(_("groupChar must differ from decimalChar"), "groupChar")
    if is_bare and decimal_mark == "." and group_mark in ("", ","):
        return {}
    return {"decimalChar": decimal_mark, "groupChar": group_mark, "bareNumber": is_bare}


def require_usable_notation(section: Section, field: Field) -> None:
    """Report a notation of numbers that would misread money, or that keeps a check from running."""
    if "bareNumber" not in field.descriptor:
        return
    if field.holds_money and not field.descriptor["bareNumber"]:
        section.report(
            _("Money cannot have bareNumber: false, which would read “3 million” as 3"), "bareNumber"
        )
        return
    for key in ("role", "step"):
        if key in section:
            section.report(_("This key is supported only for numbers written like 1234.5 or 1,234.5"), key)


def labelled_values(section: Section, key: str) -> tuple[str, ...]:
    """Return the list at ``key``, whose entries are either all values or all a ``value`` with a ``label``."""
    written = section.plain(key)
    if isinstance(written, list) and all(isinstance(entry, dict) for entry in written):
        return tuple(entry.text("value", "") for entry in section.sections(key))
    return section.texts(key)
