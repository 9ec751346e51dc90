"""Determines the period under which a document is filed.

截止日 is the date up to which a financial statement is drawn up.
"""

from __future__ import annotations

from collections.abc import Mapping

from generator.core.values.item import DisclosureItem
from generator.core.values.period import Period
from generator.importer.documents.document_fields import day_of
from generator.importer.documents.statements.read_statement import INTERIM, period_ending
from generator.read.documents.amendments.text_kind import is_amending
from generator.read.documents.document_keys import main_list
from generator.read.documents.document_yaml import rows_of
from generator.subjects.rules.edition import RULES


def is_interim(item: DisclosureItem) -> bool:
    """Return whether an item is a statement for part of a year."""
    return item.name in INTERIM.values()


def holds_amendment(item: DisclosureItem, fields: Mapping[str, str]) -> bool:
    """Return whether the ``fields`` of a document are those of an amendment to village rules."""
    if item.name != RULES:
        return False
    name = main_list(item.parts)
    column = item.parts[name].name_of("text") or ""
    rows = [(row.get(column, ""), True) for row in rows_of(fields, name)]
    opening = fields.get(item.schema.name_of("text") or "", "").splitlines()
    return is_amending(fields.get(item.schema.name_of("lead") or "", ""), opening, rows)


def filed_period(item: DisclosureItem, fields: Mapping[str, str], stated: Period | None) -> Period | None:
    """Return the period of a document, given the one that is ``stated`` for it; None while it is unknown."""
    day = day_of(item, fields)
    if item.period_kind is not None:
        # The day of a plan or a resolution is in another year than the one that it is about.
        end = day if "截止日" in fields else None
        if stated:
            end = stated.end
        return Period.holding(end, item.period_kind) if end else None
    if day is None:
        return None
    if not is_interim(item):
        # An amendment must not take the file of an edition that was adopted in the same year.
        is_by_year = item.cadence == "standing" and not holds_amendment(item, fields)
        return Period.holding(day, "year" if is_by_year else "day")
    period = stated if stated and stated.end == day and stated.kind != "day" else period_ending(day)
    return Period.holding(day, "quarter") if period.kind == "year" else period


def with_closing_day(
    item: DisclosureItem, fields: Mapping[str, str], stated: Period | None
) -> dict[str, str]:
    """Return the fields of a statement with its last day, where only the name of its file gives it."""
    if stated is None or item.schema.name_of("date") != "截止日":
        return dict(fields)
    return {"截止日": stated.end.isoformat(), **fields}
