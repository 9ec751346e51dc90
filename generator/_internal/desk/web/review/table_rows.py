"""The rows of a submitted table, each as a few lines that fit a phone."""

from __future__ import annotations

from dataclasses import dataclass

from generator._internal.checks.receipt_checks import receipts_of
from generator._internal.diff.manual_changes import MONEY_ROLES
from generator._internal.messages import _, translate_term
from generator._internal.model.receipt import Receipt
from generator._internal.model.table import Table
from generator._internal.site.parts.html_tables import TableLayout, format_cell, heading


@dataclass(frozen=True, slots=True)
class RowCard:
    """One row, counted from 1: what it is about, its amounts, and its other cells as (heading, text).

    ``key`` names the row without telling its contents: 序号 003.
    """

    number: int
    key: str
    title: str
    amounts: tuple[tuple[str, str], ...]
    cells: tuple[tuple[str, str], ...]
    receipts: tuple[Receipt, ...]


def row_cards(table: Table) -> tuple[RowCard, ...]:
    """Return every row of a table, with its cells written as on the public page."""
    if not len(table):
        return ()
    schema, receipts = table.schema, receipts_of(table)
    lead, *fields = TableLayout.of_filled(table).fields
    keys = [
        field
        for field in map(schema.field_named, schema.primary_key)
        if field.role != "person" and not field.privacy
    ]
    cards = []
    for index, record in enumerate(table.records()):
        filled = [(field, text) for field in fields if (text := format_cell(field, record[field.name]))]
        key = " ".join(
            f"{translate_term(field.name)} {format_cell(field, record[field.name])}" for field in keys
        )
        cards.append(
            RowCard(
                index + 1,
                key or _("第 {row} 行").format(row=index + 1),
                format_cell(lead, record[lead.name]),
                tuple((translate_term(f.name), text) for f, text in filled if f.role in MONEY_ROLES),
                tuple((heading(f), text) for f, text in filled if f.role not in MONEY_ROLES),
                tuple(receipts.get(index, ())),
            )
        )
    return tuple(cards)
