"""Recognises a list of payments to people whose title names no item, so that it is not read as a ledger."""

from __future__ import annotations

from collections.abc import Sequence

from generator.core.values.item import DisclosureItem
from generator.importer.recognise.table_identity import CountyIndex
from generator.read.folders.find_files import LEDGER
from generator.read.formats.cells.grid import Grid
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.scheme_titles import scheme_in_title
from generator.read.grids.heading.header_rows import find_headings
from generator.read.grids.proposals.column_kinds import ColumnKind, ledger_columns

# No ledger records these of the people whom it pays.
_OF_RECIPIENTS = ("birth-date", "citizen-id", "health", "reason")


def item_of_people(grid: Grid, titles: Sequence[str], index: CountyIndex) -> DisclosureItem | None:
    """Return the item for lists of payments if a sheet has a column of people and is not a ledger."""
    item = next((versions[-1] for versions in index.items.values() if versions[-1].open_schemes), None)
    if item is None or LEDGER not in index.items:
        return None
    vocabulary = Vocabulary(item.schema, of_persons=True)
    labels = [label for heading in find_headings(grid, vocabulary)[:1] for label in heading.labels]
    fields = (vocabulary.field_of(label.upper, label.lower) for label in labels)
    if not any(field and field.role == "person" for field in fields):
        return None
    ledger = Vocabulary(index.items[LEDGER][-1].schema)
    fields = (ledger.field_of(label.upper, label.lower) for label in labels)
    if len({field.role for field in fields if field} & {"income", "expense", "balance"}) > 1:
        return None
    kinds = (vocabulary.personal_kind("", vocabulary.in_chinese(label.lower)) for label in labels)
    if any(kind in _OF_RECIPIENTS for kind in kinds) or any(map(scheme_in_title, titles)):
        return item
    dates = (column for column in ledger_columns(grid, ledger.schema) if column.kind is ColumnKind.DATES)
    has_dates = any("birth" not in normalise_label(date_column.heading).lower() for date_column in dates)
    return None if has_dates else item
