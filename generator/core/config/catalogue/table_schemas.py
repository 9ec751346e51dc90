"""Loads the columns and keys of one table in a schema file."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import Any

from generator.core.config.catalogue.constraints import (
    CONSTRAINTS,
    FIELD_TYPES,
    own_constraints,
    read_choices,
    read_constraints,
)
from generator.core.config.catalogue.short_forms import (
    load_short_form,
    with_short_spellings,
)
from generator.core.config.catalogue.standard_keys import (
    OWN_TYPES,
    labelled_values,
    read_notation,
    read_primary_key,
    require_usable_notation,
)
from generator.core.config.catalogue.unknown_keys import close_leniently
from generator.core.config.config_reader import Section
from generator.core.language import _
from generator.core.values.finding import SetupError
from generator.core.values.item import (
    FALSE_TEXTS,
    TRUE_TEXTS,
    Field,
    RowSummary,
    TableSchema,
)
from generator.core.values.receipt import ROLE

_SUMMARY_NUMBERS = ("amount", "remaining")


def load_table_schema(section: Section, privacy: Mapping[str, str], *, title: str) -> TableSchema:
    """Return the table that ``section`` describes. Only a document's part is given a ``title``."""
    fields = _fields(section, privacy)
    names = [field.name for field in fields]
    if len(set(names)) < len(names):
        section.report(_("Two columns have the same name"), "fields")
    primary_key = read_primary_key(section)
    for key in primary_key:
        if key not in names:
            section.report(_("There is no column “{key}”").format(key=key), "primaryKey")
    _require_optional(section, fields, primary_key)
    form = section.section("short")
    unshown = section.texts("unshown")
    fields = with_short_spellings(fields, form)
    short = load_short_form(form)
    words = None if title else section.section("glossary")
    glossary = _spellings(words, words.names()) if words else ()
    is_optional = bool(title) and section.flag("optional")
    row = None
    with section.recovering():
        row = _load_row_summary(section.section("row"), fields)
    if title:
        title = section.text("title", title)
        section.close()
    return TableSchema(
        fields,
        primary_key,
        title,
        short,
        is_optional=is_optional,
        unshown=unshown,
        glossary=glossary,
        row=row,
        moves_no_money=() if title else section.texts("moves_no_money"),
    )


def _fields(section: Section, privacy: Mapping[str, str]) -> tuple[Field, ...]:
    entries = section.sections("fields")
    if not entries:
        section.fail(_("“{key}” is missing").format(key="fields"), "fields")
    missing = labelled_values(section, "missingValues")
    fields = []
    for position, entry in enumerate(entries):
        try:
            fields.append(_field(entry, privacy, missing))
        except SetupError as error:
            assert section.errors is not None
            section.errors.append(error)
            # Keep the column's name, so that a key that refers to it is not reported as well.
            fields.append(Field(entry.text("name", str(position)), "any", {}))
    return tuple(fields)


def _type(section: Section) -> str:
    # The other keys of a column cannot be judged without its type, so a wrong type has no fallback.
    return section.choice("type", tuple(FIELD_TYPES)) if section.plain("type") else "string"


def _field(section: Section, privacy: Mapping[str, str], missing: tuple[str, ...]) -> Field:
    name = section.text("name")
    kind = _type(section)
    notation = read_notation(section, kind)
    declared = read_constraints(section, kind, notation)
    constraints = own_constraints(declared, kind)
    descriptor = _descriptor(name, kind, declared, section) | notation
    if section.plain("missingValues") is not None:
        missing = labelled_values(section, "missingValues")
    if any(missing):
        descriptor["missingValues"] = list(dict.fromkeys(("", *missing)))
    words = () if section.plain("words") is None else tuple(read_choices(section, "words"))
    if words and kind != "string":
        section.report(_("This key is allowed only for columns of type string"), "words")
    if words and "enum" in constraints:
        section.report(_("Set either words or enum, not both"), "words")
    has_own_type = kind in OWN_TYPES and not notation
    field = Field(
        name=name,
        type=kind if has_own_type else "string",
        descriptor=descriptor,
        role=section.text("role", ""),
        unit=section.text("unit", ""),
        step=section.decimal("step"),
        may_be_finer=section.flag("finer"),
        example=str(descriptor.get("example", "")),
        description=section.text("description", ""),
        aliases=section.texts("aliases"),
        fillers=section.texts("fillers"),
        heads=section.texts("heads"),
        constraints=constraints | {"enum": list(words)} if words else constraints,
        words=words,
        privacy=privacy.get(name, ""),
        is_optional=section.flag("optional"),
        is_derived=section.flag("derived"),
        default=section.text("default", ""),
        spellings=_spellings(section.section("spellings"), constraints.get("enum", words)),
    )
    if field.step is not None and field.step <= 0:
        section.report(_("Should be greater than zero"), "step")
    require_usable_notation(section, field)
    close_leniently(section, (*CONSTRAINTS, "exclusiveMinimum", "exclusiveMaximum", "private", "privacy"))
    return field


