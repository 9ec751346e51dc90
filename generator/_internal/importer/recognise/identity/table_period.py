"""Infers a table's period from its records, and checks that the period is of the item's kind."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from generator._internal.importer.recognise.identity.table_identity import TableTime, UnidentifiedTableError
from generator._internal.importer.recognise.parsed_table import date_field
from generator._internal.importer.recognise.rows.row_records import Record
from generator._internal.model.item import DisclosureItem
from generator._internal.model.period import Period


def first_period(records: Sequence[Record], item: DisclosureItem) -> Period | None:
    """Return the period of the first record that has a date."""
    column, kind = date_field(item), item.period_kind
    if column is None or kind is None:
        return None
    days = (record.cells[column.name] for record in records)
    first = next((day for day in days if day), "")
    return Period.holding(date.fromisoformat(first), kind) if first else None


def require_kind(item: DisclosureItem, time: TableTime) -> None:
    """Raise UnidentifiedTableError when a table has no time, or one of another kind than its item."""
    kind = item.period_kind
    if time.period is None:
        if (kind is None or date_field(item) is None) and time.other is not None:
            message_args = {"item": item.title, "stated": time.other.title, "example": _EXAMPLES[kind]}
            raise UnidentifiedTableError("sheet-period-other", **message_args)
        if kind is None or date_field(item) is None:
            raise UnidentifiedTableError("sheet-period-absent", example=_EXAMPLES[kind])
        return
    if kind is not None and time.period.kind != kind:
        message_args = {"item": item.title, "name": time.period.text, "example": _EXAMPLES[kind]}
        raise UnidentifiedTableError("period-kind", **message_args)


_EXAMPLES = {
    None: "2026-03-15",
    "month": "2026-03",
    "quarter": "2026Q1",
    "half": "2026H1",
    "year": "2026",
}
