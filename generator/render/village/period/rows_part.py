"""The part of a record's page that lists a table's rows, with their charts and warnings."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from markupsafe import Markup

from generator.core.values.resource import Resource
from generator.core.values.spoken_references import row_references
from generator.render.answers.answer import Answer
from generator.render.answers.remarks.settled_warnings import settled_warnings
from generator.render.data.village_data import VillageData
from generator.render.parts.charts import BarChart
from generator.render.parts.links import ListLink
from generator.render.village.period.group_filter import GroupsView, list_groups
from generator.render.village.period.ledger_part import (
    LedgerPart,
)
from generator.render.village.period.ledger_status import (
    ledger_notes,
)
from generator.render.village.period.period_charts import period_charts
from generator.render.village.period.period_tables import (
    statement_html,
    table_html,
)
from generator.render.village.period.receipt_list import (
    period_receipts,
)
from generator.render.village.period.row_lists import list_rules, list_totals, repeated_totals
from generator.render.village.period.table_warnings import notes_of, unchecked_of
from generator.render.village.thing_links import things_named


@dataclass(slots=True)
class RowsPart:
    """A record's table. ``statement`` has the same rows with a column for each entity."""

    table: Markup | None = None
    statement: Markup | None = None
    groups: GroupsView | None = None
    charts: tuple[BarChart, ...] = ()
    # The warnings about a published table, and what could not be checked in it.
    notes: tuple[str, ...] = ()
    unchecked: str = ""
    # These receipts belong to the whole period, not to a row.
    receipts: Markup | None = None
    # The projects, contracts and funds that the record names.
    things: tuple[ListLink, ...] = ()
    # Those of ``things`` that another register lists as owed on this table's rows.
    arrears: tuple[ListLink, ...] = ()
    # The schema names what its rows say, so they need no heading.
    is_told: bool = False
    # What readers quote to refer to each row.
    keys: Sequence[str] = ()
    # Whether ``table`` is several lists with their own headings, and the answer with each list's total.
    is_divided: bool = False
    list_totals: tuple[Answer, ...] = ()
    # The sentences of the first list's answer that only repeat ``list_totals``.
    repeated_totals: tuple[str, ...] = ()


def rows_part(
    village_data: VillageData,
    resource: Resource,
    ledger: LedgerPart,
    printed: Sequence[str],
    *,
    has_charts: bool,
) -> RowsPart:
    """Return a record's rows. No warning repeats a sentence that the page has already ``printed``."""
    table = village_data.page_table(resource)
    summary = village_data.summaries.get(resource.path)
    part = RowsPart(
        receipts=period_receipts(village_data, resource),
        things=things_named(village_data, resource),
        is_told=resource.item.schema.row is not None,
    )
    if has_charts:
        part.charts = tuple(period_charts(resource, table, summary, village_data.closed.get(resource.path)))
    if table is None:
        return part
    part.unchecked = unchecked_of(resource, summary)
    if ledger.bill:
        part.notes = tuple(ledger_notes(village_data, [resource], printed))
    else:
        part.notes = notes_of(resource, settled=settled_warnings(village_data, resource))
    if not resource.item.is_document:
        part.keys = row_references(table)
        part.table = table_html(village_data, resource, part.keys, ledger.bill.rows if ledger.bill else None)
        part.statement = statement_html(resource, table)
        part.groups = list_groups(table, part.keys)
        part.arrears = part.things
        part.is_divided = bool(len(table) and list_rules(resource.item))
        part.list_totals = list_totals(village_data, resource)
        part.repeated_totals = repeated_totals(resource.item, part.list_totals)
    return part
