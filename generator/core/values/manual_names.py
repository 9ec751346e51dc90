"""The keys and headings that the manual shows, for blank forms and for the forms in messages."""

from __future__ import annotations

from collections.abc import Sequence

from generator.core.values.item import DisclosureItem, Field, TableSchema
from generator.core.values.names import Names

# The manual's English keys and headings, by item and field, where they differ from the fields' English names.
# A table's form has these columns even if they are optional.
_MANUAL_NAMES = {
    "election": {"名称": "title", "选举日": "date", "应选总数": "seats", "参加投票": "turnout"},
    "village_rules": {"名称": "title", "通过日期": "adopted", "施行日期": "effective"},
    "subsidy": {"标准": "rate"},
    "subsidy_totals": {"户数": "households"},
}
_PERSON = "姓名"


def manual_columns(item: DisclosureItem) -> tuple[str, ...]:
    """Return the columns that the form of a table has even if they are optional."""
    return tuple(_MANUAL_NAMES.get(item.name, ()))


def manual_names(
    fields: Sequence[Field], schema: TableSchema, item: DisclosureItem, names: Names
) -> list[str]:
    """Return the names of ``fields`` as the manual shows them, if the county's schema accepts those."""
    headings = names.columns(field.name for field in fields)
    if not names.is_english:
        # Under the field's own name, 户主, pages would call every recipient a head of household.
        pairs = zip(headings, fields, strict=True)
        return [
            _PERSON if field.role == "person" and _PERSON in field.aliases else name for name, field in pairs
        ]
    for index, field in enumerate(fields):
        shown = _MANUAL_NAMES.get(item.name, {}).get(field.name, "")
        if shown in (*field.aliases, *schema.short.keys.get(field.name, ())):
            headings[index] = shown
    return headings
