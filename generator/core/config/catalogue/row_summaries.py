"""Loads a table's ``row``: the columns that are shown while a row is collapsed."""

from __future__ import annotations

from collections.abc import Sequence

from generator.core.config.config_reader import Section
from generator.core.language import _
from generator.core.values.item import Field, RowSummary
from generator.core.values.receipt import ROLE

_NUMBERS = ("amount", "remaining")


def load_row_summary(section: Section, fields: Sequence[Field]) -> RowSummary | None:
    """Return what ``section`` names, if anything; raises SetupError for a column that cannot be used."""
    by_name = {field.name: field for field in fields}
    parts: dict[str, str] = {}
    for key in ("title", "outcome", "amount", "notes", "facts", "state", "remaining"):
        is_list = key not in ("title", "state") and isinstance(section.plain(key), list)
        for name in section.texts(key) if is_list else filter(None, [section.text(key, "")]):
            if name not in by_name:
                section.fail(_("There is no column “{key}”").format(key=name), key)
            if key in _NUMBERS and not by_name[name].is_numeric:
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
