"""Loads an item's reminders: the upcoming dates that a village's home page announces."""

from __future__ import annotations

from collections.abc import Mapping
from string import Formatter

from generator.core.config.config_reader import Section
from generator.core.language import _
from generator.core.values.item import Reminder, TableSchema

# How a reminder relates to its date: on, from or until that day.
KINDS = ("on", "from", "until")
# The last day of a list's display comes from the register, not from a column.
DISPLAY = "display"
# Besides columns, a reminder's text may use the record's title.
TITLE = "title"


def load_reminders(
    disclosure: Section, schema: TableSchema, parts: Mapping[str, TableSchema], *, is_private: bool
) -> tuple[Reminder, ...]:
    """Return the reminders of an item; raises SetupError for a column that it does not have."""
    return tuple(
        _reminder(entry, schema, parts, is_private=is_private) for entry in disclosure.sections("reminders")
    )


def _reminder(
    section: Section, schema: TableSchema, parts: Mapping[str, TableSchema], *, is_private: bool
) -> Reminder:
    part = section.text("part", "")
    if part and part not in parts:
        section.fail(_("There is no column “{key}”").format(key=part), "part")
    types = {field.name: field.type for field in (parts[part] if part else schema).fields}
    kinds = [kind for kind in KINDS if kind in section]
    if len(kinds) != 1:
        section.fail(_("Set one of on, from and until"))
    kind = kinds[0]
    column = section.text(kind)
    if column == DISPLAY and kind == "until":
        column = ""
    elif types.get(column) != "date":
        section.fail(_('There is no date column "{key}"').format(key=column), kind)
    text = section.text("say")
    # No cell of a list of persons may appear on a page that search engines index.
    placeholders = {TITLE} if is_private else {TITLE, *types}
    for name in _names_in(section, text):
        if name not in placeholders:
            section.fail(_("There is no column “{key}”").format(key=name), "say")
    section.close()
    return Reminder(kind, text, column, part)


def _names_in(section: Section, text: str) -> list[str]:
    try:
        return [name for _text, name, _form, _conversion in Formatter().parse(text) if name is not None]
    except ValueError:
        section.fail(_("Braces must come in pairs, with the name of a column inside"), "say")
