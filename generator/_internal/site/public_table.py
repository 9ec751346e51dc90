"""Decides what a list of persons may show on a given day, and masks its names.

A list is "on display" during its public notice period; it is "closed" when only totals may be published.
"""

from __future__ import annotations

import dataclasses
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal
from typing import Any

from generator._internal.checks.calendar.obligations import Obligation
from generator._internal.formats.csv_text import format_csv
from generator._internal.model.frozen import frozen
from generator._internal.model.list_commitment import group_totals_of, standard_of, totals_of
from generator._internal.model.resource import Resource
from generator._internal.model.surnames import COMPOUND_SURNAMES
from generator._internal.model.table import Table

UTF8_BOM = b"\xef\xbb\xbf"
_DOTS = "·•・‧．"


def public_table(resource: Resource, obligation: Obligation | None) -> Table | None:
    """Return the resource's table as it may be shown today; None where only its totals may be.

    While a list of persons is on display it shows names, in full or masked as its schema says. Afterwards it
    shows only totals, or masked names for as long as the county keeps the list.
    """
    item, table = resource.item, resource.table
    if not item.is_private:
        return table
    name_mode = item.names_during if is_on_display(obligation) else item.names_after
    if resource.is_forgotten or name_mode == "totals" or item.withholds(resource.slug):
        return None
    return table if name_mode == "full" else masked(table)


@frozen
class Totals:
    """The public figures of a list whose names are hidden: its number of rows and its column sums.

    ``standard`` is the common rate by unit, ``groups`` the total of each group. List commitments written by
    version 0.1 have neither.
    """

    rows: int
    sums: Mapping[str, Decimal]
    standard: Mapping[str, Decimal] = dataclasses.field(default_factory=dict)
    groups: Mapping[str, Decimal] = dataclasses.field(default_factory=dict)


def totals_of_closed(resource: Resource) -> Totals:
    """Return the totals of a list; those of a deleted list come from its list commitment."""
    if resource.is_forgotten and resource.commitment is not None:
        commitment = resource.commitment
        return Totals(commitment.rows, commitment.totals, commitment.standard, commitment.groups)
    table = resource.table
    return Totals(len(table), totals_of(table), standard_of(table), group_totals_of(table))


def is_on_display(obligation: Obligation | None) -> bool:
    """Return whether the record of ``obligation`` is on display today."""
    return obligation is not None and obligation.display is not None and obligation.display.is_running


def masked(table: Table) -> Table:
    """Return ``table`` with its personal columns masked."""
    values: dict[str, Sequence[Any]] = dict(table.values)
    texts: dict[str, Sequence[str]] = dict(table.texts)
    for field in table.schema.fields:
        if field.privacy in MASKS and field.name in table.texts:
            texts[field.name] = [MASKS[field.privacy](text) for text in table.texts[field.name]]
            values[field.name] = [text or None for text in texts[field.name]]
    return replace(table, values=values, texts=texts)


def csv_for_spreadsheets(content: bytes) -> bytes:
    """Return a CSV with a byte order mark; without one, Chinese spreadsheets read it as GBK."""
    return content if content.startswith(UTF8_BOM) else UTF8_BOM + content


def csv_bytes(table: Table) -> bytes:
    """Return a table as CSV: UTF-8, LF, cells as committed."""
    text = "\n".join((",".join(table.texts), *map(",".join, zip(*table.texts.values(), strict=True)), ""))
    # No cell needs quoting if the text has no quotes, and only the commas and line ends just inserted.
    ends = len(table) + 1
    commas = (len(table) + 1) * (len(table.texts) - 1)
    is_plain = '"' not in text and "\r" not in text
    if is_plain and commas and text.count(",") == commas and text.count("\n") == ends:
        return text.encode("utf-8")
    return format_csv([table.texts, *zip(*table.texts.values(), strict=True)]).encode()


def mask_name(name: str) -> str:
    """Return the surname with the rest hidden, always to the same length: a longer mask reveals too much.

    A compound surname stays whole; of a name with a dot (买买提·艾力) its first part.
    """
    for dot in _DOTS:
        if dot in name[1:]:
            return f"{name.partition(dot)[0]}·**"
    surname = name[:2] if len(name) > 2 and name[:2] in COMPOUND_SURNAMES else name[:1]
    return f"{surname}**" if name else ""


def mask_all(text: str) -> str:
    """Return a mask alone: in a small group even a surname reveals who receives relief."""
    return "**" if text else ""


MASKS: Mapping[str, Callable[[str], str]] = {"surname": mask_name, "hidden": mask_all}