def _spellings(section: Section, allowed: Collection[str]) -> tuple[tuple[str, str], ...]:
    # Spellings of an unlisted word are ignored: a county may have removed the word and left its spellings.
    return tuple((text, word) for word in section.names() if word in allowed for text in section.texts(word))


def _descriptor(name: str, kind: str, constraints: Mapping[str, Any], section: Section) -> dict[str, Any]:
    descriptor: dict[str, Any] = {"name": name, "type": kind}
    if kind == "boolean":
        descriptor |= {"trueValues": list(TRUE_TEXTS), "falseValues": list(FALSE_TEXTS)}
    for key in ("title", "description", "example", "role", "unit", "step"):
        # The example of an array or an object may be written as one, and not as the text of a cell.
        if key == "example" and not isinstance(section.plain(key), str):
            continue
        if text := section.text(key, ""):
            descriptor[key] = text
    if section.flag("optional"):
        descriptor["optional"] = True
    if constraints:
        descriptor["constraints"] = {
            key: str(value) if isinstance(value, Decimal | date) else value
            for key, value in constraints.items()
        }
    if "enum" in constraints and section.text("default", "") not in ("", *constraints["enum"]):
        descriptor["constraints"]["enum"] = [*constraints["enum"], section.text("default")]
    if kind == "array" and section.plain("arrayItem"):
        descriptor["arrayItem"] = _array_item(name, section.section("arrayItem"))
    return descriptor


def _array_item(name: str, section: Section) -> dict[str, Any]:
    kind = _type(section)
    notation = read_notation(section, kind)
    return _descriptor(name, kind, read_constraints(section, kind, notation), section) | notation


def _require_optional(section: Section, fields: Sequence[Field], primary_key: Collection[str]) -> None:
    """Raise SetupError for an optional column that must be filled in, or an invalid receipts column."""
    for field in fields:
        if field.is_optional and (field.is_required or field.constraints.get("unique")):
            problem = _("The column “{key}” may be left out (optional), so it cannot be required or unique")
            section.report(problem.format(key=field.name), "fields")
        if field.is_optional and field.name in primary_key:
            problem = _("The column “{key}” may be left out (optional), so it cannot be a primary key")
            section.report(problem.format(key=field.name), "primaryKey")
    receipt_fields = [field for field in fields if field.role == ROLE]
    if len(receipt_fields) > 1:
        section.report(_("A table can have only one column of receipts (role: receipts)"), "fields")
    for field in receipt_fields:
        if field.type != "string" or not field.is_optional or field.constraints:
            problem = _(
                "The column of receipts (role: receipts) must have type: string and optional: "
                "true, and no constraints"
            )
            section.report(problem, "fields")


def _load_row_summary(section: Section, fields: Sequence[Field]) -> RowSummary | None:
    """Return what ``section`` names, if anything; raises SetupError for a column that cannot be used.

    The section is a table's ``row``: the columns that are shown while a row is collapsed.
    """
    by_name = {field.name: field for field in fields}
    parts: dict[str, str] = {}
    for key in ("title", "outcome", "amount", "notes", "facts", "state", "remaining"):
        is_list = key not in ("title", "state") and isinstance(section.plain(key), list)
        for name in section.texts(key) if is_list else filter(None, [section.text(key, "")]):
            if name not in by_name:
                section.fail(_("There is no column “{key}”").format(key=name), key)
            if key in _SUMMARY_NUMBERS and not by_name[name].is_numeric:
                section.fail(_("There is no numeric column “{key}”").format(key=name), key)
            if name in parts or by_name[name].role == ROLE:
                section.fail(
                    _("“{key}” cannot be used here: name each column once, and never the receipts").format(
                        key=name
                    ),
                    key,
                )
            parts[name] = key
    words = {key: section.texts(key) for key in ("unfinished", "done") if key in section}
    for key in words:
        state = by_name[section.text("state")]
        if "enum" in state.constraints and not state.words:
            section.choices(key, tuple(state.constraints["enum"]))
    section.close()
    return RowSummary(parts, **words) if parts else None
