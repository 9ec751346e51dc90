"""Loads an item's ``things``: the lasting subjects, such as roads, that its rows describe."""

from __future__ import annotations

from generator.core.config.config_reader import Section
from generator.core.language import _
from generator.core.values.item import (
    TableSchema,
    ThingRule,
)


def load_things(disclosure: Section, schema: TableSchema, *, is_private: bool) -> ThingRule | None:
    """Return an item's ``things`` rule; raises SetupError if it names an unknown column.

    The rule says which rows describe a lasting subject, such as a road, that gets its own page.
    """
    if "things" not in disclosure:
        return None
    if is_private:
        # A thing's page is permanent, while the names on a list of persons expire.
        disclosure.fail(_("This key is not allowed for an item that lists people (private: true)"), "things")
    section = disclosure.section("things")
    steps = section.section("steps")
    rule = ThingRule(
        key=section.text("key"),
        cited=section.text("cited", ""),
        now=section.texts("now"),
        done=section.text("done", ""),
        of=section.text("of", ""),
        steps={column: steps.text(column) for column in steps.names()},
        final=section.text("final", ""),
    )
    types = {field.name: field.type for field in schema.fields}
    for key, columns in (("key", (rule.key,)), ("now", rule.now)):
        for column in columns:
            if column not in types:
                section.fail(_("There is no column “{key}”").format(key=column), key)
    for column in rule.steps:
        if types.get(column) not in ("date", "string"):
            steps.fail(_('There is no date column "{key}"').format(key=column), column)
    if bool(rule.done) != bool(rule.of):
        section.fail(_("done and of must be used together"), "done")
    for key, column in (("done", rule.done), ("of", rule.of), ("final", rule.final)):
        if column and types.get(column) not in ("number", "integer"):
            section.fail(_("There is no numeric column “{key}”").format(key=column), key)
    steps.close()
    section.close()
    return rule
