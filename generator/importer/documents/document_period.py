"""Determines the period under which a document is filed."""

from __future__ import annotations

from collections.abc import Mapping

from generator.core.values.item import DisclosureItem
from generator.core.values.period import Period
from generator.importer.documents.document_fields import day_of
from generator.importer.documents.statements.read_statement import INTERIM, period_ending


def is_interim(item: DisclosureItem) -> bool:
    """Return whether an item is a statement for part of a year."""
    return item.name in INTERIM.values()


def filed_period(item: DisclosureItem, fields: Mapping[str, str], stated: Period | None) -> Period | None:
    """Return the period of a document, given the one that is ``stated`` for it; None while it is unknown."""
    day = day_of(item, fields)
    if item.period_kind is not None:
        # The day of a plan or a resolution is in another year than the one that it is about.
        end = stated.end if stated else day if "截止日" in fields else None
        return Period.holding(end, item.period_kind) if end else None
    if day is None:
        return None
    if not is_interim(item):
        return Period.holding(day, "year" if item.cadence == "standing" else "day")
    period = stated if stated and stated.end == day and stated.kind != "day" else period_ending(day)
    return Period.holding(day, "quarter") if period.kind == "year" else period


def with_closing_day(
    item: DisclosureItem, fields: Mapping[str, str], stated: Period | None
) -> dict[str, str]:
    """Return the fields of a statement with its last day, where only the name of its file gives it."""
    if stated is None or item.schema.name_of("date") != "截止日":
        return dict(fields)
    return {"截止日": stated.end.isoformat(), **fields}
