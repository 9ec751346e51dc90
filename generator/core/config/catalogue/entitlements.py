"""Loads an item's ``entitlement``: the columns from which a household can calculate its share."""

from __future__ import annotations

from collections.abc import Mapping

from generator.core.config.config_reader import Section
from generator.core.language import _
from generator.core.values.item import EntitlementRule, GroupRates, TableSchema

_NUMBERS = ("number", "integer")


def load_entitlement(
    disclosure: Section, schema: TableSchema, parts: Mapping[str, TableSchema]
) -> EntitlementRule | None:
    """Return an item's rule; raises SetupError for a column that it does not have."""
    if "entitlement" not in disclosure:
        return None
    if disclosure.flag("private"):
        disclosure.fail(
            _("This key is not allowed for an item that lists people (private: true)"), "entitlement"
        )
    section = disclosure.section("entitlement")
    rule = EntitlementRule(
        rate=_number(section, "rate", schema),
        title=section.text("title", ""),
        per_share=section.flag("per_share"),
        per=_column(section, "per", schema),
        area=section.text("area", ""),
        who=_column(section, "who", schema),
        age_from=_number(section, "age_from", schema) if "age_from" in section else "",
        age_to=_number(section, "age_to", schema) if "age_to" in section else "",
        paid=_column(section, "paid", schema),
        show=section.texts("show"),
        groups=_groups(section.section("groups"), parts) if "groups" in section else None,
    )
    if rule.per_share == bool(rule.per):
        section.fail(_("Set either per or per_share"))
    for column in rule.show:
        _require(section, "show", column, schema)
    section.close()
    return rule


def _groups(section: Section, parts: Mapping[str, TableSchema]) -> GroupRates:
    part = section.text("part")
    if part not in parts:
        section.fail(_("There is no column “{key}”").format(key=part), "part")
    schema = parts[part]
    name = section.text("name")
    _require(section, "name", name, schema)
    groups = GroupRates(part, name, *(_number(section, key, schema) for key in ("rate", "shares", "amount")))
    section.close()
    return groups


def _column(section: Section, key: str, schema: TableSchema) -> str:
    column = section.text(key, "")
    if column:
        _require(section, key, column, schema)
    return column


def _require(section: Section, key: str, column: str, schema: TableSchema) -> None:
    if all(field.name != column for field in schema.fields):
        section.fail(_("There is no column “{key}”").format(key=column), key)


def _number(section: Section, key: str, schema: TableSchema) -> str:
    column = section.text(key)
    if not any(field.name == column and field.type in _NUMBERS for field in schema.fields):
        section.fail(_("There is no numeric column “{key}”").format(key=column), key)
    return column
