"""Reads the optional properties of the Table Schema standard, and refuses those that cunwu cannot honour."""

from __future__ import annotations

from generator._internal.config.config_reader import Section
from generator._internal.messages import _

# cunwu does not calculate with these types. Frictionless validates their cells, and pages show them as text.
TEXT_TYPES = ("year", "yearmonth", "time", "datetime", "duration", "geopoint", "any")
_FIELDS_MATCH = ("exact", "equal", "subset", "superset", "partial")
_TYPES_WITH_PATTERNS = ("date", "time", "datetime")
_FORMATS = {"string": ("email", "uri", "uuid", "binary"), "geopoint": ("array", "object")}
_DEFAULT = "default"


def read_table_keys(section: Section) -> None:
    """Accept the properties of a table that do not change how cunwu reads it; raises SetupError."""
    section.text("$schema", "")
    # This key is for stock Frictionless. cunwu always matches columns by name.
    section.choice("fieldsMatch", _FIELDS_MATCH, _FIELDS_MATCH[0])
    if any(section.texts("missingValues")):
        section.fail(
            _("Only an empty cell counts as missing. Remove this key, and leave missing values empty"),
            "missingValues",
        )
    if section.sections("foreignKeys"):
        section.fail(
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
    section.text("rdfType", "")
    # Any other notation of numbers could be misread as a different amount.
    section.choice("decimalChar", (".",), ".")
    section.choice("groupChar", (",",), ",")
    section.choice("bareNumber", ("true",), "true")
    notation: dict[str, object] = {}
    if kind in _TYPES_WITH_PATTERNS:
        written = section.text("format", _DEFAULT)
    else:
        written = section.choice("format", (_DEFAULT, *_FORMATS.get(kind, ())), _DEFAULT)
    if written != _DEFAULT and (kind, written) != ("date", "%Y-%m-%d"):
        notation["format"] = written
    for key in ("trueValues", "falseValues"):
        if words := section.texts(key):
            if kind != "boolean":
                section.fail(_("This key is not allowed for a column of type {kind}").format(kind=kind), key)
            notation[key] = list(words)
    return notation
