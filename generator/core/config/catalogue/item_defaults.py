"""The defaults that turn a plain Table Schema into a disclosure item."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace

from generator.core.config.catalogue.forbidden_columns import may_name_persons
from generator.core.config.config_reader import Section
from generator.core.language import _
from generator.core.values.item import TableSchema

# An event's file may cover any period, and no village is reported as late for having none.
DEFAULT_CADENCE = "event"
DEFAULT_PUBLISHERS = ("village", "community")
_GENERAL_CATEGORY = "affairs"
_MAIN_KEYS = ("category", "question", "layout", "cadence", "applies_to")


def is_plain_schema(disclosure: Section) -> bool:
    """Return whether a schema leaves any of the main keys of ``disclosure`` to its default.

    Releases before 0.5.0 required all these keys, so the rules for plain schemas affect no older schema.
    """
    return not all(key in disclosure for key in _MAIN_KEYS)


def default_category(categories: Sequence[str]) -> str | None:
    """Return the general section of the menu, or the last section if the county has no general one."""
    if _GENERAL_CATEGORY in categories:
        return _GENERAL_CATEGORY
    return categories[-1] if categories else None


def default_layout(*, is_private: bool, is_document: bool) -> str:
    """Return the layout that assumes the least about an item's columns."""
    if is_document:
        return "document"
    return "list" if is_private else "register"


def require_privacy_choice(disclosure: Section, schemas: Iterable[TableSchema]) -> None:
    """Raise SetupError if a column may name persons and ``private`` is not stated."""
    columns = [field.name for schema in schemas for field in schema.fields if may_name_persons(field)]
    if columns and not disclosure.text("private", ""):
        problem = _(
            "The column “{column}” may contain names of people. Under disclosure, set private: "
            "true for a list of individuals, or private: false if the whole table may stay public permanently"
        )
        disclosure.report(problem.format(column=columns[0]), "private")


def with_person_columns(schema: TableSchema) -> TableSchema:
    """Return the schema of a list with its columns of names marked, so that they can be masked."""
    has_person = schema.name_of("person") is not None
    fields = list(schema.fields)
    for index, field in enumerate(schema.fields):
        if not may_name_persons(field):
            continue
        role = field.role
        if not role and not has_person:
            role = "person"
            has_person = True
        fields[index] = replace(field, role=role, privacy=field.privacy or "hidden")
    return replace(schema, fields=tuple(fields))
