"""Decides what a list of persons may show on a given day.

A list is "on display" during its public notice period; it is "closed" when only totals may be published.

A list's "commitment" is the public file with its totals and its hash. A list ``is_forgotten`` once it has
expired and only that file remains.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from decimal import Decimal
from typing import NamedTuple

from generator.check.calendar.obligations import Obligation
from generator.core.values.list_commitment import group_totals_of, standard_of, totals_of
from generator.core.values.per_village import per_village
from generator.core.values.resource import Resource
from generator.core.values.table import Table
from generator.read.formats.csv_text import format_csv
from generator.read.tables.stated_currency import in_stated_currency
from generator.render.data.list_masks import masked

UTF8_BOM = b"\xef\xbb\xbf"


def public_table(resource: Resource, obligation: Obligation | None) -> Table | None:
    """Return the resource's table as it may be shown today; None where only its totals may be.

    While a list of persons is on display it shows names, in full or masked as its schema says. Afterwards it
    shows only totals, or masked names for as long as the county keeps the list.
    """
    item, table = resource.item, resource.table
    if not item.is_private:
        return table
    name_mode = item.name_display.during if is_on_display(obligation) else item.name_display.after
    if resource.private_list.is_forgotten or name_mode == "totals" or resource.shows_only_totals:
        return None
    return in_stated_currency(table if name_mode == "full" else masked(table))


class Totals(NamedTuple):
    """The public figures of a list whose names are hidden: its number of rows and its column sums.

    ``standard`` is the common rate by unit, ``groups`` the total of each group. List commitments written by
    version 0.1 have neither.
    """

    rows: int
    sums: Mapping[str, Decimal]
    standard: Mapping[str, Decimal] = {}
    groups: Mapping[str, Decimal] = {}


@per_village
def totals_of_closed(resource: Resource) -> Totals:
    """Return the totals of a list; those of a deleted list come from its list commitment."""
    if resource.private_list.is_forgotten and resource.private_list.commitment is not None:
        commitment = resource.private_list.commitment
        return Totals(commitment.rows, commitment.totals, commitment.standard, commitment.groups)
    table = resource.table
    return Totals(len(table), totals_of(table), standard_of(table), group_totals_of(table))


def is_on_display(obligation: Obligation | None) -> bool:
    """Return whether the record of ``obligation`` is on display today."""
    return obligation is not None and obligation.display is not None and obligation.display.is_running


def csv_for_spreadsheets(content: bytes) -> bytes:
    """Return a CSV with a byte order mark; without one, Chinese spreadsheets read it as GBK."""
    return content if content.startswith(UTF8_BOM) else UTF8_BOM + content


def csv_bytes(table: Table) -> bytes:
    """Return a table as CSV: UTF-8, LF, cells as committed."""
    return csv_of_rows([list(table.texts), *zip(*table.texts.values(), strict=True)])


def csv_of_rows(rows: Sequence[Sequence[str]]) -> bytes:
    """Return a header and its rows as CSV."""
    text = "\n".join((*map(",".join, rows), ""))
    # No cell needs quoting if the text has no quotes, and only the commas and line ends just inserted.
    commas = len(rows) * (len(rows[0]) - 1)
    is_plain = '"' not in text and "\r" not in text
    if is_plain and commas and text.count(",") == commas and text.count("\n") == len(rows):
        return text.encode("utf-8")
    return format_csv(rows).encode()
